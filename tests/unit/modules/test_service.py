# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""_aether_service, with a systemctl that only writes down what it is asked for."""

from __future__ import annotations

import base64
import json
import os

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.written_files import pack


def names(answer):
    return [os.path.basename(path) for path in answer["changed_files"]]


@pytest.mark.lengthy
def test_a_random_value_alone_is_no_reason_to_write(machine):
    def changes(content):
        files = [machine.file("env", content, random_variable="CERTIFICATE")]
        return bool(names(machine.run(files=files)[0]))

    assert changes("SECRET=a\n")
    assert changes("SECRET=a\nCERTIFICATE=1\n")
    assert not changes("SECRET=a\nCERTIFICATE=2\n")
    assert changes("SECRET=b\nCERTIFICATE=3\n")
    assert machine.read("env") == "SECRET=b\nCERTIFICATE=3\n"


def test_without_force_only_a_missing_file_is_written(machine):
    for content in ("first", "second"):
        machine.run(files=[machine.file("library", content, force=False)])
        assert machine.read("library") == "first"


def test_a_unit_of_others_is_not_overwritten(machine):
    (machine.folder / "unit").write_text("by hand\n", encoding="utf-8")
    ours = "# Managed by the collection pragmatica.aether.\n"
    files = [machine.file("toml", ours), machine.file("unit", ours)]
    answer, asked = machine.run(files=files, state="restarted", fails=True)
    assert answer["msg"].endswith("[not_ours]") and asked == []
    assert machine.read("unit") == "by hand\n" and not (machine.folder / "toml").exists()


@pytest.mark.lengthy
def test_only_what_differs_is_written(machine):
    unit, toml = machine.file("unit", "a unit\n"), machine.file("toml", "a file\n", mode="0640")
    answer, asked = machine.run(files=[unit, toml], release="old", state="restarted", enabled=True)
    assert names(answer) == ["unit", "toml", "current"] and machine.current() == "old"
    assert asked == ["enable --quiet --no-reload aether", "daemon-reload", "restart aether"]
    assert (machine.folder / "toml").stat().st_mode & 0o777 == 0o640

    machine.systemd(ActiveState="active", SubState="running", UnitFileState="enabled")
    written = (machine.folder / "unit").stat().st_ino
    toml["content"] = "another file\n"
    answer, asked = machine.run(files=[unit, toml], release="old", state="started", enabled=True)
    assert names(answer) == ["toml"] and answer["changed"] and asked == []
    assert (machine.folder / "unit").stat().st_ino == written
    assert machine.read("toml") == "another file\n"
    (difference,) = answer["diff"]
    assert (difference["before"], difference["after"]) == ("a file\n", "another file\n")

    answer, asked = machine.run(files=[unit, toml], release="old", state="started", enabled=True)
    assert not answer["changed"] and asked == []


def test_check_mode_says_what_differs_and_changes_nothing(machine):
    machine.run(files=[machine.file("unit", "old")], release="old")
    new = dict(files=[machine.file("unit", "new"), machine.file("more", "")], release="new")
    answer, asked = machine.run(check_mode=True, state="restarted", **new)
    assert names(answer) == ["unit", "more", "current"] and answer["changed"] and asked == []
    assert machine.read("unit") == "old" and machine.current() == "old" and "start" not in answer
    assert not (machine.folder / "more").exists()


def test_without_the_clusters_lock_nothing_changes(machine):
    path = machine.folder / "lock"
    lock = {"run": "here/1/1", "boot": "another", "path": str(path)}
    path.write_text(json.dumps({"run": "there/2/2", "owner": "bob@there", "doing": "", "since": "", "until": 1e12}), encoding="utf-8")
    answer, asked = machine.run(fails=True, files=[machine.file("a", "new")], state="restarted", lock=lock)
    assert "This run has lost the lock of the cluster: bob@there" in answer["msg"]
    assert not (machine.folder / "a").exists() and asked == []
    path.unlink()  # the host has rebooted
    answer, asked = machine.run(files=[machine.file("a", "new")], state="restarted", lock=lock)
    assert machine.read("a") == "new" and json.loads(path.read_text(encoding="utf-8"))["run"] == "here/1/1"


