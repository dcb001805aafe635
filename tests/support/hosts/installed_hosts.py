# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A folder in place of a host on which the collection has installed a node."""

from __future__ import annotations

from types import SimpleNamespace

from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.shared_file import (
    with_lines,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.unit import MARK
from ansible_collections.pragmatica.aether.plugins.module_utils.host.uninstall import (
    installation,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NodeFiles,
)

STATE, USER = "aether-20261220T181500Z-12", "aether-of-a-test"
RELEASE = "releases/9f86d081884c/aether-node.jar"


class Host:
    """``commands``: what it was asked to run."""

    def __init__(self, root):
        self.root, self.commands = root, []
        self.module = SimpleNamespace(
            params={"service": "aether"},
            check_mode=False,
            get_bin_path=lambda name, required: name,
            run_command=lambda words: self.commands.append(" ".join(words)) or (0, "", ""),
        )

    def write(self, path, text=""):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text, encoding="utf-8")

    def given(self, name="aether", **other):
        places = {"install_dir": "opt/", "config_dir": "etc/", "data_dir": "lib/"}
        folders = {option: str(self.root / (place + name)) for option, place in places.items()}
        return {**folders, "user": USER, "group": USER, **other}

    def install(self, name="aether", **other):
        given = self.given(name, **other)
        variables = {"aether_" + option: given[option] for option in given if option != "group"}
        self.write("units/%s.service" % name, NodeFiles(variables).unit())
        self.write(given["install_dir"] + "/" + RELEASE)
        self.write(given["install_dir"] + "/launcher/members")
        self.write(given["config_dir"] + "/aether.toml", MARK)
        self.write(given["config_dir"] + "/secrets.env", with_lines("", 'KEY="secret"\n'))
        self.write(given["data_dir"] + "/repository/a.jar")
        self.write(given["data_dir"] + "/used-ids")

    def node(self, **other):
        return installation.Installation(["aether"]).node("aether", self.given(**other))

    def files(self):
        found = (path for path in self.root.rglob("*") if path.is_file())
        return sorted(str(path.relative_to(self.root)) for path in found)
