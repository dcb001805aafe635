# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measures one row under traffic, reads the writes back, and reports."""

from __future__ import annotations

import argparse
import contextlib
import json
import random
import re
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

from hosts import SandboxError

from . import nodes, plays
from .access import SECRET, admin_key
from .bed import Bed, RowFailed
from .ledger import Ledger
from .read_back import read_back
from .traffic import Traffic

LAST_LINES = 25
# Each run of these restarts a node.
ALWAYS_CHANGING = ("rolling_restart", "rolling_reboot", plays.DRAIN_PLAYBOOK)


@dataclass
class Row:
    bed: Bed
    options: argparse.Namespace
    log: Path
    ledger: Ledger
    chance: random.Random
    figures: dict = field(default_factory=dict)
    is_readable: bool = True
    faults: list[str] = field(default_factory=list)
    began: float = field(default_factory=time.time)
    fault_at: float = 0.0
    failed_at: list[float] = field(default_factory=list)  # when each failed write was sent
    # The counts of a row that has its own client, by the kind of write.
    sent: dict[str, dict[str, int]] = field(default_factory=dict)
    read_back: dict[str, dict[str, int]] = field(default_factory=dict)

    @contextlib.contextmanager
    def going_on(self) -> Iterator[None]:
        """A fault in here fails the row, but does not end it."""
        try:
            yield
        except RowFailed as error:
            self.faults.append(str(error))

    @contextlib.contextmanager
    def timed(self, figure: str = "seconds") -> Iterator[None]:
        began = time.monotonic()
        try:
            yield
        finally:
            self.figures[figure] = round(time.monotonic() - began, 1)

    def note(self, text: str) -> None:
        with open(self.log, "a") as file:
            file.write(f"{time.strftime('%T')} # {text}\n")

    def note_for_client(self, text: str) -> None:
        with open(self.log.with_suffix(".client.log"), "a") as file:
            file.write(f"{time.strftime('%T')} {text}\n")

    def count_read_back(self, kind: str, missing: int, total: int) -> None:
        self.read_back[kind] = {"missing": missing, "acknowledged": total}

    def play(
        self, playbook: str, *arguments: str, kill_when: Callable[[], bool] | None = None
    ) -> int:
        extra = [word for variable in self.options.variables for word in ("-e", variable)]
        words = [*arguments, *extra]
        code = plays.play(self.bed, playbook, words, self.log, kill_when, self.options.show)
        self.figures["exit_code"] = code
        if code and kill_when is None:
            raise RowFailed(f"{playbook} ended with {code}")
        return code

    def step(self, playbook: str, *arguments: str) -> None:
        """Run and time a playbook. With --thrice, a dry run precedes it, and it is repeated."""
        if self.options.thrice:
            with self.going_on():
                self._dry_run(playbook, *arguments)
        earlier = self.figures.get("seconds", 0)
        with self.timed():
            self.play(playbook, *arguments)
        self.figures["seconds"] = round(earlier + self.figures["seconds"], 1)
        if self.options.thrice and playbook not in ALWAYS_CHANGING:
            with self.going_on():
                self._run_again(playbook, *arguments)

    def _dry_run(self, playbook: str, *arguments: str) -> None:
        before = nodes.fingerprint(self.bed)
        with self.timed("dry_run_seconds"):
            self.play(playbook, *arguments, "--check")
        after = nodes.fingerprint(self.bed)
        if after != before:
            raise RowFailed(f"The dry run of {playbook} has changed {before} to {after}")

    def _run_again(self, playbook: str, *arguments: str) -> None:
        details = self.log.with_suffix(".ansible.log")
        earlier_output = len(details.read_text())
        with self.timed("again_seconds"):
            self.play(playbook, *arguments)
        counts = re.findall(r"changed=(\d+) +unreachable", details.read_text()[earlier_output:])
        if set(counts) != {"0"}:
            raise RowFailed(f"The second run of {playbook} has changed something")

    def wait_for(self, fault: Callable[[], str], pause: float = 1) -> None:
        """Wait until there is no fault, and note each one that is seen meanwhile."""
        seen = set()

        def noted() -> str:
            found = fault()
            if found and found not in seen:
                seen.add(found)
                self.note(f"waiting: {found}")
            return found

        nodes.wait_for(noted, self.options.patience, pause)

    def wait_until_whole(self) -> None:
        with self.timed("then_whole_after"):
            self.wait_for(lambda: nodes.fault_of_cluster(self.bed))


def measure(
    bed: Bed,
    name: str,
    action: Callable[[Row], None],
    options: argparse.Namespace,
    chance: random.Random,
    has_own_client: bool = False,
) -> bool:
    row = Row(bed, options, bed.new_log(name), Ledger(bed), chance)
    failures = row.log.with_suffix(".client.log")
    size = len(bed.state.members)
    faults = row.faults
    row.note(name)
    print(f"{time.strftime('%T')} {name}: {row.log}", flush=True)
    traffic = Traffic(bed, row.ledger, failures, options.write_every, row.failed_at)
    with contextlib.nullcontext() if has_own_client else traffic:
        try:
            action(row)
            time.sleep(options.linger if bed.state.applications and not has_own_client else 0)
        except (RowFailed, SandboxError) as error:
            faults.append(str(error))
    with row.timed("read_back_seconds"):
        writes = read_back(bed, row.ledger, failures) if row.is_readable else {}
    if any(count["missing"] for count in [*writes.values(), *row.read_back.values()]):
        faults.append(f"writes are missing, see {failures}")
    bed.keep_journals(row.log, row.began, bed.state.used_hosts)
    secrets = [SECRET, *map(admin_key, range(bed.state.secret_number + 2))]
    for log in sorted(row.log.parent.glob(f"{row.log.stem}.*")):
        logged = log.read_text()
        if any(secret in logged for secret in secrets):
            faults.append(f"{log} has a secret")
    fault = "; ".join(faults)
    record = {
        "row": name,
        "at": time.strftime("%FT%T", time.localtime(row.began)),
        "members": [size, len(bed.state.members)],
        "fault": fault,
        "figures": row.figures,
        "sent": row.sent if has_own_client else traffic.counts(),
        "read_back": row.read_back or writes,
        "log": str(row.log),
    }
    with open(bed.results, "a") as results:
        results.write(json.dumps(record) + "\n")
    if fault and not options.show:
        print(*row.log.read_text().splitlines()[-LAST_LINES:], sep="\n")
    print(line_of(record), flush=True)
    return not fault


def line_of(record: dict) -> str:
    figures = [f"{name} {value}" for name, value in record["figures"].items()]
    failed = [f"{n['failed']}/{n['total']} {kind}" for kind, n in record["sent"].items()]
    missing = [
        f"{n['missing']}/{n['acknowledged']} {kind}" for kind, n in record["read_back"].items()
    ]
    parts = [
        "%s (%d -> %d)" % (record["row"], *record["members"]),
        f"FAILED: {record['fault']}" if record["fault"] else "ok",
        ", ".join(figures),
        "failed: " + (", ".join(failed) or "-"),
        "missing: " + (", ".join(missing) or "-"),
    ]
    return " | ".join(parts)
