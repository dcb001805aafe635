# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A finding: a code for programs, with a sentence for people."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

# How serious findings about hosts are. Those about the load: capacity.py.
ERROR, WARNING, NOTE = "error", "warning", "note"


@dataclass(frozen=True)
class Finding:
    """Something that is wrong, and what to do. docs/site/error-codes.md explains each code.

    ``remedy``: what to do, where later code may know better. Else ``problem`` says it, too.
    ``option``: for a refusal, the variable or option that overrides it.
    ``node``: the member or host that it is about, None if it is about all. ``peer``: the other one.
    ``level``: how serious it is. ``blocks``: see symptoms.py.
    ``evidence``: the line of a journal that shows it, or another fact.
    ``commands``: those that end it. They are printed after the sentence, each on its own line.
    """

    code: str
    problem: str
    option: str | None = None
    node: str | None = None
    level: str = ERROR
    blocks: tuple[str, ...] = ()
    peer: str = ""
    evidence: str = ""
    commands: tuple[str, ...] = ()
    remedy: str = ""

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Finding:
        """Read what ``as_data`` has written."""
        fields = dict(data)
        return cls(problem=fields.pop("sentence"), **fields)

    @property
    def sentence(self) -> str:
        return " ".join(filter(None, (self.problem, self.remedy)))

    def as_data(self, *fields: str) -> dict[str, Any]:
        """These fields; by default those of a refusal."""
        return {name: getattr(self, name) for name in fields or ("code", "sentence", "option")}
