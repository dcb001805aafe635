# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host tells of its process, its drop-ins and files that are not the collection's."""

import os
import subprocess
import sys

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import running
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.unit import (
    drop_ins,
    foreign,
)

OURS = "# Managed by the collection pragmatica.aether.\n"
OF_0_1_0 = OURS[:-1] + " The node's id and its peers are arguments of the service.\n"
START = "[Service]\nExecStart=java -jar a.jar --config=/etc/aether/aether.toml\n"


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return str(path)


@pytest.mark.parametrize(
    ("unit", "toml", "expected"),
    [
        (OURS + START, OURS + "[cluster]\n", []),
        (OURS + START, OF_0_1_0 + "[cluster]\n", []),
        (OURS + START, "", []),
        (START, "[cluster]\n", ["unit", "toml"]),
        (OURS + START, "[cluster]\n", ["toml"]),
        (START, OURS, ["unit"]),
        (None, "[cluster]\n", ["toml"]),
        (None, None, []),
        (OURS + "[Service]\nExecStart=java -jar a.jar\n", "[cluster]\n", ["toml"]),
    ],
)
def test_files_without_the_first_line_of_a_release_are_foreign(tmp_path, unit, toml, expected):
    for name, text in {"unit": unit, "toml": toml}.items():
        if text is not None:
            write(tmp_path / name, text)
    found = foreign(str(tmp_path / "unit"), "", str(tmp_path / "toml"))
    assert found == [str(tmp_path / name) for name in expected]


def test_the_unit_of_a_package_is_foreign(tmp_path):
    packaged = write(tmp_path / "usr/aether.service", START)
    assert foreign(str(tmp_path / "unit"), packaged, str(tmp_path / "toml")) == [packaged]


def test_drop_ins_are_found_wherever_systemd_reads_them(tmp_path):
    etc, run = tmp_path / "etc", tmp_path / "run"
    more = write(tmp_path / "more.env", "# A=1\nFROM_FILE=1\n")
    write(etc / "aether-blue.service.d/override.conf", "[Service]\nExecStart=\nExecStart=java\n")
    write(run / "aether-blue.service.d/override.conf", "[Service]\nUser=hidden\n")
    write(run / "aether-.service.d/a.conf", "[Service]\n#ExecStart=\n User = root\n")
    write(etc / "service.d/b.conf", '[Service]\nEnvironment="A=x B=y" \\\n  PASSWORD=secret\n')
    write(etc / "aether-blue.service.d/c.conf", "[Service]\nEnvironmentFile=-%s\n" % more)
    write(etc / "aether-blue.service.d/replaced.conf", "[Unit]\nAssertPathExists=!/\n")
    write(etc / "aether-blue.service.d/override.conf.old", "[Service]\nUser=old\n")
    write(etc / "aether.service.d/other.conf", "[Service]\nUser=other\n")
    found = drop_ins("aether-blue", [str(etc), str(run)])
    assert [(d["sets"], d["environment"], d["user"]) for d in found] == [
        (["User"], [], "root"),
        (["Environment"], ["A", "PASSWORD"], ""),
        (["EnvironmentFile"], ["FROM_FILE"], ""),
        (["ExecStart"], [], ""),
    ]
    assert "secret" not in str(found)


def test_the_process_counts_and_not_the_link_to_the_release(tmp_path):
    former = write(tmp_path / "releases/former/aether-node.jar", "former")
    write(tmp_path / "releases/next/aether-node.jar", "next")
    link = tmp_path / "current"
    link.symlink_to("releases/former")
    toml, started = write(tmp_path / "aether.toml", OURS), write(tmp_path / ".running", "")
    os.utime(started, (1, 1))
    program = "import sys; jar = open(sys.argv[2]); print(flush=True); sys.stdin.read()"
    words = [sys.executable, "-c", program, "-jar", "%s/aether-node.jar" % link, "-Dpassword=4711"]
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        link.unlink()
        link.symlink_to("releases/next")
        given = {"service": "none-such", "config_dir": str(tmp_path), "data_dir": str(tmp_path)}
        given.update(install_dir=str(tmp_path), user="aether", group="aether")
        found = running.what_runs(given, {"MainPID": str(process.pid), "FragmentPath": ""})
    assert found["running_jar"] == former
    assert found["command"] == [*words[:-1], "-Dpassword=***"]
    assert found["changed_since_start"] == [toml]
    stopped = running.what_runs(given, {"MainPID": "0", "FragmentPath": ""})
    assert (stopped["command"], stopped["running_jar"]) == ([], "")
