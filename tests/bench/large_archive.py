# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Time and memory of archiving 100,000 and 1,000,000 entities, and of writing their logs."""

from __future__ import annotations

import multiprocessing
import random
import tempfile
import time
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.archive import assembly, seeding
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.choice import choose
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.follower import Follower
from ansible_collections.pragmatica.aether.plugins.module_utils.archive.processes import Process
from support.files.node_logs import ORDERS, Node, declaration, frame, upsert

FEW, MANY, PARTITIONS = 100_000, 1_000_000, 8
STATE = 200  # bytes of an entity
RATE, ROUNDS = 2000, 15  # records a second, and seconds
BAR, MOST_MEGABYTES = 12.0, 150


def entity(number, rng):
    return upsert(
        b"order-%x" % (number * 2654435761 % 2**32), rng.randbytes(STATE // 2).hex().encode()
    )


def append(folder, first, count, key_of):
    """Add so many records to each log, which has ``first`` already."""
    rng = random.Random(first)
    for number, path in enumerate(sorted(folder.glob("storage/ids/n1-1/**/*.wal"))):
        with open(path, "ab") as log:
            for offset in range(first, first + count):
                log.write(frame(offset, 1, entity(key_of(offset) * PARTITIONS + number, rng)))


def fill(folder, count):
    node = Node(folder, "n1-1")
    node.declare(declaration(ORDERS, PARTITIONS))
    for number in range(PARTITIONS):
        node.log(ORDERS, number).append()
    append(folder, 0, count // PARTITIONS, lambda offset: offset)


def archive(folder):
    with closing(Follower(folder / "archive")) as follower:
        follower.follow([Process(folder, "n1-1")])
        return follower.store.count_entities()


def pack(folder):
    with closing(Follower(folder / "archive")) as follower:
        source = follower.store
        with assembly.packing(folder / "seed") as seed:
            choice = choose({"n1": source.index()})
            assembly.assemble(choice, lambda _n1, *part: assembly.export(source, *part), seed)


def write_logs(folder):
    with assembly.unpacked(folder / "seed") as seed:
        seeding.write_logs(seed, Process(folder, "n1-2"), is_next_release=False)


def follow(folder, count):
    """Return the share of one core with which the archive follows changes of random entities."""
    each, step, spent = count // PARTITIONS, RATE // PARTITIONS, 0.0
    with closing(Follower(folder / "archive")) as follower:
        follower.follow([Process(folder, "n1-1")])
        for second in range(ROUNDS):
            append(folder, each + second * step, step, lambda _offset: random.randrange(each))
            began = time.perf_counter()
            index = follower.follow([Process(folder, "n1-1")])
            spent += time.perf_counter() - began
    assert sum(copy.end for copy in index.copies) == count + RATE * ROUNDS
    return spent / ROUNDS


def timed(work, *arguments):
    began = time.perf_counter()
    result = work(*arguments)
    peak = Path("/proc/self/status").read_text().partition("VmHWM:")[2].split()[0]
    return result, round(time.perf_counter() - began, 2), int(peak) // 1024


def alone(work, *arguments):
    """Return the result, the seconds and the megabytes, from a process of its own."""
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        return pool.submit(timed, work, *arguments).result()


def measure(say) -> dict:
    figures = {}
    for count in (FEW, MANY):
        say(f"{count:,} entities")
        with tempfile.TemporaryDirectory(dir=assembly.SCRATCH) as name:
            fill(Path(name), count)
            for work in (archive, pack, write_logs):
                result, seconds, megabytes = alone(work, Path(name))
                assert result in (None, count)
                figures[f"{work.__name__}_{count}_seconds"] = seconds
                figures[f"{work.__name__}_{count}_megabytes"] = megabytes
            figures[f"core_for_{RATE}_a_second_{count}"] = round(follow(Path(name), count), 3)
    ratios = {
        f"{name}_ratio": figures[f"{name}_{MANY}_seconds"] / figures[f"{name}_{FEW}_seconds"]
        for name in ("archive", "pack", "write_logs")
    }
    megabytes = max(value for name, value in figures.items() if name.endswith("megabytes"))
    return {
        **figures,
        **{name: round(ratio, 1) for name, ratio in ratios.items()},
        "bar": BAR,
        "within": max(ratios.values()) <= BAR and megabytes < MOST_MEGABYTES,
        "conditions": {"partitions": PARTITIONS, "bytes_of_an_entity": STATE},
    }
