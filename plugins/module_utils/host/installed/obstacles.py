# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What would stop a node's files from being written on this host, or its service from using them.

Runs on the host before the first member is changed. Takes a few milliseconds, and no library.
"""

from __future__ import annotations

import grp
import os
import pwd
import shutil
import stat
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from ...basics.options import options
from ..system.machine import COMMANDS, existing, read_text
from ..system.runtimes import JAVA_VERSION
from ..system.writable import why_no_file, why_no_folder
from .ownership import PROGRAMS, RELEASE, STORES, entries, files_of_others, inside, is_dedicated
from .running import ENVIRONMENT_FILES

# What may be in the folder of a keeper that has not run yet.
BEFORE_KEEPER = ("full-restart", "lost+found", "of-jobs", "uninstalled", "*-????????T??????Z*")
UNITS = "/etc/systemd/system"
# The unit has ProtectHome and PrivateTmp.
HIDDEN = ("/home", "/root", "/run/user", "/tmp", "/var/tmp")

# Options of modules that look at a node on its host (plugins/doc_fragments/installed_node.py).
FOLDERS = options(
    "path", install_dir="/opt/aether", config_dir="/etc/aether", data_dir="/var/lib/aether"
)
OF_NODE = {**FOLDERS, **options(java="java", user="aether", group="aether", service="aether")}
NEEDS = {
    **options(java_version=JAVA_VERSION, keeper=True, keeper_service_name="aether-keeper"),
    **options("path", state_dir="/var/lib/aether-state"),
    **options(backup_dir="", java_install=True),
}


class Obstacle(NamedTuple):
    code: str
    message: str


def obstacles_of(given: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Everything that is in the way, as plain data. ``given``: the options OF_NODE and NEEDS."""
    folders = [given[name] for name in FOLDERS]
    program = shutil.which(given["java"], path=COMMANDS)
    used = [*folders, program] if program else folders
    hidden = [path for path in used if not _is_seen(path, given["service"])]
    text = "%s is in a folder that the service of the node cannot see. Use a path such as /opt."
    found = [
        *not_root(),
        *_not_writable(given),
        *(Obstacle("path", text % path) for path in hidden),
        *_closed(set(used).difference(hidden), given["user"], given["group"]),
        *_shared(given),
        *_of_others(given),
        *_of_git(given),
        *_of_backup(given),
    ]
    return [obstacle._asdict() for obstacle in dict.fromkeys(found)]


def _is_seen(path: str, service: str) -> bool:
    """Whether the service sees the path. A drop-in of the administrator may change that."""
    settings = Path("%s/%s.service.d" % (UNITS, service)).glob("*.conf")
    text = "".join(read_text(str(path)) for path in settings)
    is_hidden = os.path.realpath(path).startswith(tuple(folder + "/" for folder in HIDDEN))
    return not is_hidden or "ProtectHome" in text or "PrivateTmp" in text


def not_root() -> Iterator[Obstacle]:
    if os.geteuid() != 0:
        yield Obstacle(
            "not_root",
            "The playbook needs root on this host, and runs as user %d."
            " Remove ansible_become: false"
            " and ansible_become_user from the inventory, and become_user from ansible.cfg."
            % os.geteuid(),
        )


def _not_writable(given: Mapping[str, Any]) -> Iterator[Obstacle]:
    """Of all that a change writes for the node, and afterwards for its keeper."""
    install, config, data = (given[name] for name in FOLDERS)
    folders, services = [install + "/releases", config, data], [given["service"]]
    files = ["%s/%s" % (install, name) for name in PROGRAMS]
    files += ["%s/%s" % (config, name) for name in ("aether.toml", *ENVIRONMENT_FILES)]
    if os.path.exists(data + "/repository"):  # a play repairs a link that leads nowhere
        folders.append(data + "/repository")
    if given.get("keeper"):
        services.append(given["keeper_service_name"])
        folders += ["/opt/" + services[1], "/etc/" + services[1], given["state_dir"]]
    units = ["%s/%s.service" % (UNITS, service) for service in services]
    for why in filter(None, [*map(why_no_folder, folders), *map(why_no_file, files + units)]):
        yield Obstacle("path", why)


def may(access: int, path: str, user: str, group: str) -> bool:
    """``access``: such as os.X_OK. The user may not exist yet. An ACL is taken to allow it."""
    number, groups, found = -1, set(), os.stat(path)
    with suppress(KeyError):
        groups.add(grp.getgrnam(group).gr_gid)
    with suppress(KeyError):
        account = pwd.getpwnam(user)
        number = account.pw_uid
        groups.update(os.getgrouplist(user, account.pw_gid))
    with suppress(OSError):
        if "system.posix_acl_access" in os.listxattr(path):
            return True
    bits = stat.S_IRWXO | (stat.S_IRWXG if found.st_gid in groups else 0)
    bits |= stat.S_IRWXU if found.st_uid == number else 0
    return number == 0 or bool(found.st_mode & bits & access * 0o111)


