# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describes a node's files in a form that can be compared, and that shows no secret.

The host describes what it has (running.py), and the controller what a restart would write
(plugin_utils/render/wanted_node.py).
"""

from __future__ import annotations

import grp
import hashlib
import os
import pwd
import re
import stat
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress

from ..system.systemd import read_environment, read_options
from ..system.unit import VARIABLE, WORD, UnitFiles, lines_of
from .sections import settings_in

# A plan chooses these, and not the inventory.
PEER_LIST = re.compile(r" --peers=\S*")
SEATS = "Environment=CORE_MAX"
OF_PROCESS = re.compile(
    r"--(peers|advertise-host)=.*|-Daether\.(state\.dir|storage\.defaultRoot)=.*/storage(/ids/.*)?"
    r"|--node-id=.*-(\d+|\$\{LAUNCH_NUMBER\})|-Daether\.cluster\.genesis_voters=.*"
)
OPTION_NAME = re.compile(r"-X(?:m[nsx]|ss)|[^=]*")
NAMED_AFTER_A_KEY = re.compile(r"(?<=api[-_]keys).*", re.I)
SHORT = 6  # digits of a digest that identifies no secret


def digest(text: str) -> str:
    return hashlib.sha256(text.encode("utf-8")).hexdigest()


def unit_digests(text: str) -> dict[str, str]:
    """Return a digest for each setting of a unit. Comments and the layout do not count."""
    values = defaultdict(list)
    for line in lines_of("", text):
        variable = VARIABLE.match(line.value) if line.key == "Environment" else None
        name = f"Environment={variable[1]}" if variable else line.key
        if name and name != SEATS:
            values[name].append(PEER_LIST.sub("", line.value))
    return {name: digest("\n".join(lines)) for name, lines in values.items()}


def setting_digests(path: str, text: str) -> dict[str, str]:
    """Return a short digest for each setting of a file. Those of a unit are its arguments."""
    values = defaultdict(list)
    for name, value in _settings(path, text):
        values[name].append(value)
    return {name: digest("\n".join(parts))[:SHORT] for name, parts in values.items()}


def _settings(path: str, text: str) -> Iterator[tuple[str, str]]:
    if path.endswith(".env"):
        yield from read_environment(text).items()
    elif path.endswith(".options"):
        yield from _options(read_options(text))
    elif path.endswith(".toml"):
        for name, value in settings_in(text).items():
            yield NAMED_AFTER_A_KEY.sub("", name), f"{name}={value!r}"
    elif path.endswith(".service"):
        for command in filter(None, UnitFiles({path: text}).values("ExecStart")):
            java, *words = (word.strip('"') for word in WORD.findall(command))
            yield "aether_java", java
            yield from _options(word for word in words if not OF_PROCESS.fullmatch(word))


def _options(words: Iterable[str]) -> Iterator[tuple[str, str]]:
    return ((option_name(word), word) for word in words)


def option_name(word: str) -> str:
    """Return an argument of Java without its value."""
    return str(OPTION_NAME.findall(word)[0])


def permissions(owner: str, group: str, mode: int) -> str:
    return f"{owner}:{group} {mode:04o}"


def permissions_of(path: str, user: str, group: str) -> str:
    """Read the permissions of a file. Empty if it is missing.

    An id may have several names. Then those of the node count: ``user`` and ``group``.
    """
    try:
        file = os.stat(path)
    except OSError:
        return ""
    owner_name = str(file.st_uid)
    group_name = str(file.st_gid)
    with suppress(KeyError):
        owner_name = pwd.getpwuid(file.st_uid).pw_name
        if pwd.getpwnam(user).pw_uid == file.st_uid:
            owner_name = user
    with suppress(KeyError):
        group_name = grp.getgrgid(file.st_gid).gr_name
        if grp.getgrnam(group).gr_gid == file.st_gid:
            group_name = group
    return permissions(owner_name, group_name, stat.S_IMODE(file.st_mode))
