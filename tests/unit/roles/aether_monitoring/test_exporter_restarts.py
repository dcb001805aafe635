# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter counts the restarts that no playbook has made."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import View
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import Report

DOWN = None
ALONE = View("url", "n1", "n1", cluster_size=1, lifecycle={"n1": "ON_DUTY"})


def counted(exporter, uptimes, interval=15, locked=(), unready=(), has_keepers=True):
    """``uptimes``: of n1 at each poll. ``locked``, ``unready``: the numbers of such polls."""
    restarts = exporter.restarts.Restarts()
    for poll, uptime in enumerate(uptimes):
        view = replace(ALONE, ready=poll not in unready, uptime=uptime)
        look = Look(("n1",), () if uptime is DOWN else (view,))
        report = Report(endpoints=("n1=url",) if has_keepers else (), is_locked=poll in locked)
        restarts.follow(look, exporter.roster.KeepersWord.of([report]), poll * interval)
    return restarts.counts["n1"]


@pytest.mark.parametrize("has_keepers", [True, False])
def test_each_crash_counts(exporter, has_keepers):
    uptimes = [900, DOWN, DOWN, 8, 23, DOWN, DOWN, DOWN, 12, DOWN, DOWN, 14]
    assert counted(exporter, uptimes, has_keepers=has_keepers) == 3


def test_crashes_between_polls_count_although_the_uptime_grows(exporter):
    assert counted(exporter, [5, 15, 25], interval=80) == 2


def test_missed_polls_are_no_restart(exporter):
    assert counted(exporter, [0, 14, DOWN, DOWN, 60, DOWN, 90]) == 0


def test_starts_of_a_playbook_do_not_count(exporter):
    """The last start is seen only after the playbook has ended. Then the node crashes."""
    uptimes = [900, DOWN, 5, 3, DOWN, 9, DOWN, 4, 19, DOWN, DOWN, 6]
    assert counted(exporter, uptimes, locked=range(1, 7)) == 1


@pytest.mark.parametrize(("has_keepers", "count"), [(False, 1), (True, 4)])
def test_starts_that_do_not_get_in_sync(exporter, has_keepers, count):
    uptimes = [900, DOWN, 9, 7, 5, 3]
    assert counted(exporter, uptimes, unready=(2, 3, 4), has_keepers=has_keepers) == count


def counted_by_keeper(exporter, runs, locked=(), generation="rc4"):
    """``runs``: a letter for the start of the service at each poll. The node never answers."""
    restarts = exporter.restarts.Restarts()
    for poll, run in enumerate(runs):
        report = Report(endpoints=("n1=url",), run=run.strip(), generation=generation)
        keepers = exporter.roster.KeepersWord.of([replace(report, is_locked=poll in locked)])
        restarts.follow_services({"n1": report}, keepers)
    return restarts.counts["n1"]


def test_node_that_ends_before_it_answers_counts_by_its_service(exporter):
    assert counted_by_keeper(exporter, "aab bcd") == 3
    assert counted_by_keeper(exporter, "aab bcd", generation="alpha") == 0


def test_starts_of_a_service_by_a_playbook_do_not_count(exporter):
    assert counted_by_keeper(exporter, "aabc dde", locked=(1, 2, 3)) == 1
