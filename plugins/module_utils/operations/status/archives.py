# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says about the keepers' archives of entities, streams and topics."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ...basics.findings import Finding, Opening, about
from ...saving.archive_report import FAR_BEHIND, ArchiveReport
from ...saving.versions import Report

ARCHIVE = Opening("The archive on the host of {names}", "The archive on each host of {names}")
NEEDS_RESTART = (
    "gets no entities, streams or topics, because collection 0.16.0 has started the node. Restart"
    " the node."
)
BEHIND = (
    f"is more than {FAR_BEHIND:.0f} s behind its node. The keeper's journal (aether-keeper) may say"
    " why. Check the load and the disk of the host. If the archive does not catch up, restart that"
    " service."
)
# The findings about a cluster that is down, and does not form without help.
DOWN = ("halted", "lost_hosts")


def archives_in(reports: Mapping[str, Report]) -> dict[str, ArchiveReport]:
    """Return the archive of each member whose keeper reports one."""
    return {member: report.archive for member, report in reports.items() if report.archive}


def archive_lines(reports: Mapping[str, Report]) -> list[str]:
    """Say in one line what the archives have, and how far they are behind. Empty without data.

    The numbers are not added up, because several hosts have each partition.
    """
    archives = archives_in(reports)
    filled = {member: archive for member, archive in archives.items() if archive.has_data}
    if not filled:
        return []
    entities = max(archive.entities for archive in filled.values())
    records = max(archive.records for archive in filled.values())
    megabytes = math.ceil(max(archive.bytes for archive in filled.values()) / 2**20)
    seconds = math.ceil(max(archive.behind_seconds for archive in archives.values()))
    differ = len({(archive.entities, archive.records) for archive in filled.values()}) > 1
    contents = f"{_counted(entities, 'entity', 'entities')} and {_counted(records, 'record')}"
    return [
        f"Archive: {'up to ' if differ else ''}{contents} ({megabytes:,} MB) on each of"
        f" {', '.join(filled)}, at most {seconds:,} s behind."
    ]


def _counted(count: int, singular: str, plural: str = "") -> str:
    return f"1 {singular}" if count == 1 else f"{count:,} {plural or singular + 's'}"


def of_archives(reports: Mapping[str, Report]) -> list[Finding]:
    """Find the archives that lack data. A known cause takes the place of the delay."""
    findings = []
    for member, archive in archives_in(reports).items():
        if archive.trouble:
            problem = f"has a problem: {archive.trouble}"
            findings.append(about(member, "archive_trouble", problem, ARCHIVE))
        if archive.needs_restart:
            findings.append(about(member, "not_archived", NEEDS_RESTART, ARCHIVE))
        if archive.is_far_behind and not (archive.trouble or archive.needs_restart):
            findings.append(about(member, "archive_behind", BEHIND, ARCHIVE))
    return findings


def with_refusal(findings: Sequence[Finding], reports: Mapping[str, Report]) -> list[Finding]:
    """Add to the finding of a halted cluster why the keepers do not start it with its data."""
    reason = _why_no_start(reports)
    return [
        replace(finding, problem=f"{finding.problem} {reason}")
        if reason and finding.code in DOWN
        else finding
        for finding in findings
    ]


def _why_no_start(reports: Mapping[str, Report]) -> str:
    for member, archive in archives_in(reports).items():
        if archive.refusal:
            return (
                "This time the cluster does not form by itself, because data would be lost."
                f' The keeper of {member} says: "{archive.refusal}"'
            )
    if without := [member for member, report in reports.items() if not report.archive]:
        return (
            f"The keepers of {', '.join(without)} report no archive, like those of collection"
            " 0.16.0. With these, a cluster that has entities, streams or durable topics does not"
            " form by itself."
        )
    return ""
