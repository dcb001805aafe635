# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The whole life of a cluster whose inventory lists only running hosts, named by instance ids.

It has the settings of README, and runs behind the manual's HAProxy while Prometheus watches.
"""

import json
import re
import sys

import pytest
from alerting import WATCHER, said
from client import Requests
from lab import Lab
from support.files.slice_jars import slice_jar

# The lowest id leads. It is never the first in the inventory, and each change brings a lower one.
FIRST = ["i-0c7e51d2", "i-04b90a6f", "i-0e52a8c3"]
MORE = ["i-09d3377b", "i-02af6e14"]
LOST = FIRST[0]
SUCCESSOR = "i-01c8f4a9"
INSTANCES = [*FIRST, *MORE, SUCCESSOR]
CART = "org.example:cart:1.0.0"
SHOP = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'
README = {"aether_keeper": True, "aether_graceful": True, "aether_slice_instances": "80%"}
SCRIPT = """#!{python}
import json
from pathlib import Path

listed = dict(_meta=dict(hostvars=dict()))
for name, group in json.loads(Path(__file__).with_suffix(".json").read_text()).items():
    events = [(host, Path("{cgroup}", host, "cgroup.events")) for host in group["hosts"]]
    running = [host for host, path in events if path.exists() and "populated 1" in path.read_text()]
    listed[name] = dict(hosts=running, vars=group["vars"])
    listed["_meta"]["hostvars"].update((host, group["hosts"][host]) for host in running)