@pytest.mark.parametrize(("runs", "active", "fails"), [("n2", "active", True), ("n3", "active", False), ("n2", "inactive", False)])
def test_another_node_is_not_stopped(machine, runs, active, fails):
    machine.systemd(ActiveState=active, ExecStart="{ path=java ; argv[]=java -jar a.jar --node-id=%s --port=8090 ; }" % runs)
    answer, asked = machine.run(fails=fails, node_id="n3", files=[machine.file("a", "new")], state="stopped")
    assert (machine.folder / "a").exists() != fails
    assert asked == (["stop aether"] if (runs, active) == ("n3", "active") else [])
    assert not fails or "runs n2, not n3" in answer["msg"]


def test_former_files_and_the_former_release_come_back(machine):
    old, fence = machine.file("unit", "old", mode="0600"), machine.file("fence", "closed")
    machine.run(files=[old, fence], release="old")
    new = dict(files=[machine.file("unit", "new"), machine.file("more", "x")], release="new")
    answer, _asked = machine.run(absent=[fence["path"]], **new)
    assert names(answer) == ["unit", "more", "fence", "current"] and machine.current() == "new"
    machine.run(state="restarted")  # until it is in sync: nothing is written

    answer, asked = machine.run(former=True, state="restarted")
    assert names(answer) == ["unit", "more", "fence", "current"] and asked == ["restart aether"]
    assert machine.read("unit") == "old" and machine.read("fence") == "closed"
    assert (machine.folder / "unit").stat().st_mode & 0o777 == 0o600
    assert not (machine.folder / "more").exists() and machine.current() == "old"
    assert machine.run(former=True)[0]["changed_files"] == []


@pytest.mark.lengthy
def test_a_change_of_permissions_alone_replaces_no_content(machine):
    """What an earlier change replaced must not come back then."""
    machine.run(files=[machine.file("unit", "first")])
    machine.run(files=[machine.file("unit", "second")])
    answer, _asked = machine.run(files=[machine.file("unit", "second", mode="0600")])
    assert names(answer) == ["unit"] and answer["changed"]
    assert machine.run(former=True)[0]["changed_files"] == []
    answer, _asked = machine.run(files=[machine.file("unit", "second")])
    assert names(answer) == ["unit"] and machine.read("unit") == "second"


@pytest.mark.lengthy
def test_own_lines_of_a_shared_file_stay(machine):
    path = machine.folder / "env"

    def write(lines):
        encoded = base64.b64encode(lines.encode()).decode()
        shared = machine.file("env", None, secret_content=encoded, mode="0600", shared=True)
        return machine.run(files=[shared])[0]["changed"]

    assert not write("") and not path.exists()
    path.write_text("MINE=1\n", encoding="utf-8")
    assert write('A="1"\n') and not write('A="1"\n')
    assert path.read_text(encoding="utf-8").startswith("MINE=1\n# BEGIN") and 'A="1"' in path.read_text(encoding="utf-8")
    assert write("") and path.read_text(encoding="utf-8") == "MINE=1\n"
    path.write_text('# From aether_extra_env.\nA="1"\n', encoding="utf-8")
    assert write("") and not path.exists()


def test_a_folder_for_a_drop_in_is_made(machine):
    machine.run(files=[machine.file("aether.service.d/replaced.conf", "closed")])
    assert machine.read("aether.service.d/replaced.conf") == "closed"


def test_an_archive_is_unpacked(machine):
    program = machine.file("opt/keeper", None, archive=pack({"keeper.py": "pass", "aether/a.py": "é"}))
    assert names(machine.run(files=[program], report=False)[0]) == ["keeper.py", "a.py"]
    assert machine.read("opt/keeper/aether/a.py") == "é"
    assert machine.run(files=[program], report=False)[0]["changed_files"] == []
    assert program["archive"] not in machine.read("journal")  # it is long


