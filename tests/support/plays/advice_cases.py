# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The cases for the findings of ``status``, by which test_advice.py walks cluster/remedies.py.

A case is a generator. Before its ``yield`` it causes the finding. Afterwards it does what the
sentence leaves to people, if anything.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.remedies import play_for


@dataclass(frozen=True)
class Case:
    code: str
    steps: Callable[..., Iterator[None]]
    on: type  # the kind of cluster; it has a GENERATION
    standby: bool = False
    options: dict = field(default_factory=dict)  # for that cluster

    @property
    def name(self) -> str:
        return f"{self.code}-{self.on.__name__}-{self.steps.__name__}{'-standby' * self.standby}"

    @property
    def play(self) -> str:
        return play_for(self.code, self.on.GENERATION, self.standby)


class Cases(list):
    def __init__(self, usual: type):
        super().__init__()
        self.usual = usual

    def __call__(self, code: str, on: type | None = None, standby: bool = False, **options):
        """Decorate a generator as a case."""

        def add(steps):
            self.append(Case(code, steps, on or self.usual, standby, options))
            return steps

        return add