print(json.dumps(listed))
"""
ADVISED = re.compile(r"ansible-playbook .*?pragmatica\.aether\.(\w+(?: -e \w+=[\w,/-]+)*)")
CRITICAL = 'ALERTS{severity="critical"}'
EVER_FIRED = 'max_over_time(ALERTS{severity="critical",alertstate="firing"}[3h])'
ALERTS_WITHIN = 300  # seconds


class Cloud:
    """Hosts that come and go, and an operator who does what the playbooks print.

    ``findings``: what was wrong on the way. One run takes long, so it goes on after these.
    """

    def __init__(self, lab):
        self.lab = lab
        self.findings = []
        lab.variables = README
        lab.more["ANSIBLE_STDOUT_CALLBACK"] = "pragmatica.aether.progress"
        lab.write_inventory = self.write_script
        lab.pool.up([WATCHER])
        self.terminate(*MORE, SUCCESSOR)

    def write_script(self, groups, _stem):
        script = self.lab.folder / "instances.py"
        script.with_suffix(".json").write_text(json.dumps(groups))
        script.write_text(SCRIPT.format(python=sys.executable, cgroup=self.lab.pool.cgroup))
        script.chmod(0o755)
        return script

    @property
    def running(self):
        return list(filter(self.lab.pool.powered, INSTANCES))

    def launch(self, *hosts):
        for host in hosts:
            self.lab.pool.boot(host)

    def terminate(self, *hosts):
        for host in hosts:
            self.lab.pool.kill(host)

    def play(self, name, *options):
        result = self.lab.play(name, INSTANCES, *options, ok=None, monitoring=[WATCHER])
        record = self.lab.folder / f"{len(self.lab.results):02}-{name}.txt"
        record.write_text(result.output)
        assert result.code == 0, result.tail()
        return result.text

    def change(self, name, *options):
        """Run a playbook after its dry run, and then the one that its last lines ask for."""
        starts = [self.lab.started(host) for host in self.running]
        dry_run = self.play(name, *options, "--check")
        self.expect("Needs attention" not in dry_run, f"the dry run of {name} has a finding")
        assert starts == [self.lab.started(host) for host in self.running]
        return self.play(name, *options)

    def change_members(self, name, *options, staying=None):
        with self.lab.witness(baseline=staying) as witness:
            output = self.change(name, *options)
        self.lab.judge(witness)
        return output

    def advice(self):
        """Return the words of the only command that status prints."""
        status = self.play("status")
        commands = set(ADVISED.findall(status))
        assert len(commands) == 1, status
        return commands.pop().split()

    def follow_last_lines(self, output):
        self.expect("pragmatica.aether.monitoring" in output, "nothing says to run monitoring")
        self.play("monitoring")

    def expect(self, is_true, finding):
        if not is_true:
            print(f"    FINDING: {finding}", flush=True)
            self.findings.append(finding)

    def expect_all_is_well(self, requests, instances):
        size = len(self.running)
        status = self.play("status")
        assert f"{size} of {size} healthy" in status, status
        self.expect("Needs attention" not in status, f"status of {size} members has a finding")
        assert self.lab.active(self.running[0]) == instances
        addresses = {self.lab.ips[host] for host in self.running}
        self.lab.wait(
            lambda: {each.answer.server for each in requests.served[-4 * size :]} == addresses,
            "HAProxy to use every member",
        )
        self.lab.wait(
            lambda: self.query(f"aether_cluster_members == {size}") and not self.query(CRITICAL),
            f"Prometheus to see {size} members, and no critical alert to be pending",
            ALERTS_WITHIN,
        )

    def query(self, expression):
        words = ["curl", "-sf", "--data-urlencode", f"query={expression}"]
        answer = said(self.lab, *words, "http://127.0.0.1:9090/api/v1/query")
        return [series["metric"] for series in json.loads(answer)["data"]["result"]]

    def fired(self):
        """Return each critical alert that has ever fired, with its node."""
        return {(alert["alertname"], alert.get("node")) for alert in self.query(EVER_FIRED)}


@pytest.fixture
def cloud(tmp_path):
    (tmp_path / "shop.toml").write_text(SHOP)
    slice_jar(tmp_path / "cart-1.0.0.jar", CART, routes=[("GET", "/cart", "public")])
    with Lab("t-cloud", INSTANCES, tmp_path, time_factor=0.2, formation="ok", cpu=0.12) as lab:
        yield Cloud(lab)


def grow(cloud):
    cloud.launch(*MORE)
    command = cloud.advice()
    assert command == ["add_node"]
    cloud.follow_last_lines(cloud.change_members(*command))


def lose_and_replace_one(cloud):
    cloud.terminate(LOST)
    cloud.lab.wait(
        lambda: ("AetherMemberDown", LOST) in cloud.fired(), "the lost host's alert", ALERTS_WITHIN
    )
    cloud.launch(SUCCESSOR)
    command = cloud.advice()
    assert command[0] == "replace_node"
    cloud.follow_last_lines(cloud.change_members(*command))


def remove_two_with_the_leader(cloud):
    leader = cloud.lab.get(SUCCESSOR, "/api/status")["leader"]
    leaving = sorted([leader, max(cloud.running)])
    options = ["-e", f"aether_remove={','.join(leaving)}", "-e", "aether_yes=true"]
    staying = [host for host in cloud.running if host not in leaving]
    output = cloud.change_members("remove_node", *options, staying=staying)
    named = re.search(r"take (.*?) out of aether_nodes", output)
    assert named and sorted(named[1].split(", ")) == leaving, output
    cloud.terminate(*leaving)
    cloud.follow_last_lines(output)


def test_a_cluster_forms_grows_loses_a_host_and_shrinks(cloud):
    cloud.change("site")
    cloud.change("deploy", "-e", "aether_blueprint=shop.toml")
    cloud.change("monitoring")
    servers = [f"{cloud.lab.ips[host]}:8070" for host in INSTANCES]
    with Requests(servers, "/cart", rate=4) as requests:
        cloud.expect_all_is_well(requests, instances=3)
        for stage, instances in (
            (grow, 4),
            (lose_and_replace_one, 4),
            (remove_two_with_the_leader, 3),
        ):
            stage(cloud)
            cloud.expect_all_is_well(requests, instances)
            false_alerts = cloud.fired() - {("AetherMemberDown", LOST)}
            cloud.expect(not false_alerts, f"after {stage.__name__}, {false_alerts} have fired")
    print(f"    {requests.failed} of {requests.sent} requests failed", flush=True)
    assert cloud.findings == []
