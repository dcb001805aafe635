# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prints findings: each cause once, with the members or slices that it affects."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace

from .errors import with_code
from .findings import Finding
from .option_names import has_value, named


def by_cause(findings: Iterable[Finding]) -> list[Finding]:
    """Findings that differ only in their subjects become one."""
    causes: dict[Finding, Finding] = {}
    for finding in findings:
        cause = replace(finding, subjects=(), urls=(), node=None, values={})
        known = causes.get(cause, finding)
        subjects = tuple(dict.fromkeys([*known.subjects, *finding.subjects]))
        urls = tuple(dict.fromkeys([*known.urls, *finding.urls]))
        causes[cause] = replace(known, subjects=subjects, urls=urls)
    return list(causes.values())


def with_views(reports: Iterable[tuple[str, str]], asked: Collection[str]) -> list[str]:
    """Each text once, with its members unless all agree. ``reports``: (text, member)."""
    members: dict[str, list[str]] = {}
    for text, member in reports:
        members.setdefault(text, []).append(member)
    return [
        text if set(asked) <= set(names) else f"{text} in the view of {', '.join(names)}"
        for text, names in members.items()
    ]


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
    """An option without a value cannot be copied, so the remedy says how to set it."""
    option = finding.option or ""
    return f"{finding.sentence} ({named(option)})" if has_value(option) else finding.sentence