def test_an_exclusive_archive_removes_only_outdated_programs(machine):
    outdated = ["aether/host/notes.py", "aether/host/__pycache__/notes.cpython-311.pyc"]
    of_others = ["own.py", "venv/lib/site.py", "aether/host/notes.txt"]
    machine.run(files=[machine.file("keeper/" + name, "old") for name in outdated + of_others])
    archive = pack({"keeper.py": "pass", "aether/host/notes/notes.py": "pass"})
    program = machine.file("keeper", None, archive=archive)
    machine.run(files=[program], report=False)
    machine.run(check_mode=True, files=[dict(program, exclusive=True)], report=False)
    assert all(machine.read("keeper/" + name) == "old" for name in outdated)
    assert machine.run(files=[dict(program, exclusive=True)], report=False)[0]["changed"]
    assert [name for name in outdated + of_others if (machine.folder / "keeper" / name).exists()] == of_others
    assert not machine.run(files=[dict(program, exclusive=True)], report=False)[0]["changed"]


def test_the_diff_of_an_archive_is_one_line(machine):
    program = machine.file("keeper", None, archive=pack({"keeper.py": "pass", "a.py": "pass"}))
    (diff,) = machine.run(files=[program], report=False)[0]["diff"]
    assert diff["prepared"] == f"New or changed files in {program['path']}: 2\n"
    assert machine.run(files=[program], report=False)[0]["diff"] == []


def test_directories_are_made_and_removed(machine):
    releases, old = machine.file("srv/releases", None, directory=True, mode="0750"), machine.install_dir / "releases" / "old"
    answer, asked = machine.run(files=[releases], absent=[str(old)], report=False)
    assert names(answer) == ["releases", "old"] and not old.exists() and asked == []
    assert (machine.folder / "srv" / "releases").stat().st_mode & 0o777 == 0o750
    assert not machine.run(files=[releases], absent=[str(old)], report=False)[0]["changed"]


def test_a_link_to_a_repository_that_is_gone_becomes_a_folder(machine):
    repository = machine.file("data/repository", None, directory=True)
    (machine.folder / "data").mkdir()
    (machine.folder / "data" / "repository").symlink_to(machine.folder / "gone")
    for changed in (["repository"], []):
        assert names(machine.run(files=[repository], report=False)[0]) == changed
    assert (machine.folder / "data" / "repository").is_dir()


@pytest.mark.lengthy
def test_files_of_a_stopped_service_go_after_the_stop(machine):
    """Nothing of them can come back."""
    machine.systemd(ActiveState="active", UnitFileState="enabled")
    data = machine.folder / "data"
    data.mkdir()
    unit = machine.file("unit", "a unit")
    machine.run(files=[unit])
    answer, asked = machine.run(state="stopped", enabled=False, absent=[str(data), unit["path"]])
    assert asked == ["disable --quiet --no-reload aether", "daemon-reload", "stop aether", "daemon-reload"]
    assert names(answer) == ["data", "unit"] and not data.exists()
    assert machine.run(former=True)[0]["changed_files"] == []


@pytest.mark.parametrize("folder_exists", [False, True])
def test_strict_umask(machine, folder_exists):
    """The keeper runs as a user of its own, and reads its files."""
    folder = machine.folder / "opt" / "keeper"
    before = os.umask(0o027)
    try:
        if folder_exists:
            folder.mkdir()
        machine.run(files=[machine.file("opt/keeper/keeper.py", "pass")])
    finally:
        os.umask(before)
    assert folder.stat().st_mode & 0o777 == 0o755
    assert (folder / "keeper.py").stat().st_mode & 0o777 == 0o644


def test_folder_of_secrets_stays_closed(machine):
    folder = machine.folder / "secrets"
    folder.mkdir(mode=0o750)
    machine.run(files=[machine.file("secrets/aether.toml", "", mode="0640")])
    assert folder.stat().st_mode & 0o777 == 0o750


