# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The four modules in plays without serial, with each keyword that changes how a task runs."""

import getpass
import json
import os
import subprocess
import sys
import threading
from contextlib import ExitStack
from pathlib import Path

import pytest
from lab import ROOT
from sampler import Sampler
from simnode.testing import SimCluster
from support.hosts.loopback_hosts import Systemd, host

sys.path.insert(0, str(ROOT / "tests" / "tools"))
from environments import core, oldest_core

CART = "org.example:cart:1.0.0"
SHOP = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\ninstances = 2\n'
OWN = "{{ aether_node_id }}"
RESTART = {"pragmatica.aether.aether_node": {"name": OWN, "state": "restarted"}}
STOP = {"pragmatica.aether.aether_node": {"name": OWN, "state": "stopped"}}
PRESENT = {"pragmatica.aether.aether_node": {"name": OWN}}
DRAIN = {"pragmatica.aether.aether_drain": {"name": OWN}}
CHECK = {"pragmatica.aether.aether_quorum_check": {"without": [OWN]}}
SCALE = {"pragmatica.aether.aether_blueprint": {"artifact": CART, "instances": 3}}
UNTIL = {"register": "done", "until": "done is success", "retries": 1, "delay": 1}
KEYWORDS = {
    "none": {},
    "async": {"async": 200, "poll": 1},
    "delegate_to": {"delegate_to": "localhost", "connection": "local"},
    "run_once": {"run_once": True},
    "loop": {"loop": [1, 2]},
    "throttle and timeout": {"throttle": 2, "timeout": 200},
    "until and ignore_errors": {**UNTIL, "ignore_errors": True},
}


