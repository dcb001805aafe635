# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Java and Python are found where other systems than Debian 13 have them."""

from __future__ import annotations

import os
import sys

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import (
    ERROR,
    WARNING,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.preflight import (
    check_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import machine, runtimes
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NodeFiles,
)
from support.hosts.preflight_facts import hosts, jdk, one, open_network


def never(words, **_more):
    raise AssertionError("%s was run" % words)


@pytest.fixture
def root(tmp_path, monkeypatch):
    """Of a host whose command java is Java 17."""
    monkeypatch.setattr(runtimes, "JDKS", [str(tmp_path) + folder for folder in runtimes.JDKS])
    monkeypatch.setattr(machine, "COMMANDS", str(install(tmp_path / "default", 17).parent))
    return tmp_path


def install(folder, version):
    folder.mkdir(parents=True)
    return jdk(folder, "", 'JAVA_VERSION="%d.0.1"\n' % version)


@pytest.mark.parametrize(
    "folders",
    [
        ["usr/lib/jvm/jre-25", "usr/lib/jvm/java-25-openjdk-25.0.1.0.8-1.el9.x86_64"],
        ["usr/lib64/jvm/jre-25-openjdk"],
        ["opt/jdk-25.0.1+8"],
    ],
)
def test_a_newer_java_beside_the_command(root, folders):
    install(root / "opt/j21", 21)
    install(root / "opt/j26", 26)
    first, *_others = [install(root / folder, 25) for folder in folders]
    assert runtimes.find_java(never, "java") == (str(first), 25)
    assert runtimes.find_java(never, "java", 17) == ("java", 17)
    assert runtimes.find_java(never, "/no/java") == ("/no/java", 0)


def test_a_java_that_everybody_could_replace_is_not_used(root):
    install(root / "opt/jdk", 25).parent.chmod(0o777)
    assert runtimes.find_java(never, "java") == ("java", 17)


@pytest.mark.parametrize(("target", "stays"), [("3.6", False), ("3.11", True), ("", False)])
def test_the_python_of_the_system_unless_it_is_too_old(tmp_path, monkeypatch, target, stays):
    python = tmp_path / "python3"
    if target:
        (tmp_path / ("python" + target)).touch()
        python.symlink_to("python" + target)
    monkeypatch.setattr(runtimes, "PYTHON", str(python))
    assert runtimes.find_python(never) == (str(python) if stays else sys.executable)


def test_the_unit_has_what_was_found_last_unless_the_inventory_names_a_java():
    looks = {"aether__host": {"java": "java", "python": "/usr/bin/python3.11"}}
    looks["aether__java_now"] = {"java": "/opt/jdk/bin/java"}
    unit = NodeFiles(looks).unit()
    assert "ExecStart=/opt/jdk/bin/java " in unit and "python3 " not in unit
    assert "ExecStart=/own/java " in NodeFiles({**looks, "aether_java": "/own/java"}).unit()


@pytest.mark.parametrize(
    ("system", "days", "told", "lacks"),
    [
        ('ID=debian\nVERSION_ID="12"', 30, "", True),
        ('ID=debian\nVERSION_ID="12"', 0, "Candidate: 25.0.1+8-1", False),
        ('ID=ubuntu\nVERSION_ID="24.04"', 30, "", False),
        ('ID=ubuntu\nVERSION_ID="20.04"', 0, "Candidate: (none)", True),
        ("ID=debian", 30, "", False),
    ],
)
def test_whether_a_system_lacks_the_package(tmp_path, monkeypatch, system, days, told, lacks):
    (tmp_path / "os-Release").write_text(system)
    then = os.path.getmtime(tmp_path) - days * 86400
    os.utime(tmp_path, (then, then))
    monkeypatch.setattr(runtimes, "OS_RELEASE", str(tmp_path / "os-Release"))
    monkeypatch.setattr(runtimes, "APT_LISTS", str(tmp_path))
    monkeypatch.setattr(runtimes.shutil, "which", str)
    found = runtimes.lacks_package(lambda *_, **_more: (0, told, ""), "openjdk-25-jre-headless")
    assert found is lacks


@pytest.mark.parametrize(
    ("facts", "code", "level", "way"),
    [
        ({"java_version": 17, "lacks_java_package": True}, "java", ERROR, "into /opt"),
        ({"old_systemd": "It has 239."}, "old_systemd", WARNING, "aether_scratch_node"),
    ],
)
def test_preflight_names_a_way_that_exists(facts, code, level, way):
    found = one(check_hosts(open_network(hosts(facts=facts))), code)
    assert (
        found.level == level and way in found.sentence and "playbook installs" not in found.sentence
    )


@pytest.mark.parametrize(("told", "is_old"), [("239 (239-82.el8)", True), ("247 (247.3)", False)])
def test_the_oldest_systemd(told, is_old):
    assert bool(runtimes.old_systemd(lambda _words: (0, "systemd " + told, ""))) is is_old
