# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What stays behind when the inventory gives an installed node another folder, user or port."""

from __future__ import annotations

import os
import pwd
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from ...basics.files import read_json
from ..config.sections import settings_in
from ..system.machine import read_text
from ..system.shared_file import with_lines
from ..system.unit import UNIT, is_own, named_in
from .ownership import entries, files_of_node, inside, owner_of
from .running import ENVIRONMENT_FILES, SECRET_OPTIONS

CONTENTS = {
    "data_dir": "the JARs of slices and the node's files",
    "config_dir": "the previous configuration and its secrets",
    "install_dir": "the installed Aether versions",
    "keeper_dir": "the saved states",
}
PORTS = {
    "aether_cluster_port": r" --port=(\d+)",
    "aether_management_port": r" --management-port=(\d+)",
}
REWRITTEN = ("aether.toml", SECRET_OPTIONS)  # a step gives them to the new user
MOVED = "aether_%s changes, and %s stay in %s. Copy what is still needed to %s."


def left_behind(given: Mapping[str, Any]) -> Iterator[list[str]]:
    """Yield changed variables with a sentence. ``given``: the options of _aether_host_info."""
    unit = UNIT % given["service"]
    if not is_own(unit):
        return
    keeper = read_json("/etc/%s/keeper.json" % given["keeper_service_name"])
    old = {**named_in(read_text(unit)), "keeper_dir": keeper.get("folder", "")}
    new = {**given, "keeper_dir": given["state_dir"]}
    for name, contents in CONTENTS.items():
        if old.get(name) and os.path.realpath(old[name]) != os.path.realpath(new[name]):
            yield [f"aether_{name}", MOVED % (name, contents, old[name], new[name])]
    for path in inside(old.get("config_dir", new["config_dir"]), *ENVIRONMENT_FILES):
        successor = os.path.join(new["config_dir"], os.path.basename(path))
        if _lines_of_others(path) - _lines_of_others(successor):
            yield ["aether_config_dir", f"the node loses the lines that others wrote into {path}."]
    if old.get("user", new["user"]) != new["user"]:
        yield from (["aether_user", sentence] for sentence in _of_user({**new, **old}))


def configured_ports(service: str) -> dict[str, int]:
    """Variable -> the port that the node's files have now."""
    unit = read_text(UNIT % service)
    found = {name: re.search(pattern, unit) for name, pattern in PORTS.items()}
    ports = {name: int(match[1]) for name, match in found.items() if match}
    toml = read_text(named_in(unit).get("config_dir", "") + "/aether.toml")
    port = settings_in(toml).get("app-http.port")
    return {**ports, "aether_app_http_port": port} if isinstance(port, int) else ports


def _lines_of_others(path: str) -> set[str]:
    return set(filter(None, with_lines(read_text(path), "").splitlines()))


def _of_user(old: Mapping[str, str]) -> Iterator[str]:
    paths = {*entries(old["data_dir"]), *entries(old["config_dir"])}
    paths -= {*files_of_node(old["data_dir"]), *inside(old["config_dir"], *REWRITTEN)}
    with suppress(KeyError):
        number = pwd.getpwnam(old["user"]).pw_uid
        owned = [path for path in sorted(paths) if owner_of(path) == number]
        text = "aether_user changes. %s stays, and keeps %s. Give the new user what the node needs."
        yield text % (old["user"], ", ".join([*owned, "its files in other folders"]))