def _closed(paths: Iterable[str], user: str, group: str) -> Iterator[Obstacle]:
    """Folders above these paths that the user cannot enter."""
    above = {str(parent) for path in paths for parent in Path(os.path.realpath(path)).parents}
    text = "The user %s cannot enter %s, so the node cannot start. Run 'chmod o+x %s' there."
    for folder in sorted(filter(os.path.isdir, above)):
        if not may(os.X_OK, folder, user, group):
            yield Obstacle("path", text % (user, folder, folder))


def _of_others(given: Mapping[str, Any]) -> Iterator[Obstacle]:
    """Folders that could only be used by taking something away from others."""
    install, config, data = (given[name] for name in FOLDERS)
    account = given["user"], given["group"]
    others = files_of_others(config, given)
    if others and not may(os.X_OK, config, *account):
        yield _use_subfolder("config_dir", config, others[0])
    others = files_of_others(data, given)
    stores = set(others).intersection(inside(data, *STORES))
    # Stores alone were prepared for the node. Among other files, they are those of others.
    if others and (stores and stores != set(others) or not may(os.W_OK, data, *account)):
        yield _use_subfolder("data_dir", data, min(stores or others))
    elif others and given.get("keeper") and not may(os.X_OK, data, "", given["group"]):
        text = "The keeper could not save the JARs in %s. Let the group %s enter that folder."
        yield Obstacle("path", text % (data, given["group"]))
    link = Path(install, "current")
    is_release = link.resolve().match(RELEASE) or any(link.glob("*aether*"))
    if link.is_symlink() and not (is_release or is_dedicated(install, given["service"])):
        yield _use_subfolder("install_dir", install, str(link))
    states = given["state_dir"] if given.get("keeper") else ""
    if states and not is_dedicated(states, given["keeper_service_name"]):
        others = sorted(set(entries(states)) - set(inside(states, *BEFORE_KEEPER)))
        if others and not inside(states, "confirmed.json"):  # each keeper writes it
            yield _use_subfolder("keeper_dir", states, others[0])


def lacks_git(given: Mapping[str, Any]) -> bool:
    """Tell whether the node needs git, and the host has none.

    Aether's own backup needs it, and every node with a keeper runs with that backup.
    """
    has_backup = bool(given.get("keeper") or given.get("backup_dir"))
    return has_backup and not shutil.which("git", path=COMMANDS)


def _of_git(given: Mapping[str, Any]) -> Iterator[Obstacle]:
    """A missing git that the playbook may not install."""
    if lacks_git(given) and not given.get("java_install"):
        yield Obstacle(
            "no_git",
            "The node does not start without git, which Aether's own backup needs."
            " Install git, or set aether_java_install to true.",
        )


def _of_backup(given: Mapping[str, Any]) -> Iterator[Obstacle]:
    """What Aether's own backup lacks. The plan judges a path outside of the data folder."""
    folder, data = given.get("backup_dir"), given["data_dir"]
    if not folder or not Path(folder).is_relative_to(data):
        return
    real, real_data = Path(os.path.realpath(folder)), Path(os.path.realpath(data))
    present = existing(str(real))
    is_prepared = real_data in Path(present).parents  # a playbook makes the data folder writable
    if why := why_no_folder(folder):
        yield Obstacle("path", why)
    elif not real.is_relative_to(real_data):
        text = f"The path of [backup] leads to {real}, but the node can write only in {data}."
        yield Obstacle("path", f"{text} Mount your disk there instead of a link.")
    elif is_prepared and not may(os.W_OK, present, given["user"], given["group"]):
        text = f"The node cannot write its [backup] in {present}."
        yield Obstacle("path", f"{text} Make {given['user']} the owner of that folder.")


def _use_subfolder(name: str, folder: str, example: str) -> Obstacle:
    text = "%s has files of others, such as %s. Set aether_%s to a subfolder, such as %s."
    subfolder = os.path.join(folder, "aether-" + name.removesuffix("_dir"))
    return Obstacle("shared_folder", text % (folder, example, name, subfolder))


def _shared(given: Mapping[str, Any]) -> Iterator[Obstacle]:
    """The node of another cluster would lose its files to this one."""
    marks = {
        "WorkingDirectory=%s\n" % given["data_dir"]: given["data_dir"],
        "EnvironmentFile=-%s/aether.env\n" % given["config_dir"]: given["config_dir"],
    }
    for unit in Path(UNITS, "multi-user.target.wants").glob("*.service"):
        text = read_text(str(unit))
        if unit.stem == given["service"] or "Description=Aether node " not in text:
            continue
        for mark, folder in marks.items():
            if mark in text:
                yield Obstacle(
                    "shared_folder",
                    "The service %s uses %s, too. If that is another node, set aether_config_dir"
                    " and aether_data_dir to folders of its own for this one. If"
                    " aether_service_name has changed, set it to %s again: no playbook renames the"
                    " service of a member." % (unit.stem, folder, unit.stem),
                )
