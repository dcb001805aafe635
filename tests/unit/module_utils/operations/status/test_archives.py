# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` makes of the keepers' reports about their archives."""

from __future__ import annotations

from dataclasses import asdict

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.causes import in_words
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import Finding
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import archives
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.keepers import report_from
from support.plays.status_results import ARCHIVE, SAVED

EMPTY = {"entities": 0, "records": 0}


def reports(**differs_by_member):
    return {
        member: report_from({**SAVED, "archive": {**ARCHIVE, **differs}})
        for member, differs in differs_by_member.items()
    }


def test_every_field_is_read_and_a_newer_one_is_ignored():
    assert asdict(reports(n1={"newer": 1})["n1"].archive) == ARCHIVE


@pytest.mark.parametrize("name", ARCHIVE)
@pytest.mark.parametrize("value", [[1], {"a": 1}, float("nan"), float("inf"), 10**400], ids=type)
def test_a_malformed_archive_leaves_the_saved_state_valid(name, value):
    report = reports(n1={name: value})["n1"]
    assert report.archive is None and report.version.number == SAVED["number"]


@pytest.mark.parametrize("archive", [None, "", [], {}, 7, {**ARCHIVE, "entities": -1}])
def test_a_keeper_without_an_archive_gives_no_line_and_no_finding(archive):
    told = {"n1": report_from({**SAVED, "archive": archive}), "n2": report_from(SAVED)}
    assert archives.archive_lines(told) == archives.of_archives(told) == []


def test_a_long_text_is_cut_and_time_is_not_negative():
    archive = reports(n1={"trouble": "x" * 10**5, "behind_seconds": -3})["n1"].archive
    assert len(archive.trouble) < 5000 and archive.behind_seconds == 0


def test_there_is_no_line_without_data():
    assert archives.archive_lines(reports(n1=EMPTY, n2=EMPTY)) == []


def test_the_line_has_the_largest_archive_and_the_longest_delay():
    told = reports(
        n1={"records": 1}, n2={"entities": 5, "records": 0}, n3={**EMPTY, "behind_seconds": 9}
    )
    assert archives.archive_lines(told) == [
        "Archive: up to 1,167 entities and 1 record (2 MB) on each of n1, n2, at most 9 s behind."
    ]


@pytest.mark.parametrize(
    ("differs", "codes"),
    [
        ({"behind_seconds": 60}, []),
        ({"behind_seconds": 60.1}, ["archive_behind"]),
        ({**EMPTY, "behind_seconds": 900}, ["archive_behind"]),
        ({"behind_seconds": 900, "trouble": "Full."}, ["archive_trouble"]),
        ({"behind_seconds": 900, "needs_restart": True}, ["not_archived"]),
        ({"trouble": "Full.", "needs_restart": True}, ["archive_trouble", "not_archived"]),
    ],
)
def test_a_known_cause_takes_the_place_of_the_delay(differs, codes):
    assert [finding.code for finding in archives.of_archives(reports(n1=differs))] == codes


def test_the_same_trouble_is_quoted_once_and_as_it_is():
    full = {"trouble": "The disk is 100 % full: {names} %s."}
    assert in_words(archives.of_archives(reports(n1=full, n2={}, n3=full))) == (
        f"The archive on each host of n1, n3 has a problem: {full['trouble']}"
    )


@pytest.mark.parametrize("code", ["halted", "lost_hosts"])
def test_only_the_finding_of_a_cluster_that_is_down_quotes_the_refusal(code):
    findings = [Finding("tls", "Wrong."), Finding(code, "Down.")]
    assert archives.with_refusal(findings, reports(n1={}, n2={})) == findings
    other, down = archives.with_refusal(findings, reports(n1={"refusal": "No orders/2."}, n2={}))
    assert other == findings[0]
    assert down.sentence.endswith('The keeper of n1 says: "No orders/2."')


def test_old_keepers_are_not_said_to_bring_the_data_back():
    told = {**reports(n1={}), "n2": report_from(SAVED)}
    (halted,) = archives.with_refusal([Finding("halted", "Down.")], told)
    assert "The keepers of n2 report no archive" in halted.sentence