def test_a_certificate_does_not_open_the_folder_of_secrets(machine):
    (machine.folder / "etc").mkdir(0o700)
    machine.run(files=[machine.file("etc/ca.pem", None, secret_content="cGVt", mode="0644")])
    assert (machine.folder / "etc").stat().st_mode & 0o777 == 0o700


def test_diff_has_no_password(machine):
    """Options of the JVM are in the unit."""
    unit = machine.file("unit", "ExecStart=java -Dstore.password=open-sesame -Xmx1g\n")
    answer, _asked = machine.run(files=[unit])
    assert "-Xmx1g" in answer["diff"][0]["after"]
    assert "open-sesame" not in json.dumps(answer["diff"])


def test_a_secret_is_in_no_answer_and_no_journal(machine):
    first, second = (base64.b64encode(text).decode() for text in (b"KEY=open-sesame\n", b"KEY=tremendous\n"))
    secret = machine.file("env", None, secret_content=first, mode="0600")
    answer, _asked = machine.run(files=[secret])
    assert machine.read("env") == "KEY=open-sesame\n" and names(answer) == ["env"]
    answer, _asked = machine.run(files=[dict(secret, secret_content=second)])
    assert answer["diff"] == [] and "Invoked with" in machine.read("journal")
    for seen in (str(answer), machine.read("journal")):
        assert not [word for word in ("sesame", "tremendous", first, second) if word in seen]


@pytest.mark.parametrize(
    "state, active, expected",
    [
        ("started", "inactive", ["start aether"]),
        ("started", "active", []),
        ("started", "activating", ["start aether"]),  # systemd waits before it starts it again
        ("stopped", "activating", ["stop aether"]),
        ("stopped", "failed", []),
        ("restarted", "active", ["restart aether"]),
    ],
)
def test_the_service_is_changed_only_when_it_has_to_be(machine, state, active, expected):
    machine.systemd(ActiveState=active, SubState="auto-restart" if active == "activating" else "")
    answer, asked = machine.run(state=state)
    assert asked == expected and answer["changed"] == bool(expected)
    assert ("start" in answer) == (state != "stopped")


def test_a_node_that_ends_at_once_is_told_as_such(machine):
    """So that it gets its former files back. systemctl fails then, as for a unit that does not exist."""
    (machine.folder / "ends_at_once").touch()
    machine.systemd(ActiveState="failed", SubState="failed", ExecMainCode="1", ExecMainStatus="1")
    answer, asked = machine.run(state="restarted")
    assert asked == ["restart aether"]
    assert not answer["start"]["running"] and answer["start"]["exit_code"] == 1


def test_systemd_reads_a_unit_that_has_changed_first(machine):
    machine.systemd(NeedDaemonReload="yes", UnitFileState="enabled")
    _answer, asked = machine.run(state="stopped", enabled=False)
    assert asked == ["disable --quiet --no-reload aether", "daemon-reload"]


def test_without_a_state_it_tells_how_the_last_start_went(machine):
    machine.systemd(ActiveState="failed", ExecMainCode="1", ExecMainStatus="143")
    answer, asked = machine.run()
    assert not answer["changed"] and asked == []
    assert (answer["start"]["running"], answer["start"]["exit_code"]) == (False, 143)


def test_no_file_is_written_if_one_of_them_cannot_be(machine):
    (machine.folder / "second").mkdir()
    files = [machine.file("first", "1"), machine.file("second", "2")]
    answer, asked = machine.run(fails=True, files=files, state="restarted")
    assert answer["msg"].endswith("No file was written. [path]") and asked == []
    assert not (machine.folder / "first").exists()


def test_a_running_service_restarts_only_for_changed_files(machine):
    machine.systemd(ActiveState="active")
    files = [machine.file("keeper.py", "new")]
    options = {"state": "started", "restart_on_change": True, "files": files, "report": False}
    assert machine.run(check_mode=True, **options)[1] == []
    assert machine.run(**options)[1] == ["restart aether"]
    assert machine.run(**options)[1] == []
