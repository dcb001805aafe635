# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the collection has put on this host for a node, a keeper or an exporter, and what not.

Only reads. A unit of the collection says where the files of its service are, whichever release has
written it. Without a unit, the inventory says it. Others may have files in the same folders.
"""

from __future__ import annotations

import grp
import os
import pwd
import stat
from collections.abc import Callable, Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ...basics.errors import Data
from ...basics.files import read_json
from ..firewall.state import installed_files
from ..installed.belonging import has_fresh_ids, node_id_of, peers_of
from ..installed.key_files import KEY_FILES
from ..installed.ownership import (
    CERTIFICATES,
    FOLDERS,
    IN_STORAGE,
    LAUNCHER,
    PROGRAMS,
    RELEASE,
    entries,
    files_of_node,
    inside,
)
from ..installed.running import ENVIRONMENT_FILES
from ..jars.jar_folder import repositories
from ..notes.notes import IN_MEMORY, RUNTIME
from ..system.machine import read_text
from ..system.process import processes
from ..system.shared_file import with_lines
from ..system.unit import FENCE, UNIT, UnitFiles, foreign, is_own, named_in
from .exporter_sides import watched_sides

NEEDRESTART = "/etc/needrestart/conf.d/%s.conf"
OF_EXPORTER = ("exporter.json", "secrets.env", "written.json")
# Ours if they belong to its user.
EXPORTER_TLS = ("ca.pem", "client.pem", "client.key", "side_*.pem", "side_*.key")
# What the playbook adopt of collection 0.15.0 has kept of an April node that was installed by hand.
COPIES = "/var/backups/%s-before-adopt"
RECORD = COPIES + "/node.json"
OLDER = "older.json"  # among the copies: what it found under names that the collection uses
NO_LOGIN = "/usr/sbin/nologin"
FIRST_PERSON = 1000  # lower ids of users and groups are those of the system


@dataclass
class Part:
    """What belongs to one service, in the order in which it is removed.

    ``set_aside``: saved states, and what moves each away. ``files``: data and configuration.
    ``shared``: files that lose the collection's lines. ``programs``: what another cluster could use
    again. ``folders``: they go if nothing is left in them. ``stays``: what else stays, in words;
    ``named``: the paths in these. ``facts``: they tell to which cluster the service belongs.
    ``jars``: the node's repository, from which saved states get the JARs that they lack.
    ``filter_files``: those of the node's packet filter, whose table goes with them.
    """

    service: str
    has_unit: bool
    set_aside: dict[str, Callable[[], None]] = field(default_factory=dict)
    files: list[str] = field(default_factory=list)
    shared: list[str] = field(default_factory=list)
    user: str = ""
    group: str = ""
    programs: list[str] = field(default_factory=list)
    folders: list[str] = field(default_factory=list)
    stays: list[str] = field(default_factory=list)
    named: list[str] = field(default_factory=list)
    facts: Data = field(default_factory=dict)
    jars: str = ""
    filter_files: list[str] = field(default_factory=list)


class Installation:
    """``leaving``: all services that are removed together. What other units name stays."""

    def __init__(self, leaving: Collection[str]):
        units = {path.stem: str(path) for path in Path(UNIT).parent.glob("*.service")}
        self.leaving = leaving
        self.others = {name: read_text(path) for name, path in units.items() if name not in leaving}
        self.used = {
            os.path.realpath(folder): name
            for name in self.others
            if is_own(units[name])
            for folder in _folders_of(self.others[name])
        }
        self.repositories = [path for name, path in repositories().items() if name not in leaving]
        self.mounts = [line.split()[1] for line in read_text("/proc/self/mounts").splitlines()]

    def node(self, service: str, given: Mapping[str, Any], loaded_unit: str = "") -> Part:
        """``given``: the keys of IN_UNIT. ``loaded_unit``: where systemd has found the service."""
        part, named = self._begin(service, given)
        data, config, install = (named[name] for name in FOLDERS)
        unit, toml = read_text(UNIT % service), config + "/aether.toml"
        not_ours = foreign(UNIT % service, loaded_unit, toml)
        part.facts = {"node_id": node_id_of(unit), "peers": peers_of(unit), "foreign": not_ours}
        part.facts["lacks_adapter"] = has_fresh_ids(unit)
        releases = inside(install, "releases/" + RELEASE)
        part.filter_files = installed_files(service)
        if not_ours or not (part.has_unit or releases or not os.path.lexists(data)):
            return Part(service, has_unit=False, facts=part.facts, filter_files=part.filter_files)
        own = _own_data(data, service)
        if os.path.exists(COPIES % service):  # the user is older than the collection's files
            part.stays += [COPIES % service, "the user " + named["user"]]
            part.files += filter(os.path.exists, [RECORD % service])
        elif any(_belongs_to(path, named["user"]) for path in entries(data) if path not in own):
            part.stays.append("the user " + named["user"])  # the next new user would get its files
        else:
            self._add_user(part, named["user"], named["group"], home=data)
        if not (part.has_unit or releases):
            return part
        part.files += self.take(part, data, own)
        shared = self.take(part, config, inside(config, *ENVIRONMENT_FILES))
        part.shared = [path for path in shared if with_lines(read_text(path), "").strip()]
        part.files += [path for path in shared if path not in part.shared]
        written = [*filter(is_own, inside(config, "aether.toml")), *_certificates(config, unit)]
        written += inside(config, *KEY_FILES.values())
        part.files += self.take(part, config, written)
        part.programs = self.take(part, install, [*inside(install, *PROGRAMS, LAUNCHER), *releases])
        part.folders += [install + "/releases"] if install in part.folders else []
        for path in filter(is_own, [NEEDRESTART % service]):
            part.files.append(path)
            if entries(os.path.dirname(path)) == [path]:  # needrestart is not installed
                part.folders += map(str, list(Path(path).parents)[:2])
        going = {*part.files, *part.programs, UNIT % service}
        for path in _before_adopt(service):
            if not any(map(Path(path).is_relative_to, going)):
                part.stays.append(path)
        return part

    def keeper(self, service: str) -> Part:
        own = {"install_dir": "/opt/" + service, "config_dir": "/etc/" + service}
        part, named = self._begin(service, own)
        program, config = named["install_dir"], named["config_dir"]
        settings = read_json(config + "/keeper.json")
        part.facts = {name: settings[name] for name in ("cluster", "folder") if name in settings}
        part.jars = settings.get("jars", "")
        if part.has_unit or not os.path.exists(UNIT % service):
            names = (
                "aether_keeper.py",
                "place_jars.py",
                "keeper",
                "aether",
                "tomli",
                "__pycache__",
            )
            part.files += self.take(part, program, inside(program, *names))
            part.files += self.take(part, config, inside(config, "secrets.env", "keeper.json"))
        return part

    def exporter(self, service: str, given: Mapping[str, Any], prometheus: Iterable[str]) -> Part:
        """``prometheus``: the files of Prometheus that the collection may have written."""
        part, named = self._begin(service, given)
        program, config = named["install_dir"], named["config_dir"]
        settings = read_json(config + "/exporter.json")
        part.facts = {"endpoints": settings.get("options", {}).get("endpoints", [])}
        if settings.get("other_sides"):
            part.facts["sides"] = watched_sides(settings)
        if os.path.exists(UNIT % service) and not part.has_unit:
            return part
        self._add_user(part, named["user"], named["group"], home=program)
        if part.has_unit or settings:
            written = list(filter(is_own, prometheus))
            is_needed = any("/aether_exporter.py " in unit for unit in self.others.values())
            (part.stays if is_needed else part.files).extend(written)
            names = ("aether_exporter.py", "exporter", "aether", "__pycache__")
            part.files += self.take(part, program, inside(program, *names))
            tls = [p for p in inside(config, *EXPORTER_TLS) if _belongs_to(p, named["user"])]
            part.files += self.take(part, config, [*inside(config, *OF_EXPORTER), *tls])
        return part

    def _begin(self, service: str, given: Mapping[str, Any]) -> tuple[Part, Data]:
        unit = UNIT % service
        part = Part(service, has_unit=is_own(unit))
        if part.has_unit or not os.path.exists(unit):
            own = [*(path % service for path in IN_MEMORY), "%s.d/%s" % (unit, FENCE)]
            if "RuntimeDirectoryPreserve=yes" in read_text(unit):
                own.append(RUNTIME % service)
            part.files += filter(os.path.exists, own)
            part.folders.append(unit + ".d")
        named = {name: os.path.normpath(value) for name, value in given.items()}
        return part, {**named, **(named_in(read_text(unit)) if part.has_unit else {})}

    def take(self, part: Part, folder: str, paths: Iterable[str]) -> list[str]:
        """Those of the folder's ``paths`` that no other service uses, and that hold no disk."""
        user = self.used.get(os.path.realpath(folder))
        if user:
            part.stays.append("%s, which the service %s uses" % (folder, user))
            return []
        part.folders.append(folder)
        read_by_others = {step for path in self.repositories for step in _link_chain(path)}
        apart = [Path(path) for path in (*self.used, *self.mounts)]
        return [
            path
            for path in sorted(paths)
            if not any(step.is_relative_to(_place_of(path)) for step in read_by_others)
            if os.path.islink(path)
            or not any(other.is_relative_to(os.path.realpath(path)) for other in apart)
        ]

    def _add_user(self, part: Part, user: str, group: str, home: str) -> None:
        """If they are as the collection makes them, and nothing else needs them."""
        with suppress(KeyError):
            account = pwd.getpwnam(user)
            is_made = (os.path.normpath(account.pw_dir), account.pw_shell) == (home, NO_LOGIN)
            is_needed = self._is_named(user) or self._has_process(account.pw_uid)
            if is_needed or not (is_made and 0 < account.pw_uid < FIRST_PERSON):
                part.stays.append("the user " + user)
                return
            part.user = user
        with suppress(KeyError):
            found = grp.getgrnam(group)
            users = {one.pw_name for one in pwd.getpwall() if one.pw_gid == found.gr_gid}
            is_needed = bool({*users, *found.gr_mem} - {user}) or self._is_named(group)
            if group in (user, "aether") and found.gr_gid < FIRST_PERSON and not is_needed:
                part.group = group

    def _is_named(self, name: str) -> bool:
        named = UnitFiles(self.others).values("User", "Group", "SupplementaryGroups")
        return name in " ".join(named).split()

    def _has_process(self, user: int) -> bool:
        """Outside of the services that leave."""
        own = {service + ".service" for service in self.leaving}
        return any(p.field("Uid") == str(user) and own.isdisjoint(p.units) for p in processes())


