# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A cluster of simulated nodes on sandbox hosts, driven by the commands that a user types."""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import ssl
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import hosts as sandbox
from inventories import as_json
from playbook_runs import Result, kill, start
from simrc4.settings import derived_key
from simrc4.switches import FILE as SWITCHES
from simrc4.witness import Watcher
from support.files.slice_jars import slice_jar

ROOT = Path(__file__).resolve().parents[2]
THREE = ["n1", "n2", "n3"]
MANAGEMENT, APPLICATION, KEEPER = 8080, 8070, 9186
CART = "org.example:cart:1.0.0"
ROUTE = "/notes/count"
SHOP = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'
LOCK = "/run/aether.lock"
VARIABLES = {
    "aether_cluster_secret": "a secret of the cluster",
    "aether_allow_overload": True,  # the hosts share this machine's processors
    "aether_balancer_delay": 0,
    "aether_bundle": False,
    "aether_min_healthy_time": 1,
    "aether_yes": True,  # nobody is there to confirm
}
SETTINGS = {
    "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
    "ANSIBLE_DEPRECATION_WARNINGS": "true",
    "ANSIBLE_INJECT_FACT_VARS": "false",
    "ANSIBLE_NOCOLOR": "1",
    "ANSIBLE_PYTHON_INTERPRETER": "auto_silent",
    "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
    "PYTHONUNBUFFERED": "1",
}
# All that has Aether's name. A new host has only the switches of the simulated node.
TRACES = """
find /etc /opt /run /var/lib /var/backups -name '*aether*' -prune 2>/dev/null
grep aether /etc/passwd /etc/group; systemctl list-units --all --no-legend 'aether*'
nft list tables
"""
# The tests ask nodes of any secret.
UNVERIFIED = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
UNVERIFIED.check_hostname = False
UNVERIFIED.verify_mode = ssl.CERT_NONE


class ThriftyWatcher(Watcher):
    """Asks once a second, because its TLS handshakes take processor time from the nodes."""

    def look(self) -> None:
        super().look()
        time.sleep(0.8)


