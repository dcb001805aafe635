# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says one cause once, with the members or slices that it affects.

Only for what people read. Results for programs keep an entry for each member and slice.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from .errors import with_code
from .findings import Finding
from .names import is_artifact

SUBJECT = re.compile(r"(?:^|(?<= of ))\S+?(?=:? )")
URL = re.compile(r"https?://[^\s/]*[\w\]]")
ANY_URL = "\0"


class _Case(NamedTuple):
    """A sentence around its subject. In ``after``, ANY_URL stands for the member's ``url``."""

    before: str
    subject: str = ""
    after: str = ""
    url: str = ""


def by_cause(findings: Iterable[Finding], nodes: Collection[str] = ()) -> list[Finding]:
    """Findings that differ only in their member or slice become one.

    ``nodes``: the members, for findings without a ``node``.
    """
    causes: dict[tuple[object, ...], dict[_Case, Finding]] = {}
    for finding in findings:
        case = _case(finding.problem, [finding.node] if finding.node else nodes)
        cure = finding.option, finding.remedy, finding.commands
        cause = finding.code, finding.level, case.before, case.after, cure
        causes.setdefault(cause, {})[case] = finding
    found = []
    for cases in causes.values():
        first, *others = cases.values()
        found.append(replace(first, problem=_of_all(list(cases)), node=None) if others else first)
    return found


def once_each(sentences: Iterable[str], nodes: Collection[str] = ()) -> list[str]:
    """The same for sentences."""
    return [one.sentence for one in by_cause((Finding("", text) for text in sentences), nodes)]


def with_members(pattern: str, reports: Iterable[tuple[str, str]]) -> list[str]:
    """Each text once, with all members that report it. ``reports``: (text, member)."""
    members: dict[str, list[str]] = {}
    for text, member in reports:
        members.setdefault(text, []).append(member)
    return [pattern % (text, ", ".join(names)) for text, names in members.items()]


def in_words(findings: Iterable[Finding]) -> str:
    """One text, without the codes."""
    return " ".join(finding.sentence for finding in by_cause(findings))


def explain(findings: Iterable[Finding]) -> str:
    """One text, with the code of each cause and the option that overrides it."""
    return " ".join(with_code(_with_option(one), one.code) for one in by_cause(findings))


def as_lines(findings: Iterable[Finding]) -> list[str]:
    """A list item for each cause. Nothing else stands on the line of a command."""
    lines = []
    for finding in by_cause(findings):
        if finding.commands:
            lines.append(f"- {_with_option(finding)}")
            lines += [f"    {command}" for command in finding.commands]
            lines.append(f"  [{finding.code}]")
        else:
            lines.append(f"- {explain([finding])}")
    return lines


def _with_option(finding: Finding) -> str:
    option = finding.option or ""
    return finding.sentence if option in finding.sentence else f"{finding.sentence} ({option})"


def _case(sentence: str, nodes: Collection[str]) -> _Case:
    for word in SUBJECT.finditer(sentence):
        before, after = sentence[: word.start()], sentence[word.end() :]
        if word[0] in nodes:
            url = URL.search(after)
            return _Case(before, word[0], URL.sub(ANY_URL, after, 1), url[0] if url else "")
        if is_artifact(word[0]) and not before:
            return _Case(before, word[0], after)
    return _Case(sentence)


def _of_all(cases: Sequence[_Case]) -> str:
    subjects = [case.subject for case in cases]
    short = [name.split(":")[1] if is_artifact(name) else name for name in subjects]
    names = ", ".join(short if len(set(short)) == len(short) else subjects)
    before, after = cases[0].before, cases[0].after.replace(": %s " % ANY_URL, ": each ")
    after = after.replace(ANY_URL, ", ".join(dict.fromkeys(case.url for case in cases)))
    return before + names + (after if before or after.startswith(":") else ": each" + after)
