# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a pytest run has passed, failed, retried and skipped, from its JUnit report."""

from __future__ import annotations

import textwrap
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree


@dataclass(frozen=True)
class Remark:
    """Why a test was retried or skipped. ``name``: of a retried test, or a skipped one's file."""

    reason: str
    name: str


@dataclass(frozen=True)
class Outcome:
    """A retried test also counts as passed or failed, by its second try."""

    passed: int = 0
    failed: int = 0
    retried: tuple[Remark, ...] = ()
    skipped: tuple[Remark, ...] = ()

    def __add__(self, other: Outcome) -> Outcome:
        return Outcome(
            self.passed + other.passed,
            self.failed + other.failed,
            self.retried + other.retried,
            self.skipped + other.skipped,
        )

    def __str__(self) -> str:
        return (
            f"{self.passed} passed, {self.failed} failed, "
            f"{len(self.retried)} retried, {len(self.skipped)} skipped"
        )

    def remarks(self) -> list[str]:
        """Names what was retried or skipped, grouped by reason."""
        lines = []
        for verb, remarks in (("Retried", self.retried), ("Skipped", self.skipped)):
            for reason, count in Counter(remark.reason for remark in remarks).items():
                names = sorted({remark.name for remark in remarks if remark.reason == reason})
                lines.append(f"{verb} {count}: {reason}")
                lines.append(textwrap.indent(textwrap.fill(", ".join(names), 96), "  "))
        return lines


def read_outcome(report: Path, exit_code: int) -> Outcome:
    """A run that has no tests, or that failed without a failed test, counts as one failure."""
    cases = ElementTree.parse(report).iter("testcase") if report.exists() else ()
    last_tries = {(case.get("classname"), case.get("name")): case for case in cases}
    outcome = sum(map(_outcome_of, last_tries.values()), Outcome())
    if not outcome.failed and (exit_code or not last_tries):
        return outcome + Outcome(failed=1)
    return outcome


def _outcome_of(case: ElementTree.Element) -> Outcome:
    file = case.attrib["classname"].removeprefix("tests.").replace(".", "/")
    skip = case.find("skipped")
    if skip is not None:
        return Outcome(skipped=(Remark(skip.attrib["message"], file),))
    retried = tuple(
        Remark(note.attrib["value"], f"{file}::{case.attrib['name']}")
        for note in case.findall("properties/property[@name='retried']")
    )
    if case.findall("failure") or case.findall("error"):
        return Outcome(failed=1, retried=retried)
    return Outcome(passed=1, retried=retried)