def _folders_of(unit: str) -> list[str]:
    named = named_in(unit)
    states = read_json(named.get("config_dir", "") + "/keeper.json").get("folder")
    return [folder for folder in (*map(named.get, FOLDERS), states) if folder]


def _place_of(path: str) -> Path:
    """The real path of a folder, or of a link itself."""
    return Path(os.path.realpath(os.path.dirname(path)), os.path.basename(path))


def _link_chain(path: str) -> list[Path]:
    """The path, and each path to which it leads."""
    chain = [_place_of(path)]
    while chain[-1].is_symlink() and chain[-1] not in chain[:-1]:
        chain.append(_place_of(os.path.normpath(chain[-1].parent / chain[-1].readlink())))
    return chain


def _certificates(folder: str, unit: str) -> list[str]:
    """Role aether_tls wrote them together, with a key that only the node's user can read."""
    key = folder + "/node.key"
    is_written = _belongs_to(key, named_in(unit).get("user", "")) and (
        stat.S_IMODE(os.lstat(key).st_mode) == stat.S_IRUSR
    )
    return inside(folder, *CERTIFICATES) if is_written else []


def _own_data(folder: str, service: str) -> set[str]:
    """The node's files in its data folder, without what may be older than ``adopt``."""
    own = set(files_of_node(folder))
    copies = COPIES % service
    storage = os.path.join(folder, "storage")
    if storage in own and os.path.exists(copies):
        in_storage = inside(folder, *IN_STORAGE)
        if in_storage != entries(storage):
            own.remove(storage)
            own.update(in_storage)
    older = read_json(f"{copies}/{OLDER}").get("paths", ())
    return own.difference(older, _before_adopt(service))


def _before_adopt(service: str) -> list[str]:
    """What is still there of a node that was installed by hand. It may have secrets."""
    copies, record = Path(COPIES % service), read_json(RECORD % service)
    paths = ["/%s" % copy.relative_to(copies) for copy in copies.rglob("*") if copy.is_file()]
    paths += [record.get("jar", ""), record.get("repository", "")]
    return sorted(filter(os.path.exists, paths))


def _belongs_to(path: str, user: str) -> bool:
    """Never to root: everything else on the host does, too."""
    try:
        return 0 < os.lstat(path).st_uid == pwd.getpwnam(user).pw_uid
    except (KeyError, OSError):
        return False
