# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Cause each refusal about applications, and do what it says, also while one member is down."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.option_names import naming
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    application,
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact as artifact_module,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications.predictions import (  # noqa: E501
    refusals_and_warnings,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.run_operation import other_names
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    note_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import as_list
from support.clusters.rc4_members import DATABASE, UNCHECKED, FiveMembers, artifact, blueprint_text
from support.files.slice_jars import blueprint_jar, slice_jar

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_deployments")]
EXTRA_VARIABLE = re.compile(r"\b(aether_\w+)=([\w,.]*\w)")
CART = artifact("cart")


class User:
    """Has deployed the application "shop" with three instances of the slice "cart"."""

    def __init__(self, cluster, folder):
        self.cluster = cluster
        self.folder = folder
        self.is_short = False  # of a member
        self.run(deploy, **self.build("1.0.0", cart=3))

    def build(self, version, application_name="shop", needs=(), has_routes=True, **counts):
        """Write a blueprint and its JARs. Returns the options that deploy them."""
        for name in counts:
            routes = [("GET", f"/{name}", "public")] if has_routes else []
            slice_jar(self.folder / f"{name}-{version}.jar", artifact(name, version), needs, routes)
        file = self.folder / f"{application_name}.toml"
        file.write_text(blueprint_text(application_name, version, **counts))
        return {"src": str(file), **UNCHECKED}

    def with_migration(self, version, file_name):
        options = self.build(version, cart=3)
        text = Path(options["src"]).read_text()
        jar = blueprint_jar(self.folder / f"shop-{version}-blueprint.jar", text, file_name)
        return {**options, "src": str(jar), "migration_timeout": 1.0}

    def run(self, operation, **options):
        return self.cluster.task(operation, **options)

    def refusal(self, operation, **options):
        """Return the message as a playbook shows it."""
        variables = other_names(operation, {"names_variables": True})
        with naming(variables):
            return self.cluster.refusal(operation, **options).message

    def follow(self, message, operation, **options):
        """Run with each variable that the message sets. As in Ansible, the last value counts."""
        by_variable = other_names(operation, {})
        advised = dict(EXTRA_VARIABLE.findall(message))
        assert advised, message
        for variable, value in advised.items():
            option = by_variable[variable]
            convert = {"list": as_list, "bool": "true".__eq__, "str": str}
            options[option] = convert[operation.ARGUMENT_SPEC[option].get("type", "str")](value)
        return self.run(operation, **options)

    def insist(self, operation, **options):
        """Get a refusal, and add the variables that it offers."""
        return self.follow(self.refusal(operation, **options), operation, **options)

    def switch(self, **switches):
        for member in list(self.cluster.running):
            self.cluster.switch(member, **switches)

    def lose_member(self):
        self.is_short = True
        self.cluster.stop("n5")
        self.cluster.hosts.down.add("n5")
        self.cluster.advance(30)


@pytest.fixture
def complete(tmp_path):
    with FiveMembers(tmp_path, DATABASE).start_all() as cluster:
        yield User(cluster, tmp_path)


@pytest.fixture(params=[pytest.param("complete", marks=pytest.mark.slow), "one_member_down"])
def user(request, complete):
    if request.param == "one_member_down":
        complete.lose_member()
    return complete


# --- deploy, scale_slices and undeploy


def test_more_instances_than_members(user):
    message = user.refusal(blueprint, artifact=CART, instances=6)
    assert "increase slice capacity by 1 (playbook add_node)" in message
    assert ("n5 does not answer" in message) == user.is_short
    user.follow(message, blueprint, artifact=CART, instances=6)
    assert user.cluster.wanted() == {CART: 6}


def test_a_member_that_is_down_needs_no_new_node(complete):
    complete.lose_member()
    options = complete.build("1.1.0", cart=5)
    message = complete.refusal(deploy, **options)
    assert "n5 does not answer. Run status, which prints the command that helps." in message
    assert "add_node" not in message
    assert "is deployed" in complete.follow(message, deploy, **options)["msg"]


def test_a_member_that_the_inventory_lacks_needs_no_new_node(complete):
    complete.lose_member()
    known = complete.cluster.endpoint_list(["n1", "n2", "n3", "n4"])
    message = complete.refusal(blueprint, artifact=CART, instances=5, endpoints=known)
    assert "n5-1 is not in the inventory. Run status" in message
    assert "add_node" not in message


def test_a_dropped_slice_takes_two_consents(user):
    user.run(deploy, **user.build("1.0.0", cart=3, tax=3))
    options = {**user.build("1.0.0", cart=3), "prune": True}
    assert "-e aether_prune=true" in user.refusal(deploy, **{**options, "prune": False})
    user.insist(deploy, **options, allow=["no_routes"])
    assert user.cluster.wanted() == {CART: 3}


def test_scale_slices_swaps_a_version_on_request(user):
    user.build("1.1.0", cart=3)
    newer = artifact("cart", "1.1.0")
    user.run(artifact_module, artifact=newer, src=str(user.folder / "cart-1.1.0.jar"))
    user.insist(blueprint, src=str(user.folder / "shop.toml"))
    assert user.cluster.wanted() == {newer: 3}


@pytest.mark.parametrize("allowed", [[], ["no_routes"]])
def test_two_predictions_are_overridden_by_one_command(user, allowed):
    options = user.build("1.1.0", needs=[("SqlConnector", "stock")], has_routes=False, cart=3)
    result = user.insist(deploy, **options, allow=allowed, check_mode=True)
    assert "would be deployed" in result["msg"]


def test_a_missing_jar_is_found_in_the_named_folder(user):
    options = user.build("1.1.0", cart=3)
    (user.folder / "target").mkdir()
    (user.folder / "cart-1.1.0.jar").rename(user.folder / "target" / "cart-1.1.0.jar")
    elsewhere = user.folder / "blueprints" / "shop.toml"
    elsewhere.parent.mkdir()
    options["src"] = str(Path(options["src"]).rename(elsewhere))
    assert "name its folder in aether_jars" in user.refusal(deploy, **options)
    user.run(deploy, **options, jars=[str(user.folder / "target")])
    assert user.cluster.wanted() == {artifact("cart", "1.1.0"): 3}


def test_a_blueprint_without_its_jars_is_applied_by_deploy(user):
    options = user.build("1.0.0", "bank", pay=3)
    assert re.search("with (the playbook )?deploy", user.refusal(blueprint, src=options["src"]))
    user.run(deploy, **options)
    assert user.cluster.wanted() == {CART: 3, artifact("pay"): 3}


def test_a_count_below_the_minimum_needs_another_blueprint(user):
    text = blueprint_text(cart=4)
    user.run(blueprint, content=text + "minAvailable = 4\n")
    assert "with a lower minAvailable" in user.refusal(blueprint, artifact=CART, instances=3)
    user.run(blueprint, content=text)
    user.run(blueprint, artifact=CART, instances=3)
    assert user.cluster.wanted() == {CART: 3}


def test_an_application_that_another_one_calls_is_removed_last(user, monkeypatch):
    def with_call(*asked):
        """The simulated node does not read what a slice calls."""
        called = {artifact("bank"): frozenset([CART])}
        return [replace(d, dependencies=called.get(d.id, frozenset())) for d in documents(*asked)]

    documents = API.documents
    monkeypatch.setattr(API, "documents", with_call)
    options = user.build("1.0.0", "bank", pay=3)
    slice_jar(user.folder / "pay-1.0.0.jar", artifact("pay"), calls=["org.example:cart:^1.0.0"])
    user.run(deploy, **options)
    message = user.refusal(blueprint, id="org.example:shop", state="absent")
    (first,) = re.findall(r"needed by (\S+)\. Delete that first", message)
    for name in (first, "org.example:shop"):
        user.run(blueprint, id=name, state="absent")
    assert user.cluster.wanted() == {}


# --- migrations


def test_a_failed_migration_runs_again(user):
    user.switch(bad_migration="V001")
    options = user.with_migration("1.1.0", "V001__a.sql")
    message = user.refusal(deploy, **options)
    user.switch(bad_migration="")
    assert user.follow(message, application)["databases"][0]["status"] == "completed"
    assert "is deployed" in user.run(deploy, **options)["msg"]


@pytest.mark.parametrize("refused", ["timeout", "next_deployment", "retry"])
def test_a_migration_that_hangs_is_cancelled_and_runs_once(user, refused):
    user.switch(stuck_migration=True)
    options = user.with_migration("1.1.0", "V001__a.sql")
    message = user.refusal(deploy, **options)
    if refused == "next_deployment":
        message = user.refusal(deploy, **options).partition("(aether_deploy_allow")[0]
    elif refused == "retry":
        message = user.refusal(application, retry="database")
    assert "pg_cancel_backend" in message and "baseline" not in message
    user.switch(bad_migration="V001", stuck_migration=False)  # the statement is cancelled
    user.cluster.until(lambda: "FAILED" in str(user.cluster.get("n1", "/schema/status")))
    user.switch(bad_migration="")
    user.follow(message, application)
    assert "is deployed" in user.run(deploy, **options)["msg"]
    assert user.cluster.running["n1"].state.databases["database"]["ran"] == ["V001__a.sql"]


# --- save_state and restore_state


def with_two_losses(user):
    """Another tool has applied a blueprint, and set a value that the API hides."""
    user.cluster.apply(blueprint_text(cart=3))
    user.cluster.request("n1", "DELETE", f"/api/v1/config/{note_of(artifact('shop'))}")
    user.cluster.request("n1", "POST", "/api/v1/config", {"key": "my.password", "value": "word"})
    return {"state": "saved", "path": str(user.folder / "saved")}


@pytest.mark.parametrize("allowed", [[], ["override"]])
def test_two_losses_are_allowed_by_one_command(user, allowed):
    assert user.insist(state, **with_two_losses(user), allow=allowed)["changed"]


def test_what_the_api_hides_is_given_by_the_user(user):
    options = with_two_losses(user)
    message = user.refusal(state, **options)
    assert "in aether_blueprint_files" in message
    assert "in aether_overrides" in message
    given = {"overrides": {"my.password": "word"}}
    file = user.build("1.0.0", cart=3)["src"]
    user.run(state, **options, **given, blueprint_files=[file])

    user.cluster.request("n1", "DELETE", "/api/v1/config/my.password")
    assert "in aether_overrides" in user.refusal(state, path=options["path"])
    assert user.run(state, path=options["path"], **given)["changed"]


def test_a_newer_version_is_overwritten_on_request(user):
    path = str(user.folder / "saved")
    user.run(state, state="saved", path=path)
    user.run(deploy, **user.build("1.1.0", cart=3))
    assert "Give a new directory" in user.refusal(state, state="saved", path=path)
    assert user.run(state, state="saved", path=f"{path}-2")["changed"]
    user.insist(state, path=path)
    assert user.cluster.wanted() == {CART: 3}


def test_the_predictions_of_a_switchover_share_one_override():
    """Its plan yields them one by one."""
    findings = (Finding(code, "A sentence.") for code in ("no_routes", "no_section"))
    refusals, _warnings = refusals_and_warnings(findings, allowed=())
    assert [r.option for r in refusals] == ["aether_deploy_allow=no_routes,no_section"] * 2