class Site:
    """An inventory with clusters on this machine."""

    def __init__(self, folder, stack):
        self.folder = folder
        self.stack = stack
        self.groups = {}
        self.programs = Path(sys.executable).parent

    def add(self, group="shop", size=3):
        cluster = self.stack.enter_context(SimCluster(size, time_factor=0.1))
        cluster.start_all()
        systemd = self.stack.enter_context(Systemd(cluster))
        threading.Thread(target=systemd.serve_forever, daemon=True).start()
        self.stack.callback(systemd.shutdown)
        hosts = {}
        for node in cluster.ids:
            place = self.folder / group / node
            hosts[f"{group}-{node}"] = {
                **host(place.parent, cluster, systemd, node),
                "aether_node_id": node,
                "aether_data_dir": str(place / "data"),
                "aether_user": getpass.getuser(),
                "ansible_async_dir": str(place / "jobs"),
            }
        shared = {"aether_group": group, "ansible_become": False}
        self.groups[group] = {"hosts": hosts, "vars": shared}
        return systemd

    def start(self, *handlers, **keywords):
        play = {
            "hosts": "all",
            "gather_facts": False,
            "tasks": [{"debug": {}, "changed_when": True, "notify": "change"}],
            "handlers": [{"listen": "change", **handler} for handler in handlers],
        }
        (self.folder / "play.yml").write_text(json.dumps([play | keywords]))
        (self.folder / "hosts.json").write_text(json.dumps(self.groups))
        settings = {"XDG_STATE_HOME": str(self.folder), "ANSIBLE_STDOUT_CALLBACK": "default"}
        return subprocess.Popen(
            [self.programs / "ansible-playbook", "-i", "hosts.json", "--forks=6", "play.yml"],
            cwd=self.folder,
            env=os.environ | settings,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def run(self, *handlers, ok=True, **keywords):
        process = self.start(*handlers, **keywords)
        output = process.communicate()[0]
        assert (process.returncode == 0) is ok, output
        return output


@pytest.fixture
def site(tmp_path):
    with ExitStack() as stack:
        yield Site(tmp_path, stack)


def changed_members(systemd):
    """Return those that were stopped, after checking that no two were down together."""
    size = len(systemd.cluster.ids)
    assert all(len(running) >= size - 1 for _command, _node, running in systemd.done), systemd.done
    return {node for _command, node, _running in systemd.done}


@pytest.mark.parametrize("strategy", ["linear", "free"])
@pytest.mark.parametrize("version", ["newest", "oldest"])
def test_a_handler_is_a_rolling_restart(site, version, strategy):
    if version == "oldest":
        site.programs = core(oldest_core()).path / "bin"
    systemd = site.add()
    with Sampler(systemd.cluster.endpoints) as witness:
        site.run(RESTART, strategy=strategy)
    assert witness.report["majority_kept"], witness.table()
    assert len(changed_members(systemd)) == 3


def test_a_bad_file_costs_one_member_of_five_which_goes_first_next_time(site):
    systemd = site.add(size=5)
    systemd.broken = True
    assert "[not_back]" in site.run(RESTART | UNTIL, ignore_errors=True)
    assert len(changed_members(systemd)) == 1
    site.run(RESTART, ok=False)
    assert len(changed_members(systemd)) == 1
    systemd.broken = False
    site.run(RESTART)
    assert len(changed_members(systemd)) == 5


def test_a_killed_run_holds_up_no_other(site):
    systemd = site.add()
    with Sampler(systemd.cluster.endpoints) as witness, site.start(RESTART) as process:
        systemd.cluster.wait(lambda: systemd.done, "the first stop", 2000)
        process.kill()
        site.run(RESTART)
    assert witness.report["majority_kept"], witness.table()
    assert len(changed_members(systemd)) == 3


def test_two_clusters_do_not_wait_for_each_other(site):
    both = threading.Barrier(2, timeout=120)

    def meet_at_first_stop(systemd):
        run = systemd.run

        def run_together(node, command):
            if command != "show" and not systemd.done:
                both.wait()
            return run(node, command)

        systemd.run = run_together
        return systemd

    clusters = [meet_at_first_stop(site.add(group)) for group in ("shop", "blog")]
    site.run(RESTART)
    assert [len(changed_members(systemd)) for systemd in clusters] == [3, 3]


@pytest.mark.parametrize(
    ("keyword", "members"), [("run_once", 1), ("loop", 3), ("throttle and timeout", 3)]
)
def test_a_restart_with_a_keyword(site, keyword, members):
    systemd = site.add()
    site.run(RESTART | KEYWORDS[keyword])
    assert len(changed_members(systemd)) == members


def test_stops_end_at_the_majority(site):
    systemd = site.add()
    assert "[no_margin]" in site.run(STOP, hosts="all[1:]", ok=False)
    assert len(changed_members(systemd)) == 1


def test_what_cannot_hold_the_turn_is_refused(site):
    systemd = site.add()
    detached = {"async": 60, "poll": 0}
    tasks = [RESTART | KEYWORDS["async"], RESTART | detached]
    output = site.run(*tasks, ignore_errors=True)
    _before, *handlers = output.split("RUNNING HANDLER")
    assert ["[bad_input]" in shown and "changed: [" not in shown for shown in handlers] == [
        True
    ] * 2
    assert systemd.done == []


@pytest.mark.parametrize("serial", [1, "100%"])
def test_drains_in_the_background_do_not_overlap(site, serial):
    site.add()
    start = DRAIN | {"async": 120, "poll": 0, "register": "job"}
    status = {"async_status": {"jid": "{{ job.ansible_job_id }}"}, "register": "status"}
    has_ended = {"assert": {"that": ["status is finished", "status is success"]}}
    back = {"pragmatica.aether.aether_drain": {"name": OWN, "state": "active"}}
    site.run(tasks=[start, status, has_ended, back], hosts="all[1:]", serial=serial)


@pytest.mark.parametrize("keyword", KEYWORDS)
def test_checks_drains_and_scaling_with_a_keyword(site, keyword):
    """Two instances on three members leave room for one drain."""
    cluster = site.add().cluster
    cluster.request("POST", "n1", "/api/blueprint", SHOP)
    activate = {"pragmatica.aether.aether_drain": {"name": OWN, "state": "active"}}
    tasks = [PRESENT, CHECK, DRAIN | {"ignore_errors": True}, activate, SCALE]
    output = site.run(*[task | KEYWORDS[keyword] for task in tasks])
    _before, *handlers = output.split("RUNNING HANDLER")
    assert [shown.count("changed: [") for shown in handlers] == [0, 0, 1, 1, 1], output
    assert "[not_drained]" not in output and "[busy]" not in output
    assert cluster.get("n2", "/api/slices")["slices"][0]["targetInstances"] == 3
