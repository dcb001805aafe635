# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The measurements: one JSON line for each playbook that ran, and docs/real.md for people."""

from __future__ import annotations

import json
import re
import statistics
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

HEAD = """# Results on real nodes

`bin/test real` runs the playbooks on sandbox hosts with a real `aether-node.jar`, and writes this
page. A row is the latest series of a playbook, with its failed runs. All hosts share two cores, so
the seconds are an upper limit. Nodes are of the April candidate, unless a row names another build.

* *succeeded*: the playbook ended without an error, and met the limits above its table. Every member
  has the right peer list and the state from before, and runs the slices that it shows.
* *seconds*: the median and the slowest run. Without a playbook, until the cluster is whole again.
* *failed requests*: of all runs together. A client sends requests through
  [HAProxy](site/load-balancers.md), with a timeout of 10 s and no retries. It continues after the
  playbook, and then each route and topic is tried on each member. These failures count, too, but a
  member is broken only if it fails in three rounds, because single requests hang at any time.
* *lost messages*: of those whose request succeeded. Each is looked up in the subscriber's table.
* *never arrived*: the same for all stored orders, also for those whose request failed.
* *repeated*: orders and messages that were written twice,
  because [a request ran twice](site/known-problems.md).
* *starts, unloads*: of instances in one run, the median. A dash for a figure: not measured.
* *--processors*: how many each node counts, else two. A node takes the load of the whole machine
  for its own. With two, the autoscaler adds instances. With eight, it can also scale down.
* `shop` has three slices of 3 instances, and two topics. Each order causes three messages.
"""
EVER_RUN = """## What has run on real nodes?

Each of these has succeeded on the April candidate, but not all with the present code of the
collection. `uninstall` has not run, and of `monitoring` only the exporter and the alert rules have.
Aether 1.0.0-rc4 has [its own section](site/rc4.md#measured-on-real-nodes).

| subject | what has run |
|---|---|
| `site`, `add_node` | Growth from 3 to 5, 5 to 7 and 9 to 15, also under overload, killed and resumed, behind a bastion, and on hardened hosts. Forming, growing, restarting and shrinking also ran on 1.0.0-alpha. |
| `remove_node` | From 5 to 3, also with the leader, killed and resumed, and with a power cut. |
| `rolling_restart`, `rolling_reboot` | Three and five members, also killed during a drain. |
| `upgrade` | To another build, and the rollback of one that never gets ready. With three members and four slices, it missed our limit for failed requests, because [two members cannot be drained](product.md#why-one-of-three-members-cannot-always-be-drained). |
| `replace_node` | A dead member of three and of five, at a new address, and with a new id. A running member of five, with `aether_old_host`. |
| `recover` | After two of three and four of seven hosts were lost, also interrupted. |
| `full_restart`, `save_state`, `restore_state` | With a database, with control characters in overrides, and the rollback of a JAR that never forms a cluster. |
| `deploy`, `undeploy`, `scale_slices` | New versions, a second application, a slice of 30 MB, a slice that cannot start, and a protected route. |
| `migrations` | A migration that hangs on a lock in PostgreSQL. |
| `switchover` | From 3 to 5, to a new application version and to a new Aether version, a version that cannot start, and a rollback. |
| `adopt`, `rehearse`, `capacity` | Three members that were installed by hand, and the figures and alerts against a real Prometheus. |
| Roles and modules | README's three roles, and `aether_node` as a restart handler. |
| Keepers | Power cuts, a frozen leader, full heaps, erased routes and lost subscriptions. |
| Access | API keys with the role OPERATOR, and the packet filter through an upgrade of the collection, a growth, a replacement and a recovery. |
"""  # noqa: E501
# A table leaves out a column in which every row has this value.
COLUMNS = {
    "playbook": "-",
    "Aether version": "the April candidate",
    "conditions": "-",
    "succeeded": "-",
    "seconds": "-",
    "failed requests": "-",
    "lost messages": "-",
    "never arrived": "-",
    "repeated": "-",
    "starts, unloads": "-",
    "date": "-",
}
WITH_TOPICS = "with topics"  # among the conditions
PROCESSORS = "--processors"
OPERATOR_KEY = "with an OPERATOR key"
# Each of these conditions gets a row of its own. With any other, a run replaces the previous row.
CHOICES = (WITH_TOPICS, "aether_slice_instances")
SHARED = "In all rows: "  # the conditions that stand once, above their table
OF_A_SLICE = re.compile(r"[\w.-]+:(?P<name>[\w.-]+):[\w.-]+ (?P<fault>.*)")


