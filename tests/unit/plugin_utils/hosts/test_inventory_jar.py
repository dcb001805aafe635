# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which JARs cannot be used, and which changes continue without them."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.node_jar import of_jar
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.preflight import (
    check_hosts,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.facts import (
    for_plan,
    for_preflight,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.inventory_jar import (
    is_needed,
    jar_checksum,
    jar_refusal,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from support.files.node_jars import node_jar
from support.plays.host_variables import inventory, task_vars

RUNNING = {"active": True, "enabled": True, "release": "0123456789ab", "peers": []}
URL = {"aether_jar_url": "https://example.org/aether-node.jar", "aether_jar_sha256": "a" * 64}
UNREADABLE = ["missing", "missing with checksum", "library", "download", "downloaded library"]
UNREADABLE += ["cut off", "damaged", "cut-off download"]
WRONG_CHECKSUMS = ["checksum", "checksum of download"]
OF_GET_URL = f"The checksum for /tmp/a did not match {'a' * 64}; it was {'b' * 64}."


@pytest.fixture(params=[*UNREADABLE, *WRONG_CHECKSUMS])
def unusable(request, tmp_path):
    """Variables that name a JAR which cannot be used."""
    library = node_jar(tmp_path / "node-1.0.0-rc4.jar", pom="1.0.0-rc4", main="")
    other = node_jar(tmp_path / "other.jar", pom="1.0.0-rc4")
    content = (tmp_path / "other.jar").read_bytes()
    (tmp_path / "cut.jar").write_bytes(content[:-40])
    (tmp_path / "damaged.jar").write_bytes(content[:55] + bytes(8) + content[63:])
    cut = str(tmp_path / "cut.jar")
    return {
        "cut off": {"aether_jar": cut},
        "damaged": {"aether_jar": str(tmp_path / "damaged.jar")},
        "cut-off download": {**URL, "aether__download": {"dest": cut, "problem": ""}},
        "missing": {"aether_jar": str(tmp_path / "missing.jar")},
        "checksum": {"aether_jar": other, "aether_jar_sha256": "0" * 64},
        "missing with checksum": {"aether_jar": "missing.jar", "aether_jar_sha256": "0" * 64},
        "checksum of download": {**URL, "aether__download": {"dest": "", "problem": OF_GET_URL}},
        "library": {"aether_jar": library},
        "download": {**URL, "aether__download": {"dest": "", "problem": "Not found."}},
        "downloaded library": {**URL, "aether__download": {"dest": library, "problem": ""}},
    }[request.param]


def planned(variables, change):
    of_play = {**task_vars({"n1": {**variables, "aether__host": RUNNING}}), "aether_change": change}
    (host,) = for_plan(Inventory(of_play))
    return host


def test_a_restart_keeps_the_build_of_the_members(unusable):
    host = planned(unusable, "restart")
    assert (host["errors"], host["wanted_release"], host["wanted_jar"]) == ([], "", {})


def test_an_upgrade_needs_the_jar(unusable):
    assert len(planned(unusable, "upgrade")["errors"]) == 1


def levels_in_preflight(variables, seen):
    entries = for_preflight(inventory({"n1": {**variables, "aether__host": seen}}))
    return [finding.level for finding in check_hosts(entries) if finding.code == "jar"]


def test_without_members_the_preflight_needs_the_jar(unusable):
    assert levels_in_preflight(unusable, {}) == ["error"]


@pytest.mark.parametrize("unusable", UNREADABLE, indirect=True)
def test_the_preflight_only_warns_where_members_run(unusable):
    assert levels_in_preflight(unusable, RUNNING) == ["warning"]


@pytest.mark.parametrize("unusable", WRONG_CHECKSUMS, indirect=True)
def test_a_wrong_checksum_is_an_error_also_where_members_run(unusable):
    assert levels_in_preflight(unusable, RUNNING) == ["error"]


@pytest.mark.parametrize(
    ("change", "seen", "needs"),
    [
        ("start", RUNNING, False),
        ("start", {"has_states": True, "release": "0123456789ab"}, False),
        ("start", {"has_states": True, "release": ""}, True),
        ("start", {"release": "0123456789ab"}, True),
        ("apply", RUNNING, True),
        ("full_restart", RUNNING, True),
    ],
)
def test_only_the_build_of_a_member_replaces_the_jar(change, seen, needs):
    assert is_needed(change, [{}, seen]) is needs


def test_the_library_for_maven_is_refused(tmp_path):
    library = node_jar(tmp_path / "node-1.0.0-rc4.jar", pom="1.0.0-rc4", main="")
    with pytest.raises(AnsibleError, match="no Main-Class.*Use aether-node.jar"):
        jar_checksum(library)
    assert "Use aether-node.jar" in jar_refusal(library)
    assert of_jar(library)  # on a host it still shows its version


def test_another_main_class_is_accepted(tmp_path):
    jar = node_jar(tmp_path / "aether-node.jar", pom="1.0.0-rc4", main="Launcher")
    assert len(jar_checksum(jar)) == 64
    assert jar_refusal(jar) == ""
