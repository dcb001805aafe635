# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's restart handler, delegated tasks and the role aether_reboot, on hosts."""

import json

import pytest
from lab import ROOT, Lab

THREE = ["n1", "n2", "n3"]


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    with Lab("t-turn", THREE, tmp_path_factory.mktemp("turn"), time_factor=0.2) as made:
        made.form(THREE)
        yield made


def run(lab, ok=True, **keywords):
    play = {"hosts": "aether_nodes", "become": True, "gather_facts": False, **keywords}
    (lab.folder / "own.yml").write_text(json.dumps([play]), encoding="utf-8")
    return lab.play(str(lab.folder / "own"), ok=ok)


def starts(lab):
    return {(host, lab.started(host)) for host in THREE}


def test_the_handler_of_the_manual(lab):
    before = starts(lab)
    with lab.witness() as witness:
        lab.play(str(ROOT / "docs/site/examples/restart_handler"))
    lab.judge(witness)
    assert not before & starts(lab)


def test_delegated_drains_take_turns_and_a_delegated_restart_is_refused(lab):
    before = starts(lab)
    name = "{{ inventory_hostname }}"
    tasks = [
        {"pragmatica.aether.aether_node": {"name": name, "state": "restarted"}},
        {"pragmatica.aether.aether_drain": {"name": name, "make_room": True}},
        {"pragmatica.aether.aether_drain": {"name": name, "state": "active"}},
    ]
    result = run(lab, tasks=[{"block": tasks, "delegate_to": "n1", "ignore_errors": True}])
    assert "without delegate_to" in result.text and starts(lab) == before
    assert result.changed == 2 and lab.active("n1") == 5, result.output


def test_running_members_reboot_only_one_at_a_time(lab):
    before = starts(lab)
    roles = ["pragmatica.aether.aether_reboot"]
    assert "[not_serial]" in run(lab, ok=False, roles=roles).text
    assert starts(lab) == before
    with lab.witness() as witness:
        run(lab, hosts="n2,n3", serial=1, roles=roles)
    lab.judge(witness)
    assert {host for host, _start in starts(lab) - before} == {"n2", "n3"}
