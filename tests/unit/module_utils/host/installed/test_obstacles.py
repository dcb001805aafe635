# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host cannot write or use is found before the first member is changed."""

from __future__ import annotations

import os

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import (
    obstacles as module,
)

DEFAULTS = {name: spec["default"] for name, spec in module.OF_NODE.items()}
OPTIONS = dict(DEFAULTS, user="nobody", group="nogroup")


@pytest.fixture
def place(tmp_path, monkeypatch):
    """A folder in the place of a host's root."""
    monkeypatch.setattr(module, "UNITS", str(tmp_path / "units"))
    monkeypatch.setattr(module, "HIDDEN", (str(tmp_path / "home"),))
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    return tmp_path


def found(place, folder, java="java"):
    """The messages about folders below ``place``."""
    places = dict.fromkeys(("install_dir", "config_dir", "data_dir"), str(place / folder))
    told = module.obstacles_of(dict(OPTIONS, java=java, **places))
    inside = [o["message"] for o in told if "%s/" % place in o["message"]]
    return [message.replace(str(place), "") for message in inside]


def test_nothing_is_in_the_way_of_new_folders(place):
    assert found(place, "opt/aether") == []


def test_file_in_the_place_of_a_folder(place):
    (place / "opt").write_text("")
    (message,) = found(place, "opt/aether")
    assert message.startswith("/opt is no folder, and one is needed there.")


def test_read_only_file_system(place, monkeypatch):
    real = os.statvfs
    state = os.statvfs_result([*real(place)[:8], os.ST_RDONLY, 255])
    monkeypatch.setattr(os, "statvfs", lambda path: state if path.endswith("opt") else real(path))
    (place / "opt").mkdir()
    (message,) = found(place, "opt/aether")
    assert message.startswith("/opt is on a read-only file system.")


@pytest.mark.parametrize(
    "path", ["opt/aether.toml", "opt/secrets.env", "opt/current", "units/aether.service"]
)
def test_folder_in_the_place_of_a_file(place, path):
    (place / path).mkdir(parents=True)
    (message,) = found(place, "opt")
    assert message.startswith("/%s is a folder, and a file is needed there." % path)


def test_file_that_even_root_may_not_change(place, monkeypatch):
    """As after chattr +i."""
    (place / "opt").mkdir()
    (place / "opt" / "aether.env").touch()
    monkeypatch.setattr(os, "access", lambda path, mode: not str(path).endswith("aether.env"))
    (message,) = found(place, "opt")
    assert message.startswith("/opt/aether.env may not be changed.")


def test_folder_of_the_keeper_that_comes_after_the_last_step(place):
    (place / "states").touch()
    keeper = {"keeper": True, "keeper_service_name": "k", "state_dir": str(place / "states")}
    told = module.obstacles_of({**OPTIONS, **keeper})
    assert any("/states is no folder" in obstacle["message"] for obstacle in told)


def test_folder_that_the_user_cannot_enter(place):
    (place / "data").mkdir(mode=0o750)
    (message,) = found(place, "data/aether")
    assert message.startswith("The user nobody cannot enter /data, so the node cannot start.")


def test_java_that_the_service_cannot_see(place):
    java = place / "home" / "java"
    java.parent.mkdir(mode=0o755)
    java.write_text("")
    java.chmod(0o755)
    (message,) = found(place, "opt", java=str(java))
    assert message.startswith("/home/java is in a folder that the service of the node cannot see.")

    settings = place / "units" / "aether.service.d"
    settings.mkdir(parents=True)
    (settings / "own.conf").write_text("[Service]\nProtectHome=false\n")
    assert found(place, "opt", java=str(java)) == []


def test_play_without_root(place, monkeypatch):
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    codes = [o["code"] for o in module.obstacles_of(OPTIONS)]
    assert "not_root" in codes


@pytest.mark.parametrize(("enabled", "folders"), [(True, ["/etc/aether"]), (False, [])])
def test_folder_of_another_node(place, enabled, folders):
    units = place / "units"
    (units / "multi-user.target.wants").mkdir(parents=True)
    (units / "blue.service").write_text(
        "Description=Aether node n1\nEnvironmentFile=-/etc/aether/aether.env\n"
    )
    if enabled:
        (units / "multi-user.target.wants" / "blue.service").symlink_to(units / "blue.service")
    told = [o["message"] for o in module.obstacles_of(OPTIONS) if o["code"] == "shared_folder"]
    assert [message.split()[4].rstrip(",") for message in told] == folders
    # To stop that service on each host that the plan names would stop the cluster.
    assert all("set it to blue again" in text and "systemctl" not in text for text in told)


@pytest.mark.parametrize(
    ("option", "mode", "names", "refused"),
    [
        ("data_dir", 0o755, ["lost+found"], False),
        ("data_dir", 0o755, ["db"], True),
        ("data_dir", 0o755, ["storage"], True),
        ("data_dir", 0o777, ["uploads"], False),
        ("data_dir", 0o777, ["uploads", "storage"], True),
        ("config_dir", 0o755, ["nginx"], False),
        ("config_dir", 0o700, ["nginx"], True),
        ("state_dir", 0o755, ["postgresql"], True),
        ("state_dir", 0o755, ["uninstalled", "of-jobs"], False),
    ],
)
def test_a_folder_of_others_is_used_as_it_is_or_refused(
    place, monkeypatch, option, mode, names, refused
):
    monkeypatch.chdir(place)
    for name in names:
        os.makedirs("shared/" + name)
    os.chmod("shared", mode)
    keeper = {"keeper": True, "keeper_service_name": "k", "state_dir": "states"}
    told = module.obstacles_of({**OPTIONS, **keeper, option: "shared"})
    assert any("a subfolder, such as shared/" in one["message"] for one in told) is refused


def of_backup(place, folder):
    given = dict(OPTIONS, data_dir=str(place / "data"), backup_dir=str(place / "data" / folder))
    without = module.obstacles_of(dict(given, backup_dir=""))
    return [o["code"] for o in module.obstacles_of(given) if o not in without]


@pytest.mark.parametrize(
    ("keeper", "backup_dir", "java_install", "is_lacking", "is_refused"),
    [
        (True, "", True, True, False),
        (True, "", False, True, True),
        (False, "/backup", True, True, False),
        (False, "/backup", False, True, True),
        (False, "", False, False, False),
    ],
)
def test_missing_git_is_refused_only_if_the_node_needs_it_and_no_playbook_installs_it(
    place, monkeypatch, keeper, backup_dir, java_install, is_lacking, is_refused
):
    monkeypatch.setattr(module, "COMMANDS", str(place))
    given = dict(OPTIONS, keeper=keeper, backup_dir=backup_dir, java_install=java_install)
    given.update(keeper_service_name="k", state_dir=str(place / "states"))
    assert module.lacks_git(given) is is_lacking
    assert ("no_git" in [one["code"] for one in module.obstacles_of(given)]) is is_refused
    (place / "git").touch(0o755)
    assert not module.lacks_git(given)
    assert "no_git" not in [one["code"] for one in module.obstacles_of(given)]


def test_own_backup_needs_a_folder_that_the_node_can_write(place, monkeypatch):
    monkeypatch.setattr(module, "COMMANDS", str(place))
    (place / "git").touch(0o755)
    (place / "data" / "closed").mkdir(0o555, parents=True)
    (place / "data" / "link").symlink_to(place)
    (place / "data" / "file").touch()
    assert of_backup(place, "new/backup") == []
    for folder in ("closed", "closed/backup", "link", "file/backup"):
        assert of_backup(place, folder) == ["path"], folder
