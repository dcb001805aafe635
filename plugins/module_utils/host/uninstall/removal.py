# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Removes a service with what installation.py has found, for uninstall and for aether_purge.

The unit goes last. So after an interruption, the next run finds the rest.
"""

from __future__ import annotations

import grp
import os
import shutil
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from ...basics.errors import AetherError, with_code
from ..firewall.state import remove_filter
from ..installed.ownership import entries
from ..system.machine import read_text
from ..system.shared_file import with_lines
from ..system.unit import UNIT, is_own
from .installation import Installation, Part

PRIVATE = "/var/lib/private/"  # systemd keeps the keeper's folder there, and links to it


def paths_of(part: Part) -> tuple[list[str], list[str]]:
    """(what goes, what stays in the same folders). A folder stands for all that is in it."""
    going = {*part.files, *part.programs, *([UNIT % part.service] if part.has_unit else [])}
    going.update(part.filter_files)
    staying = set()
    for folder in _innermost_first(part.folders):
        left = set(entries(folder)) - going
        staying |= left - {*part.set_aside, *part.folders, *part.named}
        if not left and _may_go(folder):
            going.add(folder)
    outermost = [path for path in going if going.isdisjoint(map(str, Path(path).parents))]
    return sorted(outermost), sorted(staying)


def stop(module: Any, service: str) -> None:
    run(module, "systemctl", "disable", "--now", "--quiet", service)


def remove(module: Any, part: Part) -> None:
    """Its service is stopped. Ends the module if something cannot be removed."""
    try:
        remove_filter(module, part.service)
        _remove_paths(part.files)
        for move in part.set_aside.values():
            move()
        for path in part.shared:
            Path(path).write_text(with_lines(read_text(path), ""), encoding="utf-8")
        _remove_folders(part.folders)
        _remove_user(module, part)
        _remove_paths(part.programs)
        _remove_folders(part.folders)
        _remove_paths([UNIT % part.service] if part.has_unit else [])
    except OSError as error:
        _fail(module, "%s cannot be removed: %s" % (error.filename, error.strerror))
    except AetherError as error:
        _fail(module, error.message.rstrip("."))
    if part.has_unit:
        run(module, "systemctl", "daemon-reload")
        module.run_command(["systemctl", "reset-failed", part.service])  # only if it has failed


def purge(module: Any) -> list[str]:
    """Remove the stopped node or keeper of _aether_service. Returns the paths.

    Its releases and its user stay for another cluster, and so do saved states.
    """
    service = module.params["service"]
    if not is_own(UNIT % service):
        return []
    found = Installation([service])
    if "/aether_keeper.py " in read_text(UNIT % service):
        part = found.keeper(service)
    else:
        part = replace(found.node(service, {}), user="", group="", programs=[])
    paths = paths_of(part)[0] + part.shared
    if not module.check_mode:
        remove(module, part)
    return paths


def run(module: Any, program: str, *words: str) -> None:
    code, out, err = module.run_command([module.get_bin_path(program, required=True), *words])
    if code != 0:
        _fail(module, "%s failed: %s" % (" ".join([program, *words]), (err or out).strip(" .\n")))


def _fail(module: Any, what: str) -> None:
    module.fail_json(msg=with_code(what + ". Fix that, and run the playbook again.", "not_removed"))


def _remove_paths(paths: Iterable[str]) -> None:
    """No link is followed."""
    for path in paths:
        if os.path.isdir(path) and not os.path.islink(path):
            shutil.rmtree(path)
        else:
            Path(path).unlink(missing_ok=True)


def _innermost_first(folders: Iterable[str]) -> list[str]:
    return sorted(filter(os.path.isdir, set(folders)), key=len, reverse=True)


def _may_go(folder: str) -> bool:
    """Not /opt, no disk, and no link of the administrator."""
    real = os.path.realpath(folder)
    is_linked = os.path.islink(folder) and not real.startswith(PRIVATE)
    return not (is_linked or os.path.ismount(real) or os.path.dirname(folder) == "/")


def _remove_folders(folders: Iterable[str]) -> None:
    for folder in _innermost_first(folders):
        if not entries(folder) and _may_go(folder):
            os.rmdir(os.path.realpath(folder))
            Path(folder).unlink(missing_ok=True)


def _remove_user(module: Any, part: Part) -> None:
    """A folder that stays goes to root: the next new user would get the same id, and own it."""
    for folder in filter(os.path.isdir, part.folders if part.user else ()):
        with suppress(KeyError):
            if Path(folder).owner() == part.user:
                os.chown(folder, 0, -1)
            if Path(folder).group() == part.group:
                os.chown(folder, -1, 0)
    if part.user:
        run(module, "userdel", part.user)
    if part.group in (group.gr_name for group in grp.getgrall()):  # userdel may have removed it
        run(module, "groupdel", part.group)
