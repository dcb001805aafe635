# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The measurements: one JSON line for each playbook that ran, and docs/real.md for people."""

from __future__ import annotations

import json
import re
import statistics
from collections import Counter
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

HEAD = """# Results on real nodes

`bin/test real` runs the playbooks on sandbox hosts with a real `aether-node.jar`, and writes this
page. Each playbook has one row under each question: its latest series. All hosts share two cores,
so the seconds are an upper limit.

**No playbook has run on a real node of 1.0.0-rc4.** The playbook `rehearse` tries its JAR in
minutes.

* *succeeded*: the playbook ended without an error, and met the limits above its table. Every member
  has the right peer list and the state from before, and runs the slices that it shows.
* *seconds*: the median and the slowest run. Without a playbook, until the cluster is whole again.
* *failed requests*: of all runs together. A client sends 10 requests a second through
  [HAProxy](site/load-balancers.md), with a timeout of 10 s and no retries. With `ecommerce`, it
  asked four slices and went on for a minute after the playbook. A dash: not measured in this way.
* *lost messages*: of those whose request succeeded, until at least a minute after the playbook.
  Each has a number of its own, which is looked up in the subscriber's table. A dash: not counted.
* *repeated*: messages that arrived more than once, because [a request ran
  twice](site/known-problems.md).
* *starts, unloads*: of instances in one run, the median.
* `shop` has three slices of 3 instances, and two topics. Each order causes three messages.
* `ecommerce`, `pricing-engine` and `url-shortener` are examples of the product, with several slices
  and PostgreSQL.
"""
COLUMNS = (
    "| playbook | Aether version | conditions | succeeded | seconds | failed requests"
    " | lost messages | repeated | starts, unloads | date |\n"
    "|---|---|---|---|---|---|---|---|---|---|\n"
)
WITH_TOPICS = "with topics"  # among the conditions


class Question(NamedTuple):
    """A section of the page. A row is in the first one whose pattern finds its labels."""

    title: str
    pattern: str
    text: str = ""


QUESTIONS = (
    Question(
        "Does scaling out add capacity, and keep it meanwhile?",
        "under load: ",
        "With `aether_graceful`. An instance of `work` serves 10 requests a second, and rejects\n"
        "one that would wait for 2 s. Its blueprint has 3 instances. At most 2 requests may fail\n"
        "for each member that stops, except during the leader's step of `add_node`. At the end,\n"
        "every instance must get its share.",
    ),
    Question(
        "Are the numbers and the alerts true?",
        "^signals: ",
        "With a real Prometheus, and a fifth of the usual window. After ten minutes of\n"
        "traffic, rates must be within 10 % of the client's, latency within 20 %, and CPU within\n"
        "5 points of the cgroup's count. An overload and a failing application must raise their\n"
        "alerts within 3 minutes, and a graceful restart none. `capacity` must end the overload.",
    ),
    Question(
        "Does the scaling runbook keep the application up?",
        "^runbook: ",
        "With `aether_graceful`. The client goes on for two minutes after the playbook. All\n"
        "instances must run then, and no slice may have gone below two. At most 2 requests may\n"
        "fail for each member that stops, and at most 0.3 % of the messages may be lost.",
    ),
    Question(
        "Does a restart handler keep the majority?",
        "as a restart handler",
        "One member at a time must restart. A handler drains nothing, so requests may fail.",
    ),
    Question(
        "Does a longer `forward_timeout` prevent repeated requests?",
        "^the database stalls",
        "Five members, of which two forward each slice's requests. The tables are locked for 7 s.",
    ),
    Question(
        "Do keepers take over from a killed playbook?",
        "^a playbook is killed",
        "`rolling_restart` of five is killed during a drain, and the fault follows 20 s later.\n"
        "Every route and topic must work again within 4 minutes of the kill.",
    ),
    Question(
        "Do nodes come back by themselves?",
        "is frozen|run out of a heap|needs a second start",
        "Five members with keepers. A JVM that SIGSTOP has frozen must serve again within 3\n"
        "minutes. An upload fills the small heaps at once; `deploy` must have warned, and the\n"
        "seconds count from the last exit. Writes force the second start, and `status` must then\n"
        "be clean. Afterwards, every route must answer, and no request or message may be lost.",
    ),
    Question(
        "Does every message arrive?",
        f"^(?!.*aether_graceful=false).*{WITH_TOPICS}",
        "With `aether_graceful`, and 3 instances of each slice. Half of the requests publish a\n"
        "message. None may be lost, and at most 2 requests may fail for each member that stops.\n"
        "There are exceptions: the 30 s after a direct API call, a killed playbook and the\n"
        "3 minutes after it, and a `deploy` that announces the loss. In random series, the 30 s\n"
        "after the autoscaler unloads are one, too.\n"
        "At the end, messages must flow through every member.",
    ),
    Question(
        "What do clients see of a switchover?",
        "switchover",
        "No request may fail, also where the playbook has to fail. A rollback may take 20 s. A\n"
        "completed switchover includes 30 s of observation. The previous version is 1.0.0-alpha.",
    ),
    Question(
        "Does every route stay reachable?",
        "two slices in turn|second application|of all slices|erases routes|random playbooks",
        "Five members with keepers and `aether_graceful`, and 3 instances of each slice. No\n"
        "request may fail after a playbook. Scaling must reach the exact counts, with at most 1\n"
        "failed request for each removed instance and 2 for each restart. A second application\n"
        "may disturb the first for 5 s. `status` must name lost routes, and the keepers must\n"
        "repair them within 30 s. The keepers are held back until `status` has ended, and that\n"
        "time is part of the seconds and of the failed requests.",
    ),
    Question(
        "What do clients see of a graceful change?",
        "with keepers(?!.*aether_graceful=false)|`/ready`",
        "With `aether_graceful: true`. At most 2 requests may fail for each member that stops.",
    ),
    Question("What do they see without `aether_graceful`?", "aether_graceful=false"),
    Question("Do large clusters and large JARs work?", r"(: |-> )(9|1\d)\b| MB"),
    Question("Does a cluster survive power cuts and lost hosts?", "power|`recover`"),
    Question("Are bad versions rolled back?", "never|cannot start|undone|a release that"),
    Question("Do the playbooks work through a bastion?", "bastion"),
    Question(
        "Do they work on hardened hosts?",
        "on hardened hosts",
        "With keepers, sudo, a strict umask, names on 127.0.1.1, and `strategy = free`.",
    ),
    Question("Do they work on 1.0.0-alpha?", r"1\.0\.0-alpha"),
    Question("Do the other playbooks work?", ""),
)


