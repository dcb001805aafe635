# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keepers stand back while a user's own playbook lives, and repair after it was killed."""

import json
import subprocess
import time

from lab import ROOT, Lab

THREE = ["n1", "n2", "n3"]
COUNTS_FOR = 90  # seconds for which a lock counts without a heartbeat


def seconds_without_heartbeat(lab, host):
    touched = lab.pool.exec(host, "date", "--reference=/run/aether.lock", "+%s.%N").stdout
    return time.time() - float(touched)


def test_a_hung_node_is_restarted_only_after_the_run_has_died(tmp_path):
    inside = tmp_path / "inside"
    tasks = [
        {"include_role": {"name": "pragmatica.aether.aether_lock"}},
        {"command": f"touch {inside}", "delegate_to": "localhost", "become": False},
        {"command": "sleep 1200"},
    ]
    play = {"hosts": "aether_nodes", "serial": 1, "gather_facts": False, "tasks": tasks}
    (tmp_path / "own.yml").write_text(json.dumps([play]))
    with Lab("t-killed", THREE, tmp_path, 0.2, formation="ok") as lab:
        lab.variables["aether_keeper"] = True
        lab.form(THREE)
        start = lab.started("n3")
        words = lab.command(str(tmp_path / "own.yml"), THREE, aether_lock_planning_seconds=3600)
        run = subprocess.Popen(words, cwd=ROOT, env=lab.environment(), stdin=subprocess.DEVNULL)
        try:
            lab.wait(inside.exists, "the lock")
            lab.pool.exec("n3", "systemctl", "kill", "--signal=STOP", "aether")
            time.sleep(COUNTS_FOR + 40)
            assert lab.started("n3") == start and run.poll() is None
        finally:
            run.kill()
            run.wait()
        lab.wait(lambda: lab.started("n3") != start, "the keeper to restart n3", 150)
        # Each host has a heartbeat of its own, so the others may have got one more than n3.
        lab.wait(
            lambda: min(seconds_without_heartbeat(lab, host) for host in THREE) > COUNTS_FOR,
            "the last heartbeat to expire",
            30,
        )
        status = lab.play("status", THREE)
        assert "A run has died, or no longer reaches n1, n2, n3" in status.text, status.tail()
