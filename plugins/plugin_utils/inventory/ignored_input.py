# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds what Ansible would ignore silently: folders of variables, wrong names, and tags."""

from __future__ import annotations

import difflib
import os
import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path

import yaml

from .paths import ROOT
from .variables import options

COLLECTION = "pragmatica.aether."
# From which likeness on an unknown variable is a typing error: aether_heep, not aether_shop_heap.
ALIKE = 0.88


def unread_folders(
    places: Iterable[str], sources: Iterable[str], names: Iterable[str]
) -> Iterator[str]:
    """Folders with variables for ``names`` (groups and hosts) that the plays do not read.

    Ansible reads group_vars and host_vars beside the inventory. For a playbook of a collection,
    those beside the user's playbook and in the working folder do not count. ``places``: these two.
    ``sources``: the files and folders of the inventory.
    """
    read = {os.path.realpath(s if os.path.isdir(s) else os.path.dirname(s)) for s in sources}
    for place in dict.fromkeys(map(os.path.realpath, places)):
        for folder in (Path(place, "group_vars"), Path(place, "host_vars")):
            known = {name for path in folder.glob("*") for name in (path.name, path.stem)}
            if place not in read and known & set(names):
                yield str(folder)


def typing_errors(names: Iterable[str], known: Collection[str]) -> list[tuple[str, str]]:
    """(variable that nothing reads, the known one that was probably meant)."""
    errors = []
    for name in sorted({*names} - {*known}):
        usual = name.lower().replace("-", "_")
        if re.match("aether_[^_]", usual):
            errors += [(name, meant) for meant in difflib.get_close_matches(usual, known, 1, ALIKE)]
    return errors


def leaves_out_everything(own: Collection[str], run: Sequence[str], skip: Sequence[str]) -> bool:
    """Whether --tags and --skip-tags leave out the tasks of the plays, which have no tags.

    ``own``: the tags that the user's playbook gives all of them, and ``always`` of the check.
    """
    tags = set(own) - {"always"}
    like = tags | {"tagged" if tags else "untagged", "all"}
    return not like & set(run or ["all"]) or bool(like & set(skip))


def plays_of(playbooks: Sequence[str]) -> list[str]:
    """The plays of this collection that the command runs. An empty name stands for another play."""
    names = []
    for playbook in playbooks:
        if Path(playbook).resolve().parent == ROOT / "playbooks":
            playbook = COLLECTION + Path(playbook).stem
        try:
            plays = yaml.safe_load(Path(playbook).read_text(encoding="utf-8"))
            names += [
                p.get("ansible.builtin.import_playbook", p.get("import_playbook")) for p in plays
            ]
        except (OSError, ValueError, AttributeError, TypeError, yaml.YAMLError):
            names.append(playbook)
    own = (str(name).partition(COLLECTION)[2] for name in names)
    return [name.removesuffix(".yml") for name in own]


def only_this_collection(playbooks: Sequence[str]) -> bool:
    """Whether the command runs no play but those of this collection."""
    return all(plays_of(playbooks))


def own_variables(playbooks: Sequence[str]) -> set[str]:
    """Variables of this command that are for this collection.

    A larger playbook may have its own ``version`` and ``instances``.
    """
    only_own = only_this_collection(playbooks)
    return {name for name in options() if only_own or name.startswith("aether_")}