class Question(NamedTuple):
    """A section of the page. A row is in the first one whose pattern finds its labels."""

    title: str
    pattern: str
    text: str = ""


QUESTIONS = (
    Question(
        "What does a change cost by default?",
        "^by default: ",
        "The inventory has the hosts, `aether_jar`, the application's `aether_config`, and Java\n"
        "options for hosts that share one machine. Beside `shop` runs the slice `work`, of\n"
        "which each instance serves 10 requests a second. Every slice has `instances = 3`.\n"
        "`work` gets 12 requests a second, and `shop` 5 orders. The client continues for two\n"
        "minutes after the playbook, and for three after a removal. At most 5 requests may fail\n"
        "in a playbook, and at most 0.1 % of the messages may be lost, by either count. A\n"
        "growth may write no row twice. A replacement may have 60 failed requests, and has no\n"
        "limit for messages. The bad version has neither limit. In the quiet minutes, no count\n"
        "may fall below the blueprint's.",
    ),
    Question(
        "Does scaling out add capacity, and keep it meanwhile?",
        "^busy: ",
        "With `aether_slice_instances`. Beside `shop`, the slice `work` runs. Each instance\n"
        "serves 10 requests a second, and rejects one that would wait for 2 s. So 24 a second\n"
        "are 80 % of what three members can serve, and 36 are too many. `shop` gets 5 orders a\n"
        "second. At 24 a second, no request may be rejected for overload,\n"
        "and at most 2 may fail for each member that stops. At 36, the overload must\n"
        "end before the fifth step. At most 0.1 % of the messages may be lost, and at the end\n"
        "every instance must get its share. Where the playbook is killed, or new ids sort\n"
        "first, failed requests and lost messages have no limit. The client continues for\n"
        "90 to 100 s, but only for 20 s with ids that sort first or between, seven members or\n"
        "1.0.0-alpha.",
    ),
    Question(
        "Does the application stay whole when a calm cluster changes?",
        "^calm: ",
        "With `aether_slice_instances` and the same slices. `work` gets 12 requests a second, and\n"
        "`shop` 5 orders. At most 5 requests may fail in a playbook, and at most 0.1 % of the\n"
        "messages may be lost. Every member must be drained before it stops, and each slice must\n"
        "end with 3 instances. The client continues for three minutes after a removal, and\n"
        "for 90 to 100 s after a restart. In the quiet minutes, no message may be lost.\n"
        "The autoscaler must then lower a control slice,\n"
        "whose `minAvailable` allows that, and no other. A removal that is killed has no limit\n"
        "for requests and messages. A removal also misses if a step has to lower a count again,\n"
        "even where an extra instance for a route has raised it. Most other misses follow\n"
        "[stale entries](product.md#5-lifecycle-and-drain), which shared cores make likelier.\n"
        "An upgrade after a `deploy` and a replacement may stop those members without a drain\n"
        "that their plans name. A replacement may have 60 failed requests, but no overload after\n"
        "its first restart.",
    ),
    Question(
        "Do other changes keep the capacity?",
        "under load: ",
        "An instance of `work` serves 10 requests a second, and rejects\n"
        "one that would wait for 2 s. Its blueprint has 3 instances. At most 2 requests may fail\n"
        "for each member that stops. At the end, every instance must get its share.",
    ),
    Question(
        "Are the numbers and the alerts true?",
        "^signals: ",
        "With a real Prometheus, and a fifth of the usual window. After ten minutes of\n"
        "traffic, rates must be within 10 % of the client's, latency within 20 %, and CPU within\n"
        "5 points of the cgroup's count. An overload and a failing application must raise their\n"
        "alerts within 3 minutes, and a graceful restart none. `capacity` must end the overload.\n"
        "A replacement begins when AetherMemberDown fires, and may raise no other alert, except\n"
        "those of load. There, AetherStateNotSaved waits 90 s instead of five minutes.",
    ),
    Question(
        "Does the scaling runbook keep the application up?",
        "^runbook: ",
        "All instances must run at the end, and no slice may go below\n"
        "two. At most 2 requests may fail for each member that stops, and at most 0.3 % of the\n"
        "messages may be lost.",
    ),
    Question(
        "What do clients see without a drain?",
        "aether_graceful=false|as a restart handler|at a new address",
    ),
    Question(
        "Does a longer `forward_timeout` prevent repeated requests?",
        "^the database stalls",
        "Five members, of which two forward each slice's requests. The tables are locked for 7 s.",
    ),
    Question(
        "Do keepers repair a cluster without a playbook?",
        "^a playbook is killed|is frozen|run out of a heap|needs a second start|an API call",
        "Five members. Every route and topic must work again: 30 s after an API call, 3 minutes\n"
        "after SIGSTOP, and 4 minutes after a playbook is killed in a drain. An upload fills the\n"
        "small heaps. For erased routes, the keepers are held back until `status` has named them.",
    ),
    Question(
        "Does a cluster survive power cuts and lost hosts?",
        "power|`recover`",
        "Requests fail from the loss of the majority until the state is restored, so failed\n"
        "requests and lost messages have no limit there. The client continues for a few seconds.\n"
        "For *no traffic before the slices run*, `/ready` of each member is asked twice a second,\n"
        "and must fail until each slice has an active instance.",
    ),
    Question(
        "Does every message arrive?",
        WITH_TOPICS,
        "Each slice has 3 instances. At most 2 requests may fail for\n"
        "each member that stops. No message may be lost, except in a `deploy` that announces it,\n"
        "or in random series for 30 s after the autoscaler unloads.",
    ),
    Question(
        "What do clients see of a switchover?",
        "switchover",
        "No request may fail, also where the playbook has to fail. A rollback may take 20 s. A\n"
        "completed switchover includes 30 s of observation. The previous version is 1.0.0-alpha.",
    ),
    Question(
        "Does every route stay reachable?",
        "two slices in turn|second application|of all slices|random playbooks",
        "Five members, and 3 instances of each slice. No request may fail\n"
        "after a playbook. A second application may disturb the first for 5 s.",
    ),
    Question(
        "What do clients see of other graceful changes?",
        "with keepers|`/ready`",
        "At most 2 requests may fail for each member that stops.",
    ),
    Question("Do large clusters and large JARs work?", r"(: |-> )(9|1\d)\b| MB"),
    Question("Are bad versions rolled back?", "never|cannot start|undone|a release that"),
    Question(
        "Do the playbooks work through a bastion, on hardened hosts, and on 1.0.0-alpha?",
        r"bastion|on hardened hosts|1\.0\.0-alpha",
        "Hardened: with keepers, sudo, a strict umask, names on 127.0.1.1, and `strategy = free`.\n"
        "`site` has succeeded in each case, `upgrade` and `deploy` through the bastion, and\n"
        "`rolling_restart` and `remove_node` in the other two.",
    ),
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


def key_of(cells: Sequence[str]) -> tuple[Question, str, str, tuple[str, ...]]:
    """Return what a row answers: the question, the playbook, the Aether version, and choices."""
    question = next(q for q in QUESTIONS if re.search(q.pattern, " ".join(cells[:3])))
    choices = tuple(each for each in CHOICES if each in cells[2])
    return question, cells[0], cells[1], choices


def rows_of(table: Path) -> dict[tuple, list[str]]:
    """Read the rows of a page that was written before."""
    text = table.read_text(encoding="utf-8") if table.exists() else ""
    rows = {}
    for section in text.removesuffix(EVER_RUN).split("\n## ")[1:]:
        shared = re.findall(rf"^{SHARED}(.*)\.$", section, re.M)
        heads, *lines = (line.split(" | ") for line in re.findall(r"^\| (.*) \|$", section, re.M))
        for cells in lines:
            shown = dict(zip(heads, cells, strict=True))
            whole = [shown.get(name, usual) for name, usual in COLUMNS.items()]
            whole = with_conditions(whole, [*conditions_of(whole), *shared])
            rows[key_of(whole)] = whole
    return rows


def conditions_of(cells: Sequence[str]) -> list[str]:
    return [] if cells[2] == "-" else cells[2].split(", ")


def with_conditions(cells: Sequence[str], conditions: Sequence[str]) -> list[str]:
    return [*cells[:2], ", ".join(conditions) or "-", *cells[3:]]


def split_shared(rows: Sequence[Sequence[str]]) -> tuple[list[str], list[list[str]]]:
    """Return the conditions that every row has, and the rows without them."""
    first, *others = map(conditions_of, rows)
    shared = [each for each in first if others and all(each in other for other in others)]
    shortened = []
    for cells in rows:
        own = [each for each in conditions_of(cells) if each not in shared]
        shortened.append(with_conditions(cells, own))
    return shared, shortened


def page(rows: Mapping[tuple, Sequence[str]]) -> str:
    parts = [HEAD]
    for question in QUESTIONS:
        answers = [cells for key, cells in rows.items() if key[0] == question]
        if not answers:
            continue
        parts.append(f"## {question.title}\n")
        shared, answers = split_shared(answers)
        text = f"{question.text}\n" if question.text else ""
        if shared:
            text += f"{SHARED}{', '.join(shared)}.\n"
        if text:
            parts.append(text)
        parts.append(markdown_table(answers))
    return "\n".join([*parts, EVER_RUN])


def markdown_table(rows: Sequence[Sequence[str]]) -> str:
    shown = [
        index
        for index, usual in enumerate(COLUMNS.values())
        if any(cells[index] != usual for cells in rows)
    ]

    def line(cells: Sequence[str]) -> str:
        return f"| {' | '.join(cells[index] for index in shown)} |\n"

    rule = "|---" * len(shown) + "|\n"
    return line(list(COLUMNS)) + rule + "".join(map(line, rows))


def row(records: Sequence[Mapping[str, object]]) -> list[str]:
    """Sum up the runs of a series."""
    seconds = [record["seconds"] for record in records]
    return [
        *labels(records[-1]),
        verdict(records),
        "%.0f, %.0f" % (statistics.median(seconds), max(seconds)),
        share(records, "failed_requests", "requests"),
        share(records, "lost_messages", "messages"),
        share(records, "never_arrived", "stored_messages"),
        total(records, "repeated_messages"),
        medians(records, "starts", "unloads"),
        str(records[-1]["at"]).partition("T")[0],
    ]


def verdict(records: Sequence[Mapping[str, object]]) -> str:
    """Say how many runs have succeeded, and name each fault once, with the runs that had it."""
    runs_by_fault: dict[str, list[int]] = {}
    for number, record in enumerate(records):
        for fault in faults_of(record):
            runs_by_fault.setdefault(fault, []).append(number)
    faults_by_runs: dict[tuple[int, ...], list[str]] = {}
    for fault, runs in runs_by_fault.items():
        faults_by_runs.setdefault(tuple(runs), []).append(fault)
    succeeded = sum(record["ended"] == "well" for record in records)
    sentences = [f"{succeeded} of {len(records)}"]
    single_run = "one run" if len(records) > 1 else "that run"
    for runs, faults in faults_by_runs.items():
        if len(runs) == 1:
            sentences.append(f"In {single_run}, {listed(clauses(faults))}")
            single_run = "another run"
        else:
            sentences.append(f"In {len(runs)} runs, {listed(clauses(faults))}")
    return ". ".join(sentences) + "." if faults_by_runs else sentences[0]


def faults_of(record: Mapping[str, object]) -> list[str]:
    ended = str(record["ended"]).replace("|", "/")
    faults = [] if ended == "well" else [fault.rstrip(". ") for fault in ended.split("; ")]
    if record.get("warned"):
        faults.append("the playbook warned that an instance stayed away")
    return list(dict.fromkeys(faults))


def clauses(faults: Iterable[str]) -> list[str]:
    """Join the faults that say the same of several slices, and shorten their coordinates."""
    slices_by_fault: dict[str, list[str]] = {}
    for fault in faults:
        if about_slice := OF_A_SLICE.fullmatch(fault):
            slices_by_fault.setdefault(about_slice["fault"], []).append(about_slice["name"])
        else:
            slices_by_fault[fault] = []
    return [f"{listed(names)} {fault}".lstrip() for fault, names in slices_by_fault.items()]


def listed(parts: Sequence[str]) -> str:
    if len(parts) < 2:
        return "".join(parts)
    has_list = any(" " in part for part in parts)  # then a comma sets the last clause apart
    return f"{', '.join(parts[:-1])}{',' if has_list else ''} and {parts[-1]}"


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
