# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The test bed: sandbox hosts, and a work folder that remembers the cluster between commands."""

from __future__ import annotations

import json
import os
import shutil
import time
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from pathlib import Path

from hosts import Pool

ROOT = Path(__file__).resolve().parents[3]
GROUP = "aether_nodes"
HOSTS = [f"h{number}" for number in range(1, 9)]
COPY_FOLDER = "/srv/aether-copies"  # on each host; it stands for a mount at another site


class RowFailed(Exception):
    """One sentence that says what did not happen."""


@dataclass
class State:
    members: dict[str, str] = field(default_factory=dict)  # name: host
    used_hosts: list[str] = field(default_factory=list)
    applications: list[str] = field(default_factory=list)
    unfinished: dict | None = None  # the change whose playbook has not succeeded yet
    group: str = GROUP  # of the members; a switchover changes it
    has_next_jar: bool = False
    has_copy: bool = False  # whether the inventory has aether_state_copy
    secret_number: int = 0  # how often the cluster secret was changed


def required_path(variable: str, what: str) -> Path:
    if not os.environ.get(variable) or not Path(os.environ[variable]).exists():
        raise RowFailed(f"Set {variable} to {what}.")
    return Path(os.environ[variable]).resolve()


class Bed:
    def __init__(self) -> None:
        self.pool = Pool(os.environ.get("AETHER_POOL", "real"))
        self.folder = Path(os.environ.get("AETHER_WORK", ROOT / ".dev/real")).resolve()
        self.results = self.folder / "results.jsonl"
        self.logs = self.folder / "logs"
        self.logs.mkdir(parents=True, exist_ok=True)
        self.memory = self.folder / "cluster"  # what ends with the hosts
        self.monitoring = self.memory / "monitoring"  # it exists once the cluster is watched
        self.history = self.memory / "history.json"  # of the rows with data
        self.state = State()
        if (self.memory / "state.json").exists():
            self.state = State(**json.loads((self.memory / "state.json").read_text()))

    def save(self) -> None:
        self.memory.mkdir(exist_ok=True)
        (self.memory / "state.json").write_text(json.dumps(asdict(self.state), indent=2))

    def up(self) -> None:
        """The pool is offline, so this machine gets no rule for it."""
        if not self.pool.exists:
            self.forget()
        self.pool.up(HOSTS, online=False)
        for host in HOSTS:
            self._prepare(host)
        self.save()

    def down(self) -> None:
        self.pool.down()
        self.forget()

    def forget(self) -> None:
        shutil.rmtree(self.memory, ignore_errors=True)
        self.state = State()

    def host_of(self, name: str) -> str:
        """Take the name of a member, also of one that is being added, or that of a host."""
        joining = self.state.unfinished["during"] if self.state.unfinished else {}
        return {**self.state.members, **joining}.get(name, name)

    def empty_hosts(self, count: int) -> list[str]:
        """Prefer hosts that never had a node, so that the logs of the others stay longer."""
        free = [host for host in HOSTS if host not in self.state.members.values()]
        chosen = sorted(free, key=lambda host: host in self.state.used_hosts)[:count]
        if len(chosen) < count:
            raise RowFailed(f"Only {len(chosen)} hosts are free.")
        for host in chosen:
            if host in self.state.used_hosts:
                self.pool.wipe(host)
                self._prepare(host)
            else:
                self.state.used_hosts.append(host)
        self.save()
        return chosen

    def new_log(self, what: str) -> Path:
        return self.logs / f"{time.strftime('%H%M%S')}-{what}.log"

    def disk(self, host: str) -> Path:
        """Return the root of a host's files, which can be read while it is off, too."""
        return self.pool.path / host / "root"

    def abandon(self, host: str) -> None:
        """Let a host that is off start no service of Aether, because a wipe boots it first."""
        for link in self.disk(host).glob("etc/systemd/system/*.wants/aether*"):
            link.unlink()

    def journal(self, host: str, since: float) -> str:
        options = ["--unit=aether*", "--output=short-precise", f"--since=@{since:.0f}"]
        return self.pool.exec(host, "journalctl", *options, check=False, errors="replace").stdout

    def keep_journals(self, log: Path, since: float, hosts: Iterable[str]) -> None:
        """Append the journals of node and keeper to a file for each host that runs."""
        for host in filter(self.pool.init_pid, hosts):
            with open(log.with_suffix(f".{host}.log"), "a") as file:
                file.write(self.journal(host, since))

    def _prepare(self, host: str) -> None:
        # No name server can be reached, so each question to one would wait for its timeout.
        self.pool.exec(host, "truncate", "--size=0", "/etc/resolv.conf")
        self.pool.exec(host, "install", "--directory", "--mode=1777", COPY_FOLDER)
