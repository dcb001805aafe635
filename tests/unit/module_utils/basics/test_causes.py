# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Findings are merged by their fields, whatever their words are."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics import causes
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import (
    Finding,
    Opening,
    about,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import Trouble

DISK = Opening("The disk of {names}")


def hanging(node):
    return Trouble("hanging", "hangs.", f"http://{node}").of(node)


def down(node):
    return Trouble("down", "(refused).", f"http://{node}", "no way to").of(node)


def failing(subject):
    return about(subject, "failed", "fails.")


@pytest.mark.parametrize(
    ("finding", "subjects", "merged"),
    [
        (failing, ["n1"], "n1 fails."),
        (failing, ["n1", "n2"], "n1, n2: each fails."),
        (failing, ["a.b:cart:1.0.0", "a.b:tax:1.0.0"], "cart, tax: each fails."),
        (failing, ["a.b:c:1.0.0", "a.b:c:2.0.0"], "a.b:c:1.0.0, a.b:c:2.0.0: each fails."),
        (hanging, ["n1", "n1"], "n1: http://n1 hangs."),
        (hanging, ["n1", "n2"], "n1, n2: each hangs."),
        (down, ["n1", "n2"], "n1, n2: no way to http://n1, http://n2 (refused)."),
        (lambda node: about(node, "disk", "is full.", DISK), "ab", "The disk of a, b is full."),
    ],
)
def test_one_cause_is_said_once(finding, subjects, merged):
    assert causes.in_words(map(finding, subjects)) == merged


@pytest.mark.parametrize(
    "differs", [{"remedy": "Wait."}, {"option": "prune: true"}, {"commands": ("ls",)}]
)
def test_subjects_with_another_remedy_stay_apart(differs):
    findings = [failing("n1"), about("n2", "failed", "fails.", **differs)]
    assert causes.by_cause(findings) == findings


def test_the_words_of_a_member_are_neither_merged_nor_formatted():
    findings = [Finding("error", f"{node} says {{names}} 100 %s.") for node in ("n1", "n2")]
    assert causes.in_words(findings) == "n1 says {names} 100 %s. n2 says {names} 100 %s."


def test_members_are_named_only_if_their_views_differ():
    reports = [("It runs", "n1"), ("It runs", "n2"), ("It is old", "n2")]
    assert causes.with_views(reports, ["n1", "n2"]) == ["It runs", "It is old in the view of n2"]
