# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of a node that was installed by hand, and when adopt refuses it."""

from __future__ import annotations

import re

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import adopting
from ansible_collections.pragmatica.aether.plugins.plugin_utils.adopt.adoption import Adoption
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    HostVariables,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles

PEERS = "n1:h1:8090,n2:h2:8090,n3:h3:8090"
TOML = '[cluster]\nenvironment = "local"\n[app-http]\nenabled = true\n'
SECRET = "a-secret-of-twenty-six-ab"


class Loader(yaml.SafeLoader):
    pass


Loader.add_constructor("!unsafe", Loader.construct_scalar)


def node(name="n1", more="", **facts):
    return {
        "process": "7:1",
        "service": "aether",
        "has_service": True,
        "user": "aether",
        "group": "aether",
        "java": "java",
        "options": ["-Xmx4096m"],
        "more_options": [],
        "arguments": ["--node-id=" + name, "--peers=" + PEERS],
        "environment": {},
        "config": "/etc/shop.toml",
        "toml": TOML + more,
        "relative": {},
        "memory_mb": 8000,
        "jar": "/opt/node.jar",
        "sha256": "ab" * 32,
        "release": ["the April candidate", "alpha", False],
        "jars": [],
        "leaving": [],
        **facts,
    }


def adoption(nodes, inventory=None, problems=()):
    hostvars = {}
    for host, facts in nodes.items():
        read = {"adopted": False, "node": facts, "problems": list(problems)}
        hostvars[host] = {**(inventory or {}).get(host, {}), "aether__running": read}
    return Adoption([HostVariables(hostvars, host) for host in nodes])


def pasted(nodes, secret=SECRET):
    """The variables of each host, after the printed ones and their secrets are in the inventory."""
    text = adoption(nodes).as_yaml("shop")
    assert SECRET not in text
    group = yaml.load(re.sub(r"\{\{ vault_\w+ \}\}", secret, text), Loader)["shop"]  # noqa: S506
    return {host: {**group["vars"], **own} for host, own in group["hosts"].items()}


def refusals(facts, **changes):
    inventory = {"n1": {**pasted({"n1": facts})["n1"], **changes}}
    return " ".join(f.sentence for f in adoption({"n1": facts}, inventory).refusals())


FROM_ENVIRONMENT = {"NODE_ID": "n1", "CLUSTER_PEERS": PEERS, "CLUSTER_PORT": "9000"}
INVENTED = ["--node-id=node-h1-8090", "--peers=h1:8090,h2:8090,h3:8090"]
ADMIN = [{"name": "key-1", "role": "ADMIN", "key": SECRET}]


@pytest.mark.parametrize(
    ("facts", "name", "value"),
    [
        (node(), "aether_heap", "4g"),
        (node(), "aether_address", "h1"),
        (node(options=["-Xmx1g", "-Xmx262144k"]), "aether_heap", "256m"),
        (node(options=[]), "aether_heap", "2000m"),
        (node(options=[], more_options=["-Xmx300M"]), "aether_heap", "300m"),
        (
            node(options=["-XX:+UseSerialGC"]),
            "aether_java_options",
            ["-XX:-UseG1GC", "-XX:+UseSerialGC"],
        ),
        (
            node(options=["-Dlog=l.xml"], relative={"l.xml": "/o/l.xml"}),
            "aether_java_options",
            ["-Dlog=/o/l.xml"],
        ),
        (
            node(options=["-Ddb.password=" + SECRET]),
            "aether_java_options",
            ["-Ddb.password=" + SECRET],
        ),
        (node(arguments=[], environment=FROM_ENVIRONMENT), "aether_cluster_port", 9000),
        (node(environment={"NODE_ID": "other"}), "aether_node_id", "n1"),
        (node(arguments=INVENTED), "aether_node_id", "node-h1-8090"),
        (node(more="[cluster.ports]\nmanagement = 81\n"), "aether_management_port", 81),
        (node(service="shop", user="shop"), "aether_service_name", "shop"),
        (node(more='[app]\ntext = "{{ a }}"\n'), "aether_config", {"app": {"text": "{{ a }}"}}),
        (node(more='[app]\ntoken = "%s"\n' % SECRET), "aether_config", {"app": {"token": SECRET}}),
        (node(environment={"DB_PASS": SECRET}), "aether_extra_env", {"DB_PASS": SECRET}),
        (node(more='api_keys = ["%s"]\n' % SECRET), "aether_api_keys", ADMIN),
        (node(more="[app-http.api-keys.%s]\n" % SECRET), "aether_api_keys", ADMIN),
        (node(environment={"AETHER_API_KEYS": SECRET}), "aether_api_keys", ADMIN),
        (
            node(toml='[app-http]\nenabled = true\n[tls]\ncluster_secret = "%s"' % SECRET),
            "aether_tls",
            True,
        ),
    ],
)
def test_the_printed_variables_describe_the_node_and_are_accepted(facts, name, value):
    assert pasted({"n1": facts})["n1"][name] == value
    assert refusals(facts) == ""


