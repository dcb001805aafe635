# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows with data in which all nodes end, and no playbook runs."""

from __future__ import annotations

import itertools
import time
from concurrent.futures import ThreadPoolExecutor

from .. import nodes
from ..bed import Bed, RowFailed
from ..row import Row
from .history import Entity
from .trial import Trial, trial_of

GOAL = 90  # seconds until the cluster is back
WRITERS = 9
LARGE_ENTITIES = 2000
LARGE = 10_000  # bytes
FILL_PATIENCE = 900  # seconds until the heaps or a log are full
CHANGES = 10_200  # the ring in memory has 10,000 records, and a log is cut from 8 MiB on
CHANGED_SIZE = 1000  # bytes
WITNESSES = 40  # entities whose only records are in the part that is cut, or in other partitions
FIRST_OFFSETS = (
    "cd /var/lib/aether; cd storage/ids/$(tail -n 1 used-ids)/data/stream-segments/*/wal"
    " && for log in entity:*/*.wal; do od -An -tu8 --endian=big -j4 -N8 $log; done"
)


def quiet(row: Row) -> None:
    with trial_of(row) as trial:
        trial.write_for()


def power_cut(row: Row) -> None:
    with trial_of(row) as trial:
        cut_and_wait(trial)


def power_cut_twice(row: Row, is_early: bool = False) -> None:
    """Cut the power again when the new cluster has a leader, or when its first node starts."""
    with trial_of(row) as trial:
        trial.write_for()
        trial.cut_power()
        booted_at = trial.boot(trial.hosts)
        has_begun = nodes.processes if is_early else nodes.has_leader
        row.wait_for(lambda: "" if has_begun(row.bed) else "no restore has begun", pause=0.2)
        row.figures["second_cut_after"] = round(time.time() - booted_at, 1)
        if set(trial.watch.ready_hosts(booted_at)) >= set(trial.hosts):
            row.faults.append("the restore had ended before the second cut")
        cut_and_wait(trial)


def power_cut_with_cut_log(row: Row) -> None:
    require_entities(row)
    with trial_of(row) as trial:
        with row.timed("filled_after"):
            _change_often(trial, _create_many(trial, WITNESSES, CHANGED_SIZE)[0])
            row.wait_for(lambda: fault_of_cut_logs(row.bed))
        row.figures["log_begins_at"] = max(_first_offsets(row.bed))
        cut_and_wait(trial)


def heap(row: Row) -> None:
    require_entities(row)
    with trial_of(row) as trial:
        with row.timed("filled_after"):
            large = _create_many(trial, LARGE_ENTITIES, LARGE)
            trial.client.changeable.extend(large)
            _wait_until_all_have_ended(trial)
        trial.wait_until_back("back_after", time.time(), GOAL)
        trial.wait_after_outage()
        row.figures["out_of_memory"] = sum(_has_run_out_of_memory(row, h) for h in trial.hosts)
        if not row.figures["out_of_memory"]:
            row.faults.append("no node has ended with OutOfMemoryError")
        trial.clean_up = lambda: _remove(trial, large)


def cut_and_wait(trial: Trial) -> None:
    trial.write_for()
    trial.cut_power()
    trial.wait_until_back("back_after", trial.boot(trial.hosts), GOAL)


def require_entities(row: Row) -> None:
    if "test-entity" not in row.bed.state.applications:
        raise RowFailed("This row needs test-entity; run deploy or deploy-entity first.")


def _create_many(trial: Trial, count: int, size: int) -> list[Entity]:
    def create(host: str) -> Entity | None:
        return trial.client.create(trial.client.connection_to(host), size)

    with ThreadPoolExecutor(WRITERS) as workers:
        hosts = itertools.islice(itertools.cycle(trial.hosts), count)
        created = [entity for entity in workers.map(create, hosts) if entity]
    if len(created) < count / 2:
        raise RowFailed(f"Only {len(created)} of {count} entities were created")
    return created


def _remove(trial: Trial, entities: list[Entity]) -> None:
    """Delete and forget the entities, which would fill the heaps in later rows, too."""

    def delete(entity: Entity, host: str) -> None:
        trial.client.delete(trial.client.connection_to(host), entity)
        del trial.history.entities[entity.key]

    existing = [entity for entity in entities if entity.writes[-1].amount is not None]
    with ThreadPoolExecutor(WRITERS) as workers:
        list(workers.map(delete, existing, itertools.cycle(trial.hosts)))


def _change_often(trial: Trial, entity: Entity) -> None:
    """The changes overlap, so the history gets only a last one that follows them all."""
    client = trial.client
    deadline = time.monotonic() + FILL_PATIENCE
    body = {"orderId": entity.key, "amount": entity.writes[-1].amount}

    def change(host: str) -> None:
        left = CHANGES // WRITERS
        while left and time.monotonic() < deadline:
            answer = client.connection_to(host).post("entity/update", body)
            if answer.fields.get("outcome") == "updated":
                left -= 1
            else:
                trial.row.note_for_client(f"entities update {entity.key}: {answer}")
                time.sleep(0.5)

    with ThreadPoolExecutor(WRITERS) as workers:
        list(workers.map(change, itertools.islice(itertools.cycle(trial.hosts), WRITERS)))
    client.change(client.connection_to(trial.hosts[0]), entity)


def _first_offsets(bed: Bed) -> list[int]:
    """Return for each member the highest offset at which a log of entities begins."""
    outputs = [
        bed.pool.exec(host, "sh", "-c", FIRST_OFFSETS, check=False).stdout
        for host in bed.state.members.values()
    ]
    return [max(map(int, output.split()), default=0) for output in outputs]


def fault_of_cut_logs(bed: Bed) -> str:
    count = sum(offset > 0 for offset in _first_offsets(bed))
    return f"Aether has cut {count} copies of the log" if count < nodes.COPIES else ""


def _wait_until_all_have_ended(trial: Trial) -> None:
    """Wait for the end of all nodes that have served last. The first node's end is the fault."""
    bed = trial.row.bed
    first = serving = nodes.processes(bed)
    deadline = time.monotonic() + FILL_PATIENCE
    while serving & (running := nodes.processes(bed)):
        if not first <= running:
            trial.note_fault(time.time())
        if time.monotonic() > deadline:
            raise RowFailed(f"After {FILL_PATIENCE} s, the nodes have not all ended")
        asked_at = time.time()
        time.sleep(1)
        if trial.watch.ready_hosts(asked_at):
            serving = running
    trial.note_fault(time.time())


def _has_run_out_of_memory(row: Row, host: str) -> bool:
    return "OutOfMemoryError" in row.bed.journal(host, row.began)
