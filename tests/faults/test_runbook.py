# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nodes with the runbook's API take the same path. It shows no peer lists and no state, so what needs these is refused."""

from __future__ import annotations

import hosts as sandbox
import pytest

API = "runbook"
THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]


def test_every_change_of_members(lab):
    """``aether_api`` is auto in the first play, and runbook in the others."""
    with lab.witness() as witness:
        lab.play("add_node", FIVE, aether_api="auto")
        assert lab.lists() == {h: FIVE for h in FIVE} and lab.active("n5") == 5
    lab.judge(witness)
    status = lab.play("status", FIVE, "-v", aether_api="auto")
    assert '"api": "runbook"' in status.output and "5 of 5 healthy" in status.text, status.tail()
    with lab.witness(baseline=THREE) as witness:
        lab.play("remove_node", FIVE, given=dict(aether_remove="n5,n4", aether_yes=True))
    lab.judge(witness)
    assert lab.lists(THREE) == {h: THREE for h in THREE} and lab.active("n1") == 5 and not lab.enabled("n5")


def test_slices_are_scaled_by_the_command(lab):
    """This API has no request for it."""
    given = {"aether_artifact": "org.example:cart:1.0.0", "aether_instances": 3, "aether_cli": str(sandbox.CLI)}
    assert lab.play("scale_slices", THREE, given=given).changed > 0 and lab.active("n1") == 6
    assert lab.play("scale_slices", THREE, given=given).changed == 0


@pytest.mark.fault("known beforehand", "a member's host is gone for good, and nobody says so", play=0)
def test_a_dead_member_is_replaced_under_its_id(lab):
    without, same = ["n1", "n2", "n4"], {"n4": "n3"}
    lab.pool.kill("n3")
    with lab.witness({"n1": "n1", "n2": "n2", "n3": "n4"}, baseline=THREE) as witness:
        result = lab.play("replace_node", without, ok=False, ids=same, aether_replace="n3")
        assert "-e aether_confirm_dead=n3" in result.text and not lab.runs("n4"), result.tail()
        lab.play("replace_node", without, ids=same, aether_replace="n3", aether_confirm_dead="n3")
    lab.judge(witness)
    assert lab.has_state("n4") and lab.active("n1") == 5


@pytest.mark.fault("known beforehand", "this API shows no state to save, and has no thresholds", play=(0, 1, 2), then=None)
def test_what_this_api_cannot_do_is_refused(lab):
    before = {h: lab.started(h) for h in THREE}
    given = {"aether_yes": True, "aether_state_dir": str(lab.folder / "states")}
    for play, sentence in (
        ("full_restart", "The API 'runbook' shows no blueprints, thresholds or artifacts"),
        ("save_state", "The API 'runbook' shows no blueprints, thresholds or artifacts"),
        ("thresholds", "The API 'runbook' has no alert thresholds"),
    ):
        result = lab.play(play, THREE, ok=False, given=given)
        assert sentence in result.text, result.tail()
    assert {h: lab.started(h) for h in THREE} == before and lab.active("n1") == 5
