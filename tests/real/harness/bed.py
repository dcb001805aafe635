# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The test bed: sandbox hosts, and a work folder that remembers the cluster between commands."""

from __future__ import annotations

import json
import os
import shutil
import time
from dataclasses import asdict, dataclass, field
from pathlib import Path

from hosts import Pool

ROOT = Path(__file__).resolve().parents[3]
GROUP = "aether_nodes"
HOSTS = [f"h{number}" for number in range(1, 9)]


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
            self._drop_name_servers(host)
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
                self._drop_name_servers(host)
            else:
                self.state.used_hosts.append(host)
        self.save()
        return chosen

    def new_log(self, what: str) -> Path:
        return self.logs / f"{time.strftime('%H%M%S')}-{what}.log"

    def keep_journals(self, log: Path, since: float) -> None:
        for host in filter(self.pool.init_pid, self.state.used_hosts):
            options = ["--unit=aether*", "--output=short-precise", f"--since=@{since:.0f}"]
            journal = self.pool.exec(host, "journalctl", *options, check=False, errors="replace")
            log.with_suffix(f".{host}.log").write_text(journal.stdout)

    def _drop_name_servers(self, host: str) -> None:
        """None can be reached, so each question to one would wait for its timeout."""
        self.pool.exec(host, "truncate", "--size=0", "/etc/resolv.conf")
