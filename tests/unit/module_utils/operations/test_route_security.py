# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No operation opens a protected route, and status names those that are open."""

from __future__ import annotations

import contextlib

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.release import ALPHA, RC4
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import (  # noqa: E501
    v1,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.node import Membership
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
    blueprint,
    deploy,
    predictions,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    public_start,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    plan_info,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    settings,
    state,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    note_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.app_access import (
    allows_open_routes,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    node_findings,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.applications import (
    Applications,
)
from simnode.testing import SimCluster, with_application
from support.clusters.deploying import QUICK, SHOP
from support.clusters.fakes import host
from support.files import saved_states
from support.files.slice_jars import slice_jar
from support.hosts.disks import LocalDisks, run

KEY = "key-of-the-operators"
CART = "org.example:cart:1.0.0"
TEXT = SHOP % ("1.0.0", "1.0.0")
OVERRIDES = '\n[security.overrides]\n"GET /cart/all" = "role:admin"\n'
ROLES = ["role:admin", "role:service"]
CONSENT = "aether_deploy_allow=open_route"
ALLOWED = {"allow_open_routes": True}


class Shop:
    """Three members with API keys. Those in ``public`` have aether_app_access: public."""

    def __init__(self, cluster, folder, public):
        self.cluster = cluster
        self.folder = folder
        self.disks = LocalDisks(folder, cluster.ids)

        def toml(node):
            mode = 'security_mode = "jwt"\n' if node in public else ""
            text = with_application(node).replace('"builtin"', '"local", "builtin"')
            return text.replace("[app-http]\n", f"[app-http]\n{mode}")

        cluster.key = KEY
        cluster.start_all(toml=toml, environ={"AETHER_API_KEYS": f"{KEY}:ops:service:ADMIN"})
        for name, node in cluster.nodes.items():
            node.settings.local = self.disks.folders[name].path

    def task(self, operation, **options):
        given = {"api_key": KEY, "folder": str(self.folder), **options}
        return run(operation, self.cluster, self.disks, **given)

    def refusal(self, operation, code="open_route", offers=None, **options):
        with pytest.raises(AetherError) as error:
            self.task(operation, **options)
        refusals = {refusal["code"]: refusal for refusal in error.value.data["refusals"]}
        assert refusals[code]["option"] == offers
        assert ("aether_deploy_allow" in refusals[code]["sentence"]) == bool(offers)
        return refusals[code]["sentence"]

    def build(self, security, more=""):
        """Return the options of deploy."""
        routes = [("GET", "/cart/count", "public"), ("GET", "/cart/all", security)]
        routes.append(("GET", "/cart/mine", "authenticated" if security in ROLES else "public"))
        slice_jar(self.folder / "cart-1.0.0.jar", CART, (), routes)
        (self.folder / "shop.toml").write_text(TEXT + more)
        return {"src": str(self.folder / "shop.toml"), "allow_closed_routes": True, **QUICK}

    def upload(self, security):
        self.build(security)
        self.task(artifact, artifact=CART, src=str(self.folder / "cart-1.0.0.jar"))

    def apply_by_hand(self, security):
        self.upload(security)
        self.cluster.post("n1", "/api/blueprint", TEXT)
        self.cluster.wait(lambda: self.answer("n2") != 404, "the route")
        self.task(info, settle_timeout=10.0)

    def answer(self, member, **headers):
        port = self.cluster.nodes[member].settings.app_port
        url = f"http://127.0.0.1:{port}/cart/all"
        return httpx.get(url, headers=headers, trust_env=False).status_code

    def plan(self, public, change="restart"):
        """Return the options of _aether_plan_info."""
        hosts = [{**host(self.cluster, n), "is_public": n in public} for n in self.cluster.ids]
        return {"change": change, "hosts": hosts, "allow_overload": True}


@contextlib.contextmanager
def shop_in(folder, public=()):
    folder.mkdir(exist_ok=True)
    with SimCluster(3, artifacts="none") as cluster:
        yield Shop(cluster, folder, public)


def test_no_option_lets_a_deployment_open_a_route_with_a_role(tmp_path):
    everything = {"allow": predictions.ALLOW_CHOICES}
    with shop_in(tmp_path, public=["n2"]) as shop:
        for security in ROLES:
            sentence = shop.refusal(deploy, **shop.build(security), **everything)
            assert f"GET /cart/all ({security})" in sentence
            assert "in effect on n2." in sentence
        assert "cannot be read" in shop.refusal(blueprint, content=TEXT, **everything)
        shop.upload("role:admin")
        assert "role:admin" in shop.refusal(blueprint, content=TEXT, **everything)
        assert shop.answer("n2") == 404


@pytest.mark.lengthy
def test_routes_for_signed_in_users_need_the_consent(tmp_path):
    path = str(tmp_path / "saved")
    with shop_in(tmp_path / "first", public=["n1", "n2", "n3"]) as shop:
        release = shop.build("authenticated")
        unasked = {**release, "allow_closed_routes": False}
        sentence = shop.refusal(deploy, offers=CONSENT, **unasked)
        assert sentence.index("api_key") < sentence.index("open_route")
        shop.task(deploy, check_mode=True, **unasked, allow=["open_route"])
        shop.upload("authenticated")
        shop.refusal(blueprint, offers=CONSENT, content=TEXT)
        assert shop.task(blueprint, check_mode=True, content=TEXT, allow=["open_route"])["changed"]
        shop.task(deploy, **release)
        assert shop.answer("n2") == 200
        for operation, options in ((plan_info, shop.plan(["n2"])), (public_start, {"node": "n4"})):
            shop.refusal(operation, offers=CONSENT, **options)
            shop.task(operation, **options, **ALLOWED)
        assert shop.task(info)["routes"]["open"]
        assert shop.task(info, **ALLOWED)["routes"]["open"] == []
        shop.task(state, state="saved", path=path)
    with shop_in(tmp_path / "second", public=["n2"]) as shop:
        shop.refusal(state, offers=CONSENT, path=path, keep_newer=True)
        shop.task(state, path=path, keep_newer=True, **ALLOWED)
        assert shop.answer("n2") == 200


@pytest.mark.parametrize(
    ("variables", "is_allowed"),
    [
        ({}, False),
        ({"aether_deploy_allow": "no_routes,open_route"}, True),
        ({"aether_allow_closed_routes": True}, False),
        ({"aether_allow_closed_routes": True, "aether_to": "green"}, True),
    ],
)
def test_which_variables_consent(variables, is_allowed):
    assert allows_open_routes(variables) == is_allowed


@pytest.mark.lengthy
@pytest.mark.parametrize(("security", "answer"), [("public", 200), ("role:clerk", 403)])
def test_routes_that_stay_as_declared_are_accepted(tmp_path, security, answer):
    with shop_in(tmp_path, public=["n1", "n2", "n3"]) as shop:
        shop.task(deploy, **shop.build(security))
        assert shop.answer("n2") == answer
        assert shop.task(info)["routes"]["open"] == []
        assert shop.task(plan_info, **shop.plan(shop.cluster.ids))["plan"]["steps"]
        shop.build("role:admin")
        other_content = {"src": str(tmp_path / "cart-1.0.0.jar"), "overwrite": True}
        assert "role:admin" in shop.refusal(artifact, artifact=CART, **other_content)


def test_no_node_starts_as_a_public_one_beside_a_protected_route(tmp_path, monkeypatch):
    with shop_in(tmp_path) as shop:
        shop.apply_by_hand("role:admin")
        assert shop.answer("n2") == 401
        assert shop.answer("n2", **{"X-API-Key": KEY}) == 403
        for change in ("restart", "full_restart"):
            assert "n3 would start" in shop.refusal(plan_info, **shop.plan(["n3"], change))
        assert "n3 would start" in shop.refusal(plan_info, **shop.plan(["n3"]), **ALLOWED)
        assert "n4 would start" in shop.refusal(public_start, node="n4", **ALLOWED)
        monkeypatch.setattr(v1, "served_routes", lambda *_asked: [])  # they have forgotten it
        assert "GET /cart/all" in shop.refusal(plan_info, **shop.plan(["n3"]))


def test_a_cluster_that_is_down_is_judged_by_its_saved_state(tmp_path):
    with shop_in(tmp_path) as shop:
        shop.upload("role:admin")
        for name in shop.cluster.ids:
            shop.cluster.stop(name)
        options = shop.plan(shop.cluster.ids, "start")
        copies = {name: [saved_states.state(1, cart=1)] for name in shop.cluster.ids}
        for entry, with_copy in zip(options["hosts"], saved_states.hosts_with(**copies).hosts):
            entry["seen"].update(active=False, state_reports=with_copy.state.state_reports)
        assert "GET /cart/all" in shop.refusal(plan_info, **options)


@pytest.mark.lengthy
def test_status_names_an_open_route_and_its_cure_is_accepted(tmp_path):
    with shop_in(tmp_path, public=["n2"]) as shop:
        shop.apply_by_hand("role:admin")
        assert (shop.answer("n1"), shop.answer("n2")) == (401, 200)
        status = shop.task(info, **ALLOWED)
        (sentence,) = status["routes"]["open"]
        assert "GET /cart/all (role:admin)" in sentence
        assert {"sentence": sentence, "play": "rolling_restart"} in status["attention"]
        assert len(shop.task(plan_info, **shop.plan(public=[]))["plan"]["steps"]) == 3


@pytest.mark.lengthy
def test_a_restore_opens_no_route(tmp_path):
    path = str(tmp_path / "saved")
    with shop_in(tmp_path / "closed") as shop:
        shop.apply_by_hand("role:service")
        shop.task(state, state="saved", path=path, allow=["blueprint"])
    with shop_in(tmp_path / "public", public=["n3"]) as shop:
        for as_a_keeper in (False, True):
            assert "role:service" in shop.refusal(
                state, path=path, keep_newer=as_a_keeper, **ALLOWED
            )
        assert shop.answer("n3") == 404


@pytest.mark.lengthy
def test_a_switchover_is_refused_before_it_builds_its_target(tmp_path):
    path = str(tmp_path / "saved")
    with shop_in(tmp_path) as shop:
        shop.apply_by_hand("role:admin")
        shop.task(state, state="saved", path=path, allow=["blueprint"])

    def codes(target, public):
        applications = Applications(saved.read(path), ALPHA, target, public_nodes=public)
        return [finding.code for finding in applications.findings()]

    assert codes(ALPHA, ["g1"]) == ["open_route"]
    assert codes(ALPHA, []) == codes(RC4, ["g1"]) == []


def test_no_system_property_hides_the_mode():
    variables = {"aether_java_options": ["-Daether.app-http.jwks_url=https://login.example/keys"]}
    (sentence,) = node_findings(variables, "v1", Membership(["n1", "n2", "n3"]))
    assert "only from its file" in sentence


def test_no_override_hides_the_mode(tmp_path):
    with shop_in(tmp_path, public=["n2"]) as shop, pytest.raises(AetherError, match="its file"):
        shop.task(settings, config={"app-http.jwks_url": "https://login.example/keys"})


@pytest.mark.lengthy
def test_security_overrides_are_refused_except_in_a_restore(tmp_path):
    path = str(tmp_path / "saved")
    with shop_in(tmp_path / "old") as shop:
        shop.refusal(deploy, "security_overrides", **shop.build("public", OVERRIDES))
        shop.refusal(blueprint, "security_overrides", content=TEXT + OVERRIDES)
        shop.task(deploy, **shop.build("public", "\n[security.overrides]\n"))
        note = {"key": note_of("org.example:shop:1.0.0"), "value": as_note(TEXT + OVERRIDES)}
        shop.cluster.post("n1", "/api/config", note)  # as collection 0.14.0 has left it
        shop.cluster.wait_for_quiet()
        shop.task(state, state="saved", path=path)
    with shop_in(tmp_path / "new") as shop:
        shop.task(state, path=path)
        (finding,) = shop.task(info)["attention"]
        assert "org.example:shop:1.0.0 has [security.overrides]" in finding["sentence"]
        shop.task(deploy, **shop.build("public"))
        assert shop.task(info)["attention"] == []
        assert shop.task(blueprint, content=TEXT + OVERRIDES, state="absent")["changed"]
