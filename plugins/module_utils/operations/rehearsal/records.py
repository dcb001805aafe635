# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the records of a stream, and reads them back. A stream needs no application for that.

Entities and durable topics have their copies in such streams, too.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from ...api.client import Client, Endpoint, EndpointTrouble, refusal
from ...api.reading import WHOLE, read
from ...basics.errors import AetherError
from ...basics.waiting import SOON, Polled
from ..data.copy_reading import STREAMS, USUAL_COPIES, read_copies
from ..members.step.settling import wait_for_whole_copies
from ..via_leader import able
from .cluster import ScratchCluster
from .rows import expect

STREAM = f"{STREAMS}/org.example/rehearsal/1.0.0"
PARTITIONS = 4
RECORDS = 5  # in each partition
PATIENCE = 60.0  # seconds; a partition with a new owner refuses its first requests


def write_records(cluster: ScratchCluster) -> str:
    cluster.complete()
    _repeat(cluster, partial(_post, path=STREAM, body={"partitions": PARTITIONS}))
    for partition in range(PARTITIONS):
        for record in _records_of(partition):
            _publish(cluster, partition, record)
    return check_records(cluster)


def check_records(cluster: ScratchCluster) -> str:
    """Raises AetherError unless each partition has its copies, and each record can be read."""
    session = cluster.session
    wait_for_whole_copies(session)
    for partition in range(PARTITIONS):
        _repeat(cluster, partial(_expect_records, partition=partition))
    counts = [len(entry.copies) for entry in read_copies(session, session.observe()).partitions]
    expect(
        len(counts) == PARTITIONS and min(counts) >= USUAL_COPIES,
        f"The members show these numbers of copies for {PARTITIONS} partitions: {counts}.",
    )
    return f"All {PARTITIONS * RECORDS} records were read, and each partition has its copies."


def write_again(cluster: ScratchCluster) -> str:
    for partition in range(PARTITIONS):
        cluster.records[partition] = _append(cluster, partition, "last")
    return f"Each of the {PARTITIONS} partitions has accepted a record."


def check_offsets(cluster: ScratchCluster) -> str:
    """Raises AetherError unless a new cluster has each record at its offset, and takes writes."""
    check_records(cluster)
    for partition, before in cluster.records.items():
        after = _append(cluster, partition, "new")
        moved = [offset for offset, record in before.items() if after.get(offset) != record]
        expect(not moved, f"Partition {partition} lacks its records at the offsets {moved}.")
    count = sum(map(len, cluster.records.values()))
    return f"All {count} records are at their offsets, and each partition has accepted another."


def _append(cluster: ScratchCluster, partition: int, record: str) -> dict[int, str]:
    """Write a record, and return all records of the partition once that one can be read."""
    _publish(cluster, partition, record)
    stored: dict[int, str] = {}

    def read_back(client: Client, endpoint: Endpoint) -> None:
        stored.update(_read_records(client, endpoint, partition))
        expect(record in stored.values(), f"Partition {partition} lacks its newest record.")

    _repeat(cluster, read_back)
    return stored


def _records_of(partition: int) -> list[str]:
    return [f"record {partition}.{number}" for number in range(RECORDS)]


def _publish(cluster: ScratchCluster, partition: int, record: str) -> None:
    """A write that is repeated may store its record twice, which does no harm here."""
    body = {"partition": partition, "data": record}
    _repeat(cluster, partial(_post, path=f"{STREAM}/publish", body=body))


def _post(client: Client, endpoint: Endpoint, path: str, body: object) -> None:
    answer = client.probe(endpoint, "POST", path, body)
    if answer.status >= 300:
        raise refusal(endpoint, path, answer)


def _read_records(client: Client, endpoint: Endpoint, partition: int) -> dict[int, str]:
    events = read(client, endpoint, f"{STREAM}/read/{partition}?from=0&max=1000").objects("events")
    return {event.need("offset", WHOLE): event.text("data") for event in events}


def _expect_records(client: Client, endpoint: Endpoint, partition: int) -> None:
    stored = _read_records(client, endpoint, partition).values()
    missing = [record for record in _records_of(partition) if record not in stored]
    expect(not missing, f"Partition {partition} lacks {len(missing)} of {RECORDS} records.")


def _repeat(cluster: ScratchCluster, request: Callable[[Client, Endpoint], None]) -> None:
    """Send a request to the leader until it succeeds. Raises AetherError with its last error."""
    session = cluster.session

    def poll() -> Polled:
        try:
            session.ask(able(session)[0], request)
        except (AetherError, EndpointTrouble) as error:
            session.observe()
            return False, str(error)
        return True, "The stream answers."

    waited = session.wait(poll, PATIENCE, longest_pause=SOON)
    expect(waited.met, waited.last)
