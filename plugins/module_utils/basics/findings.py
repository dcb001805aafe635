# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A finding: what is wrong, with whom, and what to do. causes.py prints findings."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from .names import is_artifact

# How serious findings about hosts are. Those about the load: capacity.py.
ERROR, WARNING, NOTE = "error", "warning", "note"


class Opening(NamedTuple):
    """The words before a problem, with the ``{names}`` and ``{urls}`` of its subjects."""

    of_one: str
    of_several: str = ""  # if they differ


EACH = Opening("{names}", "{names}: each")
LABEL = Opening("{names}:")


@dataclass(frozen=True)
class Finding:
    """Something that is wrong, and what to do. docs/site/error-codes.md explains each code.

    ``subjects``: the members, hosts or slices with the ``problem``. The ``opening`` names them.
    ``remedy``: what to do, where later code may know better. Else ``problem`` says it, too.
    ``commands``: those that end it. They are printed after the sentence, each on its own line.
    ``play``: the playbook that ends a finding of ``status``, with ``values`` for its options.
    ``option``: for a refusal, the variable or option that overrides it.
    ``node``: the member or host that it is about, None if it is about all. ``peer``: the other one.
    ``level``: how serious it is. ``blocks``: see symptoms.py.
    ``evidence``: the line of a journal that shows it, or another fact.
    """

    code: str
    problem: str
    option: str | None = None
    node: str | None = None
    level: str = ERROR
    blocks: tuple[str, ...] = ()
    peer: str = ""
    evidence: str = ""
    subjects: tuple[str, ...] = ()
    urls: tuple[str, ...] = ()
    opening: Opening = EACH
    remedy: str = ""
    commands: tuple[str, ...] = ()
    play: str = ""
    values: Mapping[str, object] = field(default_factory=dict, hash=False)

    @property
    def sentence(self) -> str:
        return " ".join(filter(None, (self._named_subjects(), self.problem, self.remedy)))

    def as_data(self, *fields: str) -> dict[str, Any]:
        """These fields; by default those of a refusal."""
        return {name: getattr(self, name) for name in fields or ("code", "sentence", "option")}

    def _named_subjects(self) -> str:
        """Several slices get their short names, if these tell them apart."""
        if not self.subjects:
            return ""
        names = list(self.subjects)
        words = self.opening.of_one
        if len(names) > 1:
            words = self.opening.of_several or words
            short = [name.split(":")[1] if is_artifact(name) else name for name in names]
            names = short if len(set(short)) == len(short) else names
        return words.format(names=", ".join(names), urls=", ".join(self.urls))


def about(subject: str, code: str, problem: str, opening: Opening = EACH, **fields: Any) -> Finding:
    """Make a finding that others may share. ``problem`` follows the opening, as in "is down."."""
    return Finding(code, problem, subjects=(subject,), opening=opening, **fields)
