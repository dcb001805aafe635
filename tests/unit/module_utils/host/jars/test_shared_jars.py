# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nothing that one node of a host deletes reaches the JARs that the other reads."""

from __future__ import annotations

import grp
import os
import pwd
import shutil
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import written_files
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars import jar_folder
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.jar_folder import (
    JarFolder,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.uninstall import removal
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NO_STEP,
    NodeFiles,
)
from support.files.slice_jars import slice_jar
from support.hosts.jar_folders import CART, PLACE, store

USER = pwd.getpwuid(os.geteuid()).pw_name
GROUP = grp.getgrgid(os.getegid()).gr_name


class Pair:
    """The nodes ``aether`` and ``green`` on one host. The first has an old slice."""

    def __init__(self, machine):
        self.host = machine
        self.blue = machine.root / "lib/aether/repository"
        self.green = machine.root / "lib/green/repository"
        self.in_home = machine.root / "lib/aether/.m2/repository"
        for name in ("aether", "green"):
            machine.install(name)
            self.write_unit(name)
        shutil.rmtree(self.green)
        slice_jar(machine.root / "cart.jar", CART)
        self.jar = (machine.root / "cart.jar").read_bytes()
        store(self.folder(self.blue), CART, self.jar)
        os.utime((self.blue / PLACE).with_name(".copied"), (0, 0))
        self.in_home.parent.mkdir()
        self.in_home.symlink_to(self.blue)

    def unit(self, name, java_options=()):
        given = self.host.given(name, user=USER, user_group=GROUP, java_options=list(java_options))
        variables = {f"aether_{option}": given[option] for option in given if option != "group"}
        return NodeFiles(variables, NO_STEP).unit()

    def write_unit(self, name, java_options=()):
        self.host.write(f"units/{name}.service", self.unit(name, java_options))

    def folder(self, path):
        return JarFolder(str(path), "", str(self.host.root / "states"))

    def write_files(self, name):
        """Write the unit and the repository, as the step of a play does."""
        common = {"archive": None, "secret_content": None, "shared": False}
        common.update(owner=USER, group=GROUP)
        unit = {"path": jar_folder.UNIT % name, "directory": False, "content": self.unit(name)}
        folder = {"path": str(self.host.root / "lib" / name / "repository"), "directory": True}
        files = [{**common, **unit}, {**common, **folder}]
        module = SimpleNamespace(
            params={"service": name, "files": files, "state": None, "absent": []},
            check_mode=False,
            _diff=False,
        )
        module.params.update(install_dir="", release="")
        writer = written_files.WrittenFiles(module)
        writer.set_attributes = writer.keep = lambda unused: None
        writer.write_all()


@pytest.fixture
def pair(host, monkeypatch):
    made = Pair(host)
    in_home = {f"~{USER}/.m2/repository": str(made.in_home)}
    monkeypatch.setattr(os.path, "expanduser", lambda path: in_home.get(path, path))
    return made


def as_0_7_0_left_it(pair):
    pair.green.symlink_to(pair.in_home)


def with_a_first_node_of_0_3(pair):
    pair.in_home.unlink()
    pair.blue.rename(pair.in_home)
    pair.blue.symlink_to(".m2/repository")
    pair.green.symlink_to(pair.in_home)


def with_a_home_elsewhere(pair):
    in_home = pair.host.root / "home/.m2/repository"
    in_home.parent.mkdir(parents=True)
    pair.blue.rename(in_home)
    pair.blue.symlink_to(in_home)
    pair.green.symlink_to(in_home)


def with_the_first_repository_on_another_disk(pair):
    pair.blue.rename(pair.host.root / "disk")
    pair.blue.symlink_to(pair.host.root / "disk")
    pair.green.symlink_to(pair.in_home)


LAYOUTS = [
    as_0_7_0_left_it,
    with_a_first_node_of_0_3,
    with_a_home_elsewhere,
    with_the_first_repository_on_another_disk,
]
CHANGES = {
    "uninstall": lambda pair: removal.remove(pair.host.module, pair.host.node()),
    "purge": lambda pair: removal.purge(pair.host.module),
    "cleanup": lambda pair: pair.folder(pair.blue).clean_jars([]),
    "step": lambda pair: pair.write_files("aether"),
}


@pytest.mark.parametrize("change", CHANGES)
@pytest.mark.parametrize("layout", LAYOUTS)
def test_the_second_node_keeps_its_jars(pair, layout, change):
    layout(pair)
    CHANGES[change](pair)
    assert (pair.green / PLACE).read_bytes() == pair.jar


@pytest.mark.parametrize("layout", LAYOUTS)
def test_the_first_node_keeps_its_jars(pair, layout):
    layout(pair)
    pair.folder(pair.green).clean_jars([])
    assert (pair.blue / PLACE).read_bytes() == pair.jar


def test_a_second_node_that_reads_the_home_keeps_its_jars(pair):
    unit = pair.host.root / "units/green.service"
    unit.write_text(jar_folder.OPTION.sub("", unit.read_text()))
    CHANGES["uninstall"](pair)
    assert (pair.in_home / PLACE).read_bytes() == pair.jar


def test_a_new_second_node_gets_an_empty_folder(pair):
    (pair.host.root / "units/green.service").unlink()
    pair.write_files("green")
    assert not pair.green.is_symlink()
    assert os.listdir(pair.green) == []


def test_the_link_of_an_administrator_to_a_missing_disk_stays(pair):
    pair.green.symlink_to(pair.host.root / "disk")
    with pytest.raises(OSError, match="which does not exist"):
        store(pair.folder(pair.green), CART, b"jar")
    assert pair.green.is_symlink()


@pytest.mark.parametrize("change", ["uninstall", "cleanup"])
@pytest.mark.parametrize("way", ["link", "option", "option with the home"])
def test_a_folder_that_the_administrator_shares_loses_nothing(pair, way, change):
    folder = {"link": pair.green, "option": pair.blue, "option with the home": pair.in_home}[way]
    if way == "link":
        pair.green.symlink_to(pair.blue)
    else:
        pair.write_unit("green", [f"-Dmaven.repo.local={folder}"])
    CHANGES[change](pair)
    assert (folder / PLACE).read_bytes() == pair.jar
