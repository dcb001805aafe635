# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a new version of an application answers as well as the former one."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.answers import (  # noqa: E501
    Answered,
    Measured,
    failing_member,
    measure,
    worse,
)

GOOD = Measured(20, 0, 0.02, "")


def answers(pattern, member="n1", start=0.0):
    """One request each second. ``x``: it failed."""
    return [
        Answered(start + n, member, 0.01, "500 broken" if c == "x" else "")
        for n, c in enumerate(pattern)
    ]


def test_what_is_measured():
    assert measure(answers("..x.")) == Measured(4, 1, 0.01, "500 broken")
    assert measure([]) == Measured(0, 0, 0.0, "")


def test_one_failure_is_worse_than_none():
    text = worse(GOOD, Measured(40, 1, 0.02, "500 broken"))
    assert text == "1 of 40 requests failed (500 broken; before: 0 of 20)"


def test_as_many_failures_as_before_are_not_worse():
    assert worse(Measured(20, 2, 0.02, "x"), Measured(40, 5, 0.02, "x")) == ""


def test_an_application_that_never_answered_cannot_get_worse():
    assert worse(Measured(20, 20, 0.0, "x"), Measured(40, 40, 0.0, "x")) == ""


def test_much_slower_answers_are_worse():
    assert worse(GOOD, Measured(40, 0, 0.2, "")) == ""
    assert worse(GOOD, Measured(40, 0, 0.9, "")) == "an answer takes 900 ms (before: 20 ms)"


def test_a_member_that_fails_for_some_seconds():
    found = failing_member([*answers("...."), *answers(".xxx", "n2")], seconds=2)
    assert found.member == "n2"
    assert found.problem == "500 broken"


def test_a_good_answer_ends_the_failures():
    assert failing_member(answers("xxx.x"), seconds=2) is None
    assert failing_member(answers("....."), seconds=0) is None


def test_a_single_request_that_hangs_is_no_reason():
    assert failing_member([Answered(0.0, "n1", 5.0, "no answer")], seconds=2) is None
