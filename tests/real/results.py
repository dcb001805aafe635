# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The measurements: one JSON line for each play that ran, and a table for people with one line for each kind of play."""

from __future__ import annotations

import json
import statistics
from collections import Counter
from pathlib import Path
from typing import Dict, List, Mapping, Sequence, Tuple

from client import REQUESTS_PER_SECOND

KEY = ("release", "what", "conditions")  # records that agree in these are runs of the same kind
HEAD = """# The plays on the real product

Written by `bin/test real`, which runs the collection's plays on sandbox hosts with a real
`aether-node.jar`. All hosts share two cores, so the seconds are an upper limit. A series replaces
the one before it, for the same Aether version, play and conditions.

**1.0.0-rc4 has no line: its plays are built from its sources, not yet run on a real node.**
The play `rehearse` tries its JAR in minutes.

* *Aether version*: as the JAR shows it. *date*: of the series, and so of the collection that ran.
* *at a company*: with keepers, sudo, a strict umask, names on 127.0.1.1, and `strategy = free`.
* *succeeded*: the play ended without an error. Every member has the right peer list, the blueprint, the
  threshold and the artifact that were there before, and runs the slices that it shows.
* *seconds*: of the play. Without a play, those until the cluster is whole again.
* *failed requests*: of all runs together. A client sent 10 requests a second through
  [HAProxy](site/load-balancers.md), with a timeout of 10 s and no retries. To the product's example
  `pricing-engine`, whose slices call each other, they are POSTs.
* Rows whose play ends in *pricing-engine* are the scenarios `graceful-...`. They have keepers, and
  `aether_graceful: true` unless their conditions say otherwise. Then a run with more than 2 failed
  requests for each member that stops has not succeeded.
* *with retries*: these rows had a client that sent 20 requests a second and tried every member.
  **It hides most failures.** In brackets: requests that one member failed and another one answered.
* *outage*: the failed requests of an average run, as seconds. A dash: no client asked.

`.dev/real/results.jsonl` has each run, also with its starts out of sync and its longest gap in writes.

| Aether version | play | conditions | succeeded | seconds: median, slowest | outage | failed requests | date |
|---|---|---|---|---|---|---|---|
"""


class Results:
    """``lines``: a JSON lines file; ``table``: a Markdown file, in which the lines of other runs stay as they are."""

    def __init__(self, lines: Path, table: Path):
        self.lines, self.table = lines, table
        self._renewed: set = set()

    def add(self, record: Mapping[str, object]) -> None:
        """Keep a record. The first one of a kind replaces those of earlier runs."""
        key = key_of(record)
        text = self.lines.read_text(encoding="utf-8") if self.lines.exists() else ""
        records = [json.loads(line) for line in text.splitlines()]
        if key not in self._renewed:
            records = [former for former in records if key_of(former) != key]
            self._renewed.add(key)
        records.append(dict(record))
        self.lines.parent.mkdir(parents=True, exist_ok=True)
        self.lines.write_text("".join(json.dumps(r) + "\n" for r in records), encoding="utf-8")
        rows = rows_of(self.table)
        rows[key] = row([r for r in records if key_of(r) == key])
        lines = ["| %s |\n" % " | ".join((*key, *cells)) for key, cells in rows.items()]
        self.table.write_text(HEAD + "".join(lines), encoding="utf-8")


def key_of(record: Mapping[str, object]) -> Tuple[str, ...]:
    return tuple(str(record[name]) for name in KEY)


def rows_of(table: Path) -> Dict[Tuple[str, ...], Sequence[str]]:
    """{key: the other cells} of a table that was written before."""
    text = table.read_text(encoding="utf-8").partition("|---|\n")[2] if table.exists() else ""
    cells = [line[2:-2].split(" | ") for line in text.splitlines()]
    return {tuple(c[: len(KEY)]): c[len(KEY) :] for c in cells}


def row(records: Sequence[Mapping[str, object]]) -> List[str]:
    """The cells after the key, for all runs of one kind."""

    ends = Counter(str(record["ended"]).replace("|", "/") for record in records)
    ended = ["%d of %d" % (ends.pop("well", 0), len(records))]
    ended += ["%d x %s" % (count, reason) for reason, count in ends.items()]
    warned = sum(bool(record.get("warned")) for record in records)
    ended += ["%d x with a warning, as an instance stayed away" % warned] if warned else []
    seconds = [record["seconds"] for record in records]
    asked = [record for record in records if record["failed_requests"] is not None]
    failed, sent = (
        sum(record[name] for record in asked)
        for name in ("failed_requests", "requests")
    )
    return [
        "; ".join(ended),
        "%.0f, %.0f" % (statistics.median(seconds), max(seconds)),
        "%.0f" % (failed / REQUESTS_PER_SECOND / len(asked)) if asked else "-",
        "%d of %d" % (failed, sent) if asked else "-",
        str(records[-1]["at"]).partition("T")[0],
    ]