class Lab:
    """A pool of hosts with an inventory. ``switches``: those of the simulated nodes."""

    def __init__(
        self, name: str, hosts: Sequence[str], folder: Path, time_factor: float = 0.1, **switches
    ):
        # Each clone, and each of the processes that run tests side by side, has pools of its own.
        clone = hashlib.sha256(str(ROOT).encode()).hexdigest()[:4]
        worker = os.environ.get("PYTEST_XDIST_WORKER", "main")
        self.pool = sandbox.Pool(f"{name}-{clone}-{worker}")
        self.hosts = list(hosts)
        self.folder = folder
        self.variables: dict[str, object] = {"aether_jar": str(sandbox.jar()), **VARIABLES}
        self.variables["aether_bundle_dir"] = str(folder / "bundles")
        self.settings = {**SETTINGS, "XDG_STATE_HOME": str(folder / "state")}
        self.program = [str(Path(sys.executable).with_name("ansible-playbook"))]
        self.write_inventory = as_json  # or another function with its arguments
        self.results: list[Result] = []
        self.pool.down()
        self.pool.up(self.hosts)
        self.ips = {host: self.pool.ip(host) for host in self.hosts}
        packed = json.dumps({"time_factor": time_factor, **switches})
        for host in self.hosts:
            self.pool.exec(host, "tee", SWITCHES, input=packed)

    def __enter__(self) -> Lab:
        return self

    def __exit__(self, *unused: object) -> None:
        self.pool.down()

    # What a user types

    def inventory(self, hosts: Sequence[str], groups: dict | None = None, **variables) -> Path:
        """Write the inventory. ``groups``: those beside aether_nodes, each with its hosts."""
        inventory = self.pool.inventory(hosts, {**self.variables, **variables})
        for group, members in (groups or {}).items():
            inventory[group] = self.pool.inventory(members)["aether_nodes"]
        return self.write_inventory(inventory, self.folder / f"inventory-{'-'.join(hosts)}")

    def command(
        self, name: str, *arguments: str, hosts: Sequence[str] = THREE, given=None, **variables
    ) -> list[str]:
        """Return the command for a playbook of the collection, or for a file of the lab's folder.

        ``variables`` go into the inventory, and ``given`` are those that a user gives with -e.
        """
        playbook = name if name.endswith(".yml") else f"pragmatica.aether.{name}"
        words = [*self.program, "-i", str(self.inventory(hosts, **variables)), playbook, *arguments]
        return [*words, "-e", json.dumps(given)] if given else words

    def start(self, words: list[str]) -> subprocess.Popen:
        return start(words, cwd=self.folder, env={**os.environ, **self.settings})

    def play(self, name: str, *arguments: str, ok: bool | None = True, **options) -> Result:
        """Run a playbook. ``ok``: whether it must succeed or fail; None accepts both."""
        result = self.play_until(name, "", lambda process: None, *arguments, **options)
        assert ok in (None, result.code == 0), result.tail()
        return result

    def play_until(self, name: str, text: str, then: Callable, *arguments, **options) -> Result:
        """Run a playbook, and call ``then(process)`` as soon as it prints the text."""
        began = time.monotonic()
        lines = []
        has_printed = False
        with self.start(self.command(name, *arguments, **options)) as process:
            try:
                for line in process.stdout:
                    lines.append(line)
                    if text in line and not has_printed:
                        has_printed = True
                        then(process)
            except BaseException:
                kill(process)
                raise
        result = Result(process.returncode, "".join(lines))
        self.results.append(result)
        (self.folder / f"run-{len(self.results)}.txt").write_text(result.output, encoding="utf-8")
        print(f"    {name} ended with {result.code} after {time.monotonic() - began:.0f} s")
        assert has_printed, f"'{text}' was never printed:\n{result.tail()}"
        assert not result.warnings, result.warnings
        return result

    def own_play(self, hosts: str = "aether_nodes", **keywords) -> str:
        """Write a playbook with one play, and return its name."""
        play = {"hosts": hosts, "become": True, "gather_facts": False, **keywords}
        (self.folder / "own.yml").write_text(json.dumps([play]), encoding="utf-8")
        return "own.yml"

    def deploy_shop(self, *arguments: str, manifest: Sequence[str] = (), **options) -> Result:
        """Deploy an application with one slice. ``manifest``: more lines for that of the slice."""
        (self.folder / "shop.toml").write_text(SHOP, encoding="utf-8")
        routes = [("GET", ROUTE, "public")]
        slice_jar(self.folder / "cart-1.0.0.jar", CART, routes=routes, more=manifest)
        given = {"aether_blueprint": "shop.toml", "aether_check_path": ROUTE}
        return self.play("deploy", *arguments, given=given, **options)

    # What happens to the hosts

    def shell(self, host: str, script: str, check: bool = True) -> str:
        return self.pool.exec(host, "sh", "-c", script, check=check).stdout.strip()

    def succeeds(self, host: str, script: str) -> bool:
        return self.pool.exec(host, "sh", "-c", script, check=False).returncode == 0

    def crash(self, host: str) -> None:
        """Send SIGKILL to the process of the host's node."""
        self.shell(host, "systemctl kill --kill-whom=main --signal=KILL aether")

    def power_off(self, *hosts: str) -> None:
        """The kernel's tables go, too. A sandbox host would keep them with its network."""
        self.settings["ANSIBLE_TIMEOUT"] = "5"  # seconds for each try to reach a dead host
        for host in hosts:
            self.pool.kill(host)
        for host in hosts:
            sandbox.run("ip", "netns", "exec", self.pool.netns(host), "nft", "flush", "ruleset")

    def power_on(self, *hosts: str) -> None:
        """Boot the hosts until they have ssh. Their launchers may wait for much longer."""

        def has_ssh(host: str) -> bool:
            return bool(self.pool.init_pid(host)) and self.succeeds(host, "systemctl is-active ssh")

        for host in hosts:
            self.pool.boot(host, wait=False)
        self.wait(lambda: all(map(has_ssh, hosts)), "the hosts to boot")

    # What the hosts show

    def runs(self, host: str) -> bool:
        return self.succeeds(host, "systemctl is-active aether")

    def is_enabled(self, host: str) -> bool:
        """systemctl also succeeds for a unit that cannot be enabled."""
        return self.shell(host, "systemctl is-enabled aether", check=False) == "enabled"

    def release(self, host: str) -> str:
        return self.shell(host, "readlink /opt/aether/current")

    def admitted(self, host: str) -> list[str]:
        """Return the names in the host's list of members."""
        lines = self.shell(host, "cat /opt/aether/launcher/members").splitlines()
        return sorted(line.split()[0] for line in lines)

    def locked(self) -> list[str]:
        """List the hosts that have the cluster's lock."""
        powered = filter(self.pool.powered, self.hosts)
        return [host for host in powered if self.succeeds(host, f"test -e {LOCK}")]

    def traces(self, hosts: Sequence[str]) -> set[str]:
        """Return the files, users, units and tables of Aether on these hosts."""
        found = "\n".join(self.shell(host, TRACES, check=False) for host in hosts)
        return set(found.splitlines()) - {f"{LOCK}.guard", SWITCHES}

    # What the nodes say

    @property
    def key(self) -> str:
        return derived_key(self.variables["aether_cluster_secret"])

    def request(self, host: str, path: str, body=None, port: int = MANAGEMENT, method=None):
        """GET, or POST if there is a body. Return the answer's JSON."""
        content = None if body is None else json.dumps(body).encode()
        url = f"https://{self.ips[host]}:{port}{path}"
        request = urllib.request.Request(url, content, {"X-API-Key": self.key}, method=method)
        with urllib.request.urlopen(request, timeout=10, context=UNVERIFIED) as response:
            return json.load(response)

    def node_id(self, host: str) -> str:
        return self.request(host, "/health/live")["nodeId"]

    def node_ids(self, hosts: Sequence[str] = THREE) -> set[str]:
        return set(map(self.node_id, hosts))

    def is_cluster(self, hosts: Sequence[str] = THREE) -> bool:
        """Tell whether each of these hosts has exactly their processes as its voters."""
        ids = {host: self.node_id(host) for host in hosts}
        for host, own in ids.items():
            voting = self.request(host, f"/api/v1/nodes/status/{own}")["voterReconfiguration"]
            if voting["stage"] != "STABLE" or set(voting["installedVoters"]) != set(ids.values()):
                return False
        return True

    def serves(self, hosts: Sequence[str] = THREE) -> bool:
        """Tell whether these hosts are a cluster, and the shop answers on each."""
        answers = (self.request(host, ROUTE, port=APPLICATION) for host in hosts)
        return self.is_cluster(hosts) and all(answers)

    # Waiting and watching

    def wait(self, condition: Callable[[], object], what: str, seconds: float = 180) -> None:
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            with contextlib.suppress(OSError, KeyError, ValueError):  # not up yet
                if condition():
                    return
            time.sleep(0.5)
        raise AssertionError(f"waited {seconds:.0f} s for {what}")

    def wait_for_successor(self, host: str, previous_id: str) -> None:
        """Wait until the host's node has a seat under another id."""
        self.wait(lambda: self.node_id(host) != previous_id and self.serves(), f"{host} to return")

    def wait_until_saved(self, text: str, hosts: Sequence[str] = THREE) -> None:
        """Wait until the keeper of each host has saved a state that contains the text."""
        search = f"grep -qsF '{text}' /var/lib/aether-state/*/state.json"
        self.wait(lambda: all(self.succeeds(host, search) for host in hosts), "a saved state")

    @contextlib.contextmanager
    def watched(self) -> Iterator[Watcher]:
        """Check that no id starts twice meanwhile, and no majority is lost without an excuse."""
        urls = {host: f"https://{self.ips[host]}:{MANAGEMENT}" for host in self.hosts}
        with ThriftyWatcher(urls, self.key, UNVERIFIED) as witness:
            yield witness
        for host in filter(self.pool.powered, self.hosts):
            witness.read_log(host, self.shell(host, "journalctl --unit=aether --output=cat"))
        assert witness.complaints() == []
