# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What aether_drain and aether_node advise also helps while another member is down."""

import re

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import (
    quorum_check,
)
from support.clusters.outcomes import Outcomes
from support.clusters.routed import artifact
from support.plays.readme_plays import SLICES, readme_plays

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_checks")]


def each(count):
    return {artifact(name): count for name in SLICES}


def stop(plays, member):
    plays.cluster.stop(member)
    others = plays.cluster.running()
    plays.cluster.wait(lambda: plays.cluster.connected("n1") == len(others) - 1, "n1 to notice")
    plays.task(quorum_check, timeout=30.0, settle_timeout=2.0)


def refusal(command, **options):
    with pytest.raises(AetherError) as refused:
        command(**options)
    return refused.value.message


def test_of_three_only_the_return_of_the_member_makes_room(tmp_path):
    with readme_plays(tmp_path) as plays:
        stop(plays, "n3")
        message = refusal(plays.drain, name="n2")
        assert "make_room: true" not in message
        assert "add a node" not in message.lower()
        assert "Bring n3 back with the playbook site" in message
        plays.change("start")
        assert "n2 is drained." in plays.drain(name="n2", make_room=True)


def test_of_five_the_named_options_drain_and_the_counts_return(tmp_path):
    with readme_plays(tmp_path, size=5, share="100%") as plays:
        stop(plays, "n5")
        message = refusal(plays.drain, name="n2")
        assert "make_room: true" in message
        plays.drain(name="n2", make_room=True, allow=re.findall(r"allow: \[(\w+)\]", message))
        assert Outcomes(plays).counts() == each(3)
        assert "4 of 5 instances" in plays.drain(name="n2", state="active")
        plays.change("start")
        Outcomes(plays).assert_whole(each(5))


def test_a_drained_member_that_is_down_returns_by_site(tmp_path):
    with readme_plays(tmp_path) as plays:
        plays.drain(name="n3", make_room=True)
        stop(plays, "n3")
        message = refusal(plays.drain, name="n3", state="active", timeout=2.0)
        assert "Start it with the playbook site" in message
        plays.change("start")
        Outcomes(plays).assert_whole(each(3))


def test_a_restart_by_an_own_task_needs_site_while_a_member_is_out_of_sync(tmp_path):
    with readme_plays(tmp_path, size=5) as plays:
        plays.cluster.stop("n5")
        plays.cluster.wait_for_quiet()
        plays.cluster.start("n5", None, out_of_sync_starts=1)
        plays.cluster.wait(
            lambda: plays.cluster.request("GET", "n5", "/health/ready")[0] == 200, "n5"
        )
        assert "run the playbook site before" in refusal(plays.step, step={"node": "n2"})
        plays.change("start")
        assert plays.step({"node": "n2"})["changed"]
