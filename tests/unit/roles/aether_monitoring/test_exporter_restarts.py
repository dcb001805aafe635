# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter counts the restarts that no playbook has made."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look import Look
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Processes, View
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import Report

ALONE = View("url", "n1", "n1", cluster_size=1, lifecycle={"n1": "ON_DUTY"})


def counted(exporter, processes, locked=(), unready=(), has_keepers=True):
    """``processes``: a letter for the id of n1 at each poll, or a blank while it is down.

    ``locked``, ``unready``: the numbers of such polls.
    """
    restarts = exporter.restarts.Restarts()
    for poll, process in enumerate(processes):
        view = replace(ALONE, ready=poll not in unready, processes=Processes(process))
        look = Look(("n1",), (view,) if process.strip() else ())
        report = Report(endpoints=("n1=url",) if has_keepers else (), is_locked=poll in locked)
        restarts.follow(look, exporter.roster.KeepersWord.of([report]))
    return restarts.counts["n1"]


@pytest.mark.parametrize("has_keepers", [True, False])
def test_each_crash_counts(exporter, has_keepers):
    assert counted(exporter, "a  bb   c  d", has_keepers=has_keepers) == 3


def test_crashes_between_polls_count(exporter):
    assert counted(exporter, "abc") == 2


def test_missed_polls_are_no_restart(exporter):
    assert counted(exporter, "aa  a a") == 0


def test_starts_of_a_playbook_do_not_count(exporter):
    """The last start is seen only after the playbook has ended. Then the node crashes."""
    assert counted(exporter, "a bc d ee  f", locked=range(1, 7)) == 1


@pytest.mark.parametrize(("has_keepers", "count"), [(False, 1), (True, 4)])
def test_starts_that_do_not_get_in_sync(exporter, has_keepers, count):
    assert counted(exporter, "a bcde", unready=(2, 3, 4), has_keepers=has_keepers) == count


def counted_by_keeper(exporter, runs, locked=()):
    """``runs``: a letter for the start of the service at each poll. The node never answers."""
    restarts = exporter.restarts.Restarts()
    for poll, run in enumerate(runs):
        report = Report(endpoints=("n1=url",), run=run.strip())
        keepers = exporter.roster.KeepersWord.of([replace(report, is_locked=poll in locked)])
        restarts.follow_services({"n1": report}, keepers)
    return restarts.counts["n1"]


def test_node_that_ends_before_it_answers_counts_by_its_service(exporter):
    assert counted_by_keeper(exporter, "aab bcd") == 3


def test_starts_of_a_service_by_a_playbook_do_not_count(exporter):
    assert counted_by_keeper(exporter, "aabc dde", locked=(1, 2, 3)) == 1
