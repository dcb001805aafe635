# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two controllers, one cluster: never two inside, and nobody is kept out for ever."""

from __future__ import annotations

import json
import re
import time
from pathlib import Path

import pytest
from lab import LOCK, THREE, Lab
from playbook_runs import Result, kill

INSIDE = str(Path(__file__).with_name("inside.yml"))
ELSEWHERE = ["unshare", "--uts", "sh", "-c", 'hostname elsewhere && exec "$@"', "sh"]


class Controllers:
    """Starts runs that take the lock, and reads which of them were inside."""

    def __init__(self, lab, folder):
        self.lab = lab
        self.log = folder / "log"
        self.log.touch()

    def start(self, me, stay=0.3, elsewhere=False, **variables):
        """``elsewhere``: on a machine of another name, which cannot ask whether a run lives."""
        given = dict(variables, me=me, log=str(self.log), stay=stay)
        words = self.lab.command(INSIDE, given=given)
        return self.lab.start([*ELSEWHERE, *words] if elsewhere else words)

    def end(self, process):
        output = process.communicate()[0]
        return Result(process.returncode, output)

    def run(self, me, **options):
        return self.end(self.start(me, **options))

    def steps(self):
        return self.log.read_text(encoding="utf-8").splitlines()

    def kill_inside(self, me, **variables):
        process = self.start(me, stay=600, **variables)
        try:
            self.lab.wait(lambda: f"in {me}" in self.steps(), f"{me} to be inside")
        finally:
            kill(process)
            self.end(process)

    def check_entry(self, me, **options):
        result = self.run(me, **options)
        assert result.code == 0, result.tail()
        assert f"out {me}" in self.steps()
        assert self.lab.locked() == []


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    with Lab("lock", THREE, tmp_path_factory.mktemp("lock")) as made:
        yield made


@pytest.fixture
def controllers(lab, tmp_path):
    for host in THREE:
        lab.shell(host, f"rm -f {LOCK}")
    return Controllers(lab, tmp_path)


def test_of_two_runs_that_start_together_only_one_is_inside(lab, controllers):
    runs = [controllers.start(me, stay=8) for me in ("first", "second")]
    refused = [result for result in map(controllers.end, runs) if result.code]
    assert refused
    for result in refused:
        assert "Another run changes this cluster: " in result.text, result.tail()
        assert "aether_break_lock=" in result.text
    assert [step.split()[0] for step in controllers.steps()] in ([], ["in", "out"])
    assert lab.locked() == []


def test_another_controller_must_name_a_killed_run_to_break_its_lock(lab, controllers):
    controllers.kill_inside("first")
    assert lab.locked() == THREE
    refused = controllers.run("second", elsewhere=True)
    assert refused.code != 0 and "in second" not in controllers.steps()
    run = re.search(r'aether_break_lock=([^\s"]+)', refused.text)[1]
    controllers.check_entry("third", elsewhere=True, aether_break_lock=run)


def test_the_same_controller_takes_over_from_a_killed_run(controllers):
    controllers.kill_inside("first")
    controllers.check_entry("second")


def test_the_lock_of_a_killed_run_expires(controllers):
    controllers.kill_inside("first", aether_lock_planning_seconds=4)
    time.sleep(4)
    controllers.check_entry("second", elsewhere=True)


@pytest.mark.usefixtures("controllers")
def test_a_playbook_is_refused_if_one_host_outside_of_its_limit_shows_another_run(lab):
    other = {"format": 1, "run": "elsewhere/1/2/3", "until": time.time() + 600}
    lab.pool.exec("n3", "tee", LOCK, input=json.dumps(other))
    refused = lab.play("rolling_restart", "--limit", "n2", ok=False)
    assert "aether_break_lock=elsewhere/1/2/3" in refused.text, refused.tail()
    assert lab.locked() == ["n3"] and not refused.changes


def test_the_lock_needs_a_majority_of_the_hosts(lab, controllers):
    lab.power_off("n3")
    controllers.run("first")
    assert "out first" in controllers.steps()
    lab.power_off("n2")
    refused = controllers.run("second")
    assert refused.code != 0 and "in second" not in controllers.steps()
    assert "Only 1 of the 3 hosts of aether_nodes could be asked" in refused.text, refused.tail()
    assert lab.locked() == []