class Results:
    """Keeps each run in the JSON lines file ``lines``, and renews its row in the page ``table``."""

    def __init__(self, lines: Path, table: Path):
        self.lines, self.table = lines, table
        self._renewed: set = set()

    def add(self, record: Mapping[str, object]) -> None:
        """Keep a record. The first one of a kind replaces those of earlier runs."""
        key = key_of(labels(record))
        text = self.lines.read_text(encoding="utf-8") if self.lines.exists() else ""
        records = [json.loads(line) for line in text.splitlines()]
        if key not in self._renewed:
            records = [former for former in records if key_of(labels(former)) != key]
            self._renewed.add(key)
        records.append(dict(record))
        self.lines.parent.mkdir(parents=True, exist_ok=True)
        self.lines.write_text("".join(json.dumps(r) + "\n" for r in records), encoding="utf-8")
        rows = rows_of(self.table)
        rows[key] = row([r for r in records if key_of(labels(r)) == key])
        self.table.write_text(page(rows), encoding="utf-8")


def labels(record: Mapping[str, object]) -> list[str]:
    """Return the first three cells of a record's row."""
    conditions = str(record["conditions"])
    if "application" in record:
        conditions = f"{record['application']}, with keepers, {conditions}".removesuffix(", -")
    return [str(record["what"]), str(record["release"]), conditions]


def key_of(cells: Sequence[str]) -> tuple[Question, str, str, bool]:
    """Return what a row answers: the question, the playbook, the Aether version, and topics."""
    question = next(q for q in QUESTIONS if re.search(q.pattern, " ".join(cells[:3])))
    return question, cells[0], cells[1], WITH_TOPICS in cells[2]


def rows_of(table: Path) -> dict[tuple, list[str]]:
    """Read the rows of a page that was written before."""
    text = table.read_text(encoding="utf-8") if table.exists() else ""
    lines = [line for line in text.replace(COLUMNS, "").splitlines() if line.startswith("| ")]
    rows = [line[2:-2].split(" | ") for line in lines]
    return {key_of(cells): cells for cells in rows}


def page(rows: Mapping[tuple, Sequence[str]]) -> str:
    parts = [HEAD]
    for question in QUESTIONS:
        lines = [f"| {' | '.join(cells)} |\n" for key, cells in rows.items() if key[0] == question]
        if not lines:
            continue
        parts.append(f"## {question.title}\n")
        if question.text:
            parts.append(f"{question.text}\n")
        parts.append(COLUMNS + "".join(lines))
    return "\n".join(parts)


def row(records: Sequence[Mapping[str, object]]) -> list[str]:
    """Sum up the runs of a series."""
    ends = Counter(str(record["ended"]).replace("|", "/") for record in records)
    ended = ["%d of %d" % (ends.pop("well", 0), len(records))]
    ended += [f"in {count}: {reason}" for reason, count in ends.items()]
    warned = sum(bool(record.get("warned")) for record in records)
    ended += [f"in {warned}: a warning, as an instance stayed away"] if warned else []
    seconds = [record["seconds"] for record in records]
    return [
        *labels(records[-1]),
        "; ".join(ended),
        "%.0f, %.0f" % (statistics.median(seconds), max(seconds)),
        share(records, "failed_requests", "requests"),
        share(records, "lost_messages", "messages"),
        total(records, "repeated_messages"),
        medians(records, "starts", "unloads"),
        str(records[-1]["at"]).partition("T")[0],
    ]


def total(records: Sequence[Mapping[str, object]], name: str) -> str:
    counted = [record[name] for record in records if name in record]
    return str(sum(counted)) if counted else "-"


def medians(records: Sequence[Mapping[str, object]], *names: str) -> str:
    counted = [record for record in records if record.keys() >= set(names)]
    if not counted:
        return "-"
    return ", ".join(str(statistics.median_high(r[name] for r in counted)) for name in names)


def share(records: Sequence[Mapping[str, object]], part: str, whole: str) -> str:
    """Return "2 of 300" for the runs that have counted, or a dash if none has."""
    counted = [record for record in records if record.get(part) is not None]
    if not counted:
        return "-"
    return f"{sum(r[part] for r in counted)} of {sum(r[whole] for r in counted)}"
