# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who sets aether_report_dir gets a report, with a real ansible-playbook and no other setting."""

from __future__ import annotations

import importlib.util
import json
import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from ansible import context
from support.plays import callback_events as events

pytestmark = pytest.mark.processes

ROOT = Path(__file__).resolve().parents[3]
SECRET = "k3y-of-the-api"
# Stands for the modules that ask members: returns its arguments.
ECHO = """
import os
import shutil
import time
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        if "keep" in self._task.args:
            shutil.copytree(*self._task.args["keep"])
        if "signal" in self._task.args:  # to Ansible, whose child this is
            os.kill(os.getppid(), self._task.args["signal"])
            time.sleep(10)
        return dict(super().run(tmp, task_vars), **self._task.args)
"""
STEP = {"number": 1, "node": "n1", "host": "n1", "action": "restart", "reason": "n1 restarts."}
PLAN = {"change": "restart", "steps": [STEP], "since": ""}


def run(folder, *changed):
    """(exit code, output) of a command with a playbook for each result of a restart of n1."""
    actions = folder / "ansible_collections" / "fake" / "fake" / "plugins" / "action"
    actions.mkdir(parents=True)
    for module in ("_aether_plan_info", "aether_node"):
        (actions / (module + ".py")).write_text(ECHO)
    hosts = {"n1": {"ansible_connection": "local", "aether_api_key": SECRET}}
    group = {"hosts": hosts, "vars": {"aether_report_dir": "reports"}}
    (folder / "hosts.json").write_text(json.dumps({"aether_nodes": group}))
    check = {"import_playbook": "pragmatica.aether.check_inventory"}
    play = {"hosts": "aether_nodes", "gather_facts": False, "serial": 1}
    plan = {"name": "Plan", "fake.fake._aether_plan_info": {"plan": PLAN}, "run_once": True}
    none = {
        "name": "Look at nothing",
        "debug": {"msg": "{{ item }}"},
        "loop": [],
        "register": "aether__none",
    }
    names = []
    for number, result in enumerate(changed, 1):
        tasks = [none, plan, {"name": "Change", "fake.fake.aether_node": result}]
        plays = [dict(check, vars={"aether_change": "restart"}), dict(play, tasks=tasks)]
        names.append("%d.yml" % number)
        (folder / names[-1]).write_text(json.dumps(plays))
    environment = {n: v for n, v in os.environ.items() if not n.startswith("ANSIBLE")}
    environment["ANSIBLE_COLLECTIONS_PATH"] = "%s:%s" % (ROOT / ".dev" / "collections", folder)
    program = Path(sys.executable).with_name("ansible-playbook")
    done = subprocess.run(
        [program, "-i", "hosts.json", "-e", "aether_api_key=" + SECRET, *names],
        cwd=folder,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    return done.returncode, " ".join(done.stdout.split())


def outcomes(folder):
    """Outcome of each run -> that of its only step."""
    reports = [json.loads(path.read_text()) for path in folder.glob("*.json")]
    return {report["outcome"]: report["steps"][0]["outcome"] for report in reports}


@pytest.fixture(scope="module")
def two(tmp_path_factory):
    """(folder, exit code, output) of a command whose second playbook fails."""
    folder = tmp_path_factory.mktemp("two")
    good = {"msg": "in sync", "keep": [str(folder / "reports"), str(folder / "meanwhile")]}
    return folder, *run(folder, good, {"failed": True, "msg": "n1 refuses %s." % SECRET})


def test_each_playbook_of_a_command_has_its_report(two):
    folder, code, output = two
    assert code == 2, output
    assert outcomes(folder / "reports") == {"done": "done", "stopped": "failed"}
    assert "DEPRECATION" not in output


def test_report_is_there_before_the_change(two):
    """So it also is when nothing can be written any more."""
    assert outcomes(two[0] / "meanwhile") == {"running": "running"}


def test_output_names_the_pages(two):
    folder, _code, output = two
    pages = list((folder / "reports").glob("*.html"))
    assert len(pages) == 2
    assert all(str(page) in output for page in pages)
    assert any(page.name.endswith("Z-aether_nodes-restart.html") for page in pages)


def test_report_of_a_failure_without_secrets(two):
    texts = [path.read_text() for path in (two[0] / "reports").iterdir()]
    assert any("n1 refuses " in text for text in texts)
    assert not any(SECRET in text for text in texts)


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_report_of_a_run_that_is_interrupted(tmp_path, number):
    _code, output = run(tmp_path, {"signal": int(number)})
    assert outcomes(tmp_path / "reports") == {"interrupted": "running"}, output


@pytest.mark.parametrize("check, files", [(False, 2), (True, 0)])
def test_check_mode_has_no_report(tmp_path, monkeypatch, check, files):
    path = ROOT / "playbooks" / "callback_plugins" / "change_report.py"
    spec = importlib.util.spec_from_file_location("change_report", path)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    monkeypatch.setattr(context, "CLIARGS", {"check": check})
    callback = module.CallbackModule()
    callback.v2_playbook_on_play_start(events.play())
    wanted = {"folder": str(tmp_path), "cluster": "shop"}
    callback.v2_runner_on_ok(events.result("_aether_inventory_check", report=wanted))
    callback.v2_runner_on_ok(events.result("_aether_plan_info", plan=PLAN))
    assert len(list(tmp_path.iterdir())) == files  # also while hosts are prepared
    callback.v2_playbook_on_stats(None)
    assert len(list(tmp_path.iterdir())) == files