def test_a_password_in_a_url_is_not_shown():
    facts = node(environment={"DATABASE": "postgresql://shop:%s@db/shop" % SECRET})
    assert pasted({"n1": facts}, "it")["n1"]["aether_extra_env"] == {"DATABASE": "it"}


SHOP = node(more='[app]\ntext = "Hi"\npassword = "%s"\n' % SECRET, environment={"MODE": "live"})


@pytest.mark.parametrize(
    ("changes", "name"),
    [
        ({"aether_config": {"app": {"password": SECRET}}}, "app.text"),
        ({"aether_host_config": {"app": {"more": 1}}}, "app.more"),
        ({"aether_host_config": {"app": {"password": "other"}}}, "AETHER_APP_PASSWORD"),
        ({"aether_extra_env": {}}, "MODE"),
        ({"aether_heap": "512m"}, "aether_heap"),
        ({"aether_user": "shop"}, "aether_user"),
        ({"aether_repositories": ["builtin"]}, "aether_repositories"),
        ({"aether_api_keys": ADMIN}, "aether_api_keys"),
    ],
)
def test_a_difference_is_refused_unless_it_is_accepted(changes, name):
    said = refusals(SHOP, **changes)
    assert "differs from what runs in %s." % name in said
    assert SECRET not in said
    assert refusals(SHOP, **changes, aether_adopt_accept=[name]) == ""


@pytest.mark.parametrize("name", ["aether_node_id", "aether_address", "aether_service_name"])
def test_another_identity_is_never_accepted(name):
    assert name in refusals(SHOP, **{name: "other", "aether_adopt_accept": [name]})


@pytest.mark.parametrize(
    ("facts", "words"),
    [
        (node(arguments=["--node-id=", "--peers=h1:8090,h2:8090"]), "a random id"),
        (node(arguments=["--node-id=n1", "--peers=h1:8090"]), "has the ids node-h1-8090"),
        (node(more="password = %s\n" % SECRET), "is no TOML (at line 5"),
        (node(toml="", config=""), "add app-http.enabled to"),
        (node(toml=TOML.replace("[app", "nodes = 4\n[app")), "dropped the whole file"),
        (node(more="[backup]\nenabled = true\n"), "add backup.enabled to"),
        (node(java="/opt/my java/java"), "aether_java is not usable"),
        (node(environment={"CORE_MAX": "2"}), "core_max"),
        (node(release=["1.0.0-rc2", "none", False]), "Aether 1.0.0-rc2"),
    ],
)
def test_what_no_variable_describes_is_refused(facts, words):
    said = " ".join(finding.sentence for finding in adoption({"n1": facts}).refusals())
    assert words in said
    assert SECRET not in said


def test_a_host_without_an_answer_is_refused():
    hosts = [HostVariables({"n1": {"aether__running": {"unreachable": True}}}, "n1")]
    assert [finding.code for finding in Adoption(hosts).refusals()] == ["unreachable"]


def test_a_new_host_gets_what_the_members_have_in_common():
    nodes = {
        name: node(name, '[app]\na = 1\nb = "%s"\n' % name, environment={"A": "1", "B": name})
        for name in ("n1", "n2")
    }
    common = yaml.safe_load(adoption(nodes).as_yaml("shop"))["shop"]["vars"]
    assert (common["aether_config"], common["aether_extra_env"]) == ({"app": {"a": 1}}, {"A": "1"})
    assert adoption(nodes, pasted(nodes)).refusals() == []


def test_the_step_leaves_no_former_line_and_no_overruling_drop_in():
    runs = {"leaving": ["/etc/systemd/system/aether.service.d/env.conf"], "process": "7:1"}
    step = {"action": "restart", "node": "n1", "entries": ["n1:h:1"], "endpoints": ()}
    service = NodeFiles(
        {"aether_extra_env": {"A": "1"}}, MemberStep(**step, adoption=runs)
    ).service()
    assert not any(file.get("shared") for file in service["files"])
    assert {*runs["leaving"], "/etc/aether/secrets.env"} < set(service["absent"])
    assert service["process"] == "7:1"


def test_a_slice_whose_jar_no_host_has_is_refused():
    nodes = {"n1": node(), "n2": node("n2", jars=["org/shop/cart/1.0/cart-1.0.jar"])}
    members = [Host(adoption=runs) for runs in adoption(nodes).members().values()]
    lost = adopting.lost_jars(["org.shop:cart:1.0", "org.shop:pay:1.0"], members)
    assert [finding.sentence.split()[0] for finding in lost] == ["org.shop:pay:1.0"]


def test_names_of_a_yaml_inventory_can_be_printed():
    group, host = DataLoader().load("- shop\n- n1")
    text = adoption({host: node("n1")}).as_yaml(group)
    assert list(yaml.safe_load(text)["shop"]["hosts"]) == ["n1"]


def test_the_plan_names_another_working_directory_and_port():
    found = adoption(
        {"n1": {**node("n1"), "folder": "/srv/a"}}, {"n1": {"aether_app_http_port": 80}}
    )
    notes = " ".join(found.members()["n1"]["notes"])
    assert "keep in /srv/a stay there" in notes and "to 80. Update firewalls" in notes
