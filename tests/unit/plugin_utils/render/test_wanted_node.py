# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each variable of a node, and each file that one names, is drift when it changes."""

import shlex
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    read_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import running
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.shared_file import (
    with_lines,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    comparison,
    identities,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts import facts, inventory_jar
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import (
    Inventory,
    members_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    ROOT,
    options,
    value_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NodeFiles,
)
from support.files.node_jars import node_jar

UNIT = "/etc/systemd/system/aether.service"
KEY = {"key": "a-key-for-the-playbooks", "name": "plays", "role": "ADMIN"}
BEFORE = {
    "aether_cluster_secret": "a-secret-of-thirty-two-characters",
    "aether_api_keys": [KEY],
    "aether_java_options": ["-Xss1m", "-Xss2m", "-Dcache.keys=5"],
}
# Values that ``other_value`` cannot derive from the type.
OTHER = {
    "aether_api_keys": [{**KEY, "role": "OPERATOR"}],
    "aether_app_access": "public",
    "aether_config": {"app": {"greet": {"text": "Hi"}}},
    "aether_extra_env": {"MODE": "test"},
    "aether_heap": "1g",
    "aether_host_config": {"app": {"greet": {"text": "Hi"}}},
    "aether_instance": "green",
    "aether_jar_sha256": "f" * 64,
    "aether_java_options": ["-Xss4m"],
    "aether_repositories": ["builtin"],
    "aether_tls": False,
}
EXCEPTIONS = {
    "says how a step is done": """after_member balancer_checks balancer_delay before_member
        graceful purge ready_timeout""",
    "says how Java or a JAR gets to the host; which one runs is compared": """download_dir jar_url
        java_install java_package java_version keep_releases package_timeout""",
    "is compared with the packet filter, which needs no restart": "firewall management_from",
}


def variables_of_a_node():
    names = {"aether_address", "aether_cluster_name", "aether_instance", "aether_release"}
    for role in ("aether_install", "aether_tls", "aether_roll"):
        specs = yaml.safe_load((ROOT / "roles" / role / "meta/argument_specs.yml").read_text())
        names.update(specs["argument_specs"]["main"]["options"])
    return sorted(names - {"aether_jar"})


def other_value(name):
    option = options()[name]
    default = option.get("default")
    if name in OTHER:
        return OTHER[name]
    if "choices" in option:
        return next(choice for choice in option["choices"] if choice != default)
    if option["type"] == "bool":
        return not default
    if option["type"] in ("int", "float"):
        return (default or 0) + 50
    return f"{default}other"


class Member:
    """The first of three, as a step has left it. Its disk is a dictionary."""

    def __init__(self, patches, variables):
        self.variables = variables
        self.release = "0123456789ab"
        self.environment = {}
        members = members_of(self.inventory({}).nodes)
        self.peers = [member["peer"] for member in members]
        step = {"node": "n1", "action": "", "entries": self.peers, "repositories": ["local"]}
        self.step = MemberStep.from_data(step)
        self.texts = {}
        self.permissions = {}
        for file in self.files({}):
            self.write({"owner": "root", "group": "root", "mode": "0644", **file})
        self.command = self.texts[UNIT].partition("\nExecStart=")[2].partition("\n")[0]
        process = SimpleNamespace(
            command=shlex.split(self.command),
            environment=self.environment,
            open_file=lambda _path: ("", ""),
        )
        patches.setattr(running, "main_process", lambda _unit: process)
        patches.setattr(running, "drop_ins", lambda _service: [])
        patches.setattr(running, "read_text", lambda path: self.texts.get(path, ""))
        patches.setattr(running, "permissions_of", lambda path, *_: self.permissions.get(path, ""))

    def write(self, file):
        text = running.text_of(file)
        self.texts[file["path"]] = with_lines("", text) if file.get("shared") else text
        self.permissions[file["path"]] = "{owner}:{group} {mode}".format(**file)

    def inventory(self, changes):
        hosts = {"n1": {**self.variables, **changes}, "n2": self.variables, "n3": self.variables}
        return Inventory({"hostvars": hosts, "groups": {"aether_nodes": list(hosts)}})

    def files(self, changes):
        return NodeFiles(self.inventory(changes).nodes[0], self.step).files()

    def inspect(self, variables):
        names = ("config_dir", "data_dir", "install_dir", "user")
        given = {name: value_of(f"aether_{name}", variables) for name in names}
        given.update(service=value_of("aether_service_name", variables), group="aether")
        return {
            **running.what_runs(given, {"FragmentPath": ""}),
            "active": True,
            "enabled": True,
            "node_id": "n1",
            "peers": self.peers,
            "has_launcher": True,
            "release": self.release,
            "default_group": "aether",
            "repositories": ["local"],
            "jar_releases": {"current": {"generation": "rc4"}},
        }

    def drift(self, **changes):
        seen = self.inspect(self.inventory(changes).nodes[0])
        changed = self.inventory({**changes, "aether__host": seen})
        hosts = read_hosts(facts.for_status(changed))
        assert hosts[0].is_compared, hosts[0].not_seen
        findings = list(comparison.differences(hosts[0], hosts, 0))
        codes = {finding.code for finding in findings}
        assert comparison.needs_restart(hosts[0], hosts) == bool(codes - {"other_release"})
        findings += identities.wrong_identities(Look((), ()), hosts)
        return " ".join(finding.sentence for finding in findings)


@pytest.fixture
def member(monkeypatch):
    return Member(monkeypatch, BEFORE)


@pytest.mark.lengthy
def test_each_variable_is_drift_or_an_exception(member):
    assert member.drift() == ""
    changes = {name: {name: other_value(name)} for name in variables_of_a_node()}
    unnoticed = {name for name, change in changes.items() if not member.drift(**change)}
    exceptions = {f"aether_{name}" for names in EXCEPTIONS.values() for name in names.split()}
    assert unnoticed == exceptions
    for name in unnoticed:
        assert member.files(changes[name]) == member.files({}), name


def test_a_new_jar_under_the_same_name_is_drift(member, tmp_path):
    jar = str(tmp_path / "aether-node.jar")
    node_jar(Path(jar), main="First")
    member.release = inventory_jar.jar_checksum(jar)[:12]
    assert member.drift(aether_jar=jar) == ""
    node_jar(Path(jar), main="Second")
    inventory_jar.read_jar.cache_clear()
    assert "the inventory names" in member.drift(aether_jar=jar)


@pytest.mark.parametrize(
    "words",
    ["-Xss2m -Xss1m -Dcache.keys=5", "-Xss1m -Xss2m -Dcache.keys=6"],
    ids=["order", "masked"],
)
def test_options_count_with_their_order_and_hidden_values(member, words):
    assert member.drift(aether_java_options=words.split())


@pytest.mark.parametrize(
    ("line", "edited", "named"),
    [
        ("LimitNOFILE=65536", "LimitNOFILE=1024", "LimitNOFILE"),
        ("ProtectHome=true", "", "ProtectHome"),
        ("Type=exec", "Type=exec\nEnvironment=PIN=4711", "Environment=PIN"),
    ],
)
def test_an_edited_unit_is_drift_also_after_a_reboot(member, line, edited, named):
    member.texts[UNIT] = member.texts[UNIT].replace(line, edited)
    assert member.drift() == f"the unit differs from the inventory in {named}."


def test_comments_of_another_collection_version_are_no_drift(member):
    member.texts[UNIT] += "# A comment\n"
    assert member.drift() == ""


def test_permissions_and_missing_files_are_drift(member):
    member.permissions["/etc/aether/aether.env"] = "root:root 0644"
    del member.permissions["/etc/aether/api-keys"]
    assert member.drift() == (
        "/etc/aether/api-keys is missing. /etc/aether/aether.env has the permissions"
        " root:root 0644, instead of root:root 0600."
    )


def test_keys_that_only_the_process_still_has_are_drift(monkeypatch):
    member = Member(monkeypatch, BEFORE)
    member.environment["AETHER_API_KEYS"] = "removed"
    assert "secrets.env" in member.drift()


@pytest.mark.parametrize(
    ("name", "before", "after", "named"),
    [
        (
            "extra_env",
            {"A": "hush", "B": "1"},
            {"B": "2", "C": "3"},
            "removes A; changes B; adds C",
        ),
        ("config", {"app": {"greet": {"text": "hush"}}}, {}, "removes app.greet.text"),
        ("java_options", ["-Ddb.password=hush"], [], "removes -Ddb.password"),
        ("java_options", ["-Ddb.password=hush"], ["-Ddb.password=1"], "changes -Ddb.password"),
        ("java_options", ["-Dkeys=hush"], ["-Dkeys=6", "-Xss1m"], "ExecStart (-Dkeys)"),
        ("java_options", ["-Dmode=live"], [], "runs with -Dmode=live"),
        ("heap", "1g", "2g", "the inventory has -Xmx2g"),
        ("api_keys", [{**KEY, "key": "hush" * 8}], [KEY], "/etc/aether/api-keys"),
    ],
)
def test_each_setting_of_a_restart_is_named(monkeypatch, name, before, after, named):
    member = Member(monkeypatch, {**BEFORE, f"aether_{name}": before})
    drift = member.drift(**{f"aether_{name}": after})
    assert named in drift
    assert "hush" not in drift
    assert ("another play" in drift) == ("removes" in named or not after)
