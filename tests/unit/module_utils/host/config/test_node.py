# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of a node, as the simulated node reads them."""

from __future__ import annotations

import re
import shlex
from string import Template

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.admin_key import admin_key
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members import launch_rules
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.belonging import (
    node_id_of,
    peers_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.launcher_files import (  # noqa: E501
    LauncherFiles,
    parse_members,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    digest,
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    comparison,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import (
    for_preflight,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NodeFiles,
    node_findings,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.wanted_node import (
    wanted_node,
)
from simrc4 import admission
from simrc4.world import World
from support.files.node_files import SECRET
from support.plays.host_variables import inventory
from support.plays.rc4_plays import environment_of

NAMES = ["n1", "n2", "n3"]
ENTRIES = ["%s-4:%s:8090" % (name, name) for name in NAMES]
KEYS = {"aether_api_keys": [{"key": "0123456789abcdef", "name": "ops", "role": "ADMIN"}]}
JWT = {"aether_app_access": "jwt", "aether_config": {"app-http": {"jwks_url": "https://a/b"}}}


def files_of(name, variables, **of_step):
    step = {"node": name, "node_id": name + "-4", "action": "form"}
    step.update(entries=ENTRIES, repositories=["local"], **of_step)
    service = NodeFiles({**SECRET, **variables}, MemberStep.from_data(step)).service()
    assert service["enabled"] is True
    return {file["path"]: text_of(file) for file in service["files"]}


def command_of(files, launch=None):
    """Return the command as systemd runs it after this choice of the launcher."""
    unit = files["/etc/systemd/system/aether.service"]
    line = re.search("^ExecStart=(.*)", unit, re.M)[1]
    return shlex.split(Template(line).substitute(launch.variables()) if launch else line)


def start(world, name, variables):
    files = files_of(name, variables)
    world.disks[name].files.update({path: text.encode() for path, text in files.items()})
    for path in (admission.CLASS, admission.SERVICE):
        world.disks[name].files[f"/opt/aether/current/admission/{path}"] = b"OwnHosts"
    world.disks[name].read_only = ["/data"]
    lines = files["/etc/aether/aether.env"] + files["/etc/aether/secrets.env"]
    environment = environment_of(files["/etc/systemd/system/aether.service"])
    environment.update(word.split("=", 1) for word in shlex.split(lines))
    world.start(name, command_of(files, launch_rules.Launch(f"{name}-4", ENTRIES)), environment)


@pytest.mark.parametrize(
    "variables, without_key",
    [
        ({}, 401),
        ({"aether_app_access": "public", "aether_group": "Shop_nodes"}, 200),
        ({"aether_extra_env": {"CORE_MAX": 5, "AETHER_ROLE": "worker"}}, 401),
        (KEYS, 401),
        ({**KEYS, **JWT}, 401),
    ],
)
def test_they_form_a_cluster_that_wants_keys_unless_it_is_public(variables, without_key):
    world = World(reads_management_mode=True)
    for name in NAMES:
        start(world, name, variables)
    world.advance(60)
    path = "/api/v1/nodes/status/n1-4"
    key = {"X-API-Key": admin_key(SECRET["aether_cluster_secret"])}
    assert world.request("n1", "GET", path, headers={}).status == without_key
    assert "STABLE" in str(world.request("n1", "GET", path, headers=key).body)


def test_a_joiner_is_absent_from_its_peers_and_its_genesis_voters():
    files = files_of("n3", {}, action="join", seats=5)
    unit = files["/etc/systemd/system/aether.service"]
    command = command_of(files, launch_rules.Launch("n3-7", ENTRIES[:2]))
    assert command[-1] == "--peers=" + ",".join(ENTRIES[:2])
    assert "-Daether.cluster.genesis_voters=n1-4,n2-4" in command
    assert [word for word in command if word.startswith("--node-id")] == ["--node-id=n3-7"]
    assert "-Daether.storage.defaultRoot=/var/lib/aether/storage/ids/n3-7/data" in command
    wanted = {"AETHER_ROLE": "core", "AETHER_ADVERTISE_HOST": "n3", "CORE_MAX": "9"}
    assert environment_of(unit).items() >= wanted.items()
    assert "TimeoutStopSec=40\n" in unit


def test_a_host_knows_its_member_and_the_others(tmp_path):
    files = files_of("n3", {"aether_install_dir": str(tmp_path)})
    lines = [f"{name} {name}:8090 http://{name}:8080 http://{name}:8095" for name in NAMES]
    LauncherFiles(str(tmp_path)).write_members(parse_members(lines))
    unit = files["/etc/systemd/system/aether.service"]
    assert node_id_of(unit) == "n3"
    assert peers_of(unit) == ["n1:n1:8090", "n2:n2:8090", "n3:n3:8090"]


def test_the_choices_of_the_launcher_are_no_reason_for_a_restart():
    files = files_of("n1", {})
    command = command_of(files, launch_rules.Launch("n1-9", ENTRIES[1:]))
    seen = {"command": command, "peers": ENTRIES, "has_launcher": True}
    host = Host.from_data({"seen": seen, "wanted": {"arguments": command_of(files)[1:]}})
    assert not list(comparison.not_applied(host))


def test_systemd_starts_it_by_itself_and_only_through_the_launcher():
    files = files_of("n1", {})
    unit = files["/etc/systemd/system/aether.service"]
    program = "/opt/aether/launcher/aether_launcher.py"
    assert "\nRestart=always\n" in unit and "\n[Install]\n" in unit
    assert re.search(rf"^ExecStartPre=/.* {program} prepare n1$", unit, re.M)
    assert re.search(rf"^ExecStartPost=-/.* {program} watch n1$", unit, re.M)
    assert program in files


@pytest.mark.parametrize(
    ("config", "part"),
    [
        ({"cloud": {"provider": "aws"}}, "admission adapter"),
        ({"cloud": {"compute": {"region": "a"}}}, "admission adapter"),
        ({"cluster": {"genesis_voters": "n1-1"}}, "the launcher sets it"),
    ],
)
def test_what_the_adapter_and_the_launcher_need_cannot_be_configured(config, part):
    findings = node_findings({**SECRET, "aether_config": config}, NAMES)
    assert part in " ".join(findings)


@pytest.mark.parametrize(
    "variables, members, part",
    [
        ({"aether_cluster_secret": ""}, NAMES, "aether_cluster_secret is not set"),
        ({"aether_cluster_name": "Shop"}, NAMES, "name is 'Shop'"),
        ({"aether_extra_env": {"AETHER_CLUSTER_NAME": "a_"}}, NAMES, "name is 'a_'"),
        ({}, ["db", "db-2", "n3"], "db-2 has a name that a process of db"),
        ({"aether_config": {"storage": {"a": {"disk_path": "/a"}}}}, NAMES, "previous"),
    ],
)
def test_what_the_product_would_refuse_is_found(variables, members, part):
    (sentence,) = node_findings({**SECRET, **variables}, members)
    assert part in sentence


@pytest.mark.parametrize(
    ("section", "environment", "part"),
    [
        ({}, {}, "has no path"),
        ({"path": "/var/lib/aether-backup"}, {}, "cannot write"),
        ({"path": "../backup"}, {}, "cannot write"),
        ({"path": "backup"}, {"AETHER_BACKUP_PATH": "/srv"}, "is /srv,"),
        ({"path": "backup", "remote": "file:///srv/shop.git"}, {}, "the remote of"),
        ({"path": "backup", "restore": "always"}, {}, "auto or fresh"),
    ],
)
def test_a_backup_that_cannot_work_is_refused(section, environment, part):
    config = {"backup": {"enabled": True, **section}}
    variables = {**SECRET, "aether_config": config, "aether_extra_env": environment}
    (sentence,) = node_findings(variables, NAMES)
    assert part in sentence


def test_backup_and_numbered_names_are_fine():
    variables = {**SECRET, "aether_config": {"backup": {"enabled": True, "path": "backup"}}}
    assert node_findings(variables, ["n-1", "n-2", "n-3"]) == []


def test_the_preflight_knows_members_by_their_names():
    look = {"clock": {}, "node_id": "n1-4", "peers": ENTRIES, "active": True}
    look["lacks_adapter"] = True
    (entry,) = for_preflight(inventory({"n1": {"aether__look": look}}))
    assert (entry["facts"]["node_id"], entry["facts"]["peers"][1]) == ("n1", "n2:n2:8090")


def test_a_running_node_is_compared_with_the_files_of_its_start():
    files = files_of("n1", {})
    peers = [f"{name}:{name}:8090" for name in NAMES]
    seen = {"peers": peers, "node_id": "n1", "default_group": "aether", "has_launcher": True}
    seen.update(repositories=["local"], jar_releases={"current": {"generation": "rc4"}})
    digests = {path: digest(text) for path, text in files.items() if "/etc/aether" in path}
    wanted = wanted_node(SECRET, "n1", {**seen, "digests": digests})
    assert (wanted["arguments"], wanted["digests"]) == (command_of(files)[1:-1], digests)
