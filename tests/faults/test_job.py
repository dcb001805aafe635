# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Jobs of the real ansible-runner. Each has a home of its own, and only its artifacts stay."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

from lab import ROOT

sys.path.insert(0, str(ROOT / "tests" / "tools"))
from environments import Environment

THREE = ["n1", "n2", "n3"]
PAGE = (ROOT / "docs" / "site" / "awx-and-pipelines.md").read_text(encoding="utf-8")
PLAYBOOK = re.search(r"```yaml\n(- name.*?)```", PAGE, re.S)[1]
DRAIN = {"pragmatica.aether.aether_drain": {"name": "n2", "hold": False, "make_room": True}}
ALLOWED = {"aether_state_allow": ["blueprint"]}  # the lab has applied one without a file


def job(lab, folder, play, code=0, environment=None, **variables):
    """What it has printed. ``play``: one of the collection, or a task."""
    own = [{"hosts": "n1", "gather_facts": False, "tasks": [play]}]
    files = {
        "project/job.yml": PLAYBOOK.replace("deploy", play)
        if isinstance(play, str)
        else json.dumps(own),
        "inventory/hosts.json": lab.inventory(THREE).read_text(encoding="utf-8"),
        "env/extravars": json.dumps(variables),
        "home/empty": "",
    }
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    settings = {**lab.environment(), "HOME": str(folder / "home"), **(environment or {})}
    settings["PATH"] = "%s:%s" % (Path(lab.playbook).parent, settings["PATH"])
    settings["ANSIBLE_SSH_CONTROL_PATH_DIR"] = str(Path.home() / ".ansible/cp")  # a short path
    del settings["XDG_STATE_HOME"]
    runner = Environment("ansible-runner", ["ansible-runner>=2.4"]).path / "bin" / "ansible-runner"
    words = [runner, "run", folder, "-p", "job.yml", "--ident", "1"]
    done = subprocess.run(words, env=settings, capture_output=True, text=True, timeout=200)
    shutil.rmtree(folder / "home")
    assert done.returncode == code, done.stdout[-4000:] + done.stderr
    return " ".join(re.sub(r"\x1b\[[0-9;]*m", "", done.stdout).split())


def test_the_next_job_ends_a_drain(lab, tmp_path):
    def state():
        return {e["nodeId"]: e["state"] for e in lab.get("n1", "/api/nodes/lifecycle")}["n2"]

    job(lab, tmp_path / "1", DRAIN)
    assert state() == "DECOMMISSIONED"
    job(lab, tmp_path / "2", "site")
    assert state() == "ON_DUTY"


def test_the_next_job_restores_what_a_job_of_awx_has_saved(lab, tmp_path):
    of_awx = {"AWX_PRIVATE_DATA_DIR": "/gone"}
    said = job(lab, tmp_path / "1", "save_state", environment=of_awx, **ALLOWED)
    assert "will be lost with it" in said
    shutil.rmtree(tmp_path / "1")
    lab.request("DELETE", "n1", "/api/thresholds/cpu.usage")
    name = re.search(r"aether_state_path=([\w-]+)", said)[1]
    job(lab, tmp_path / "2", "restore_state", aether_state_path=name)
    assert "cpu.usage" in lab.get("n2", "/api/thresholds")


def test_bundles_and_states_are_among_the_artifacts(lab, tmp_path):
    for play, pattern in (("support_bundle", "*.tar.gz"), ("save_state", "state.json")):
        assert "will be lost" not in job(
            lab, tmp_path / play, play, **ALLOWED if play == "save_state" else {}
        )
        assert len(list((tmp_path / play / "artifacts" / "1").rglob(pattern))) == 1


def test_a_job_waits_for_no_confirmation(lab, tmp_path):
    assert "[not_confirmed]" in job(lab, tmp_path, "full_restart", code=2)
    assert lab.pool.exec("n1", "test", "-e", "/run/aether.lock", check=False).returncode == 1
