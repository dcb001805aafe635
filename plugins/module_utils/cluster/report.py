# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tables in plain text: the members, the leader and the slices of each node."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from textwrap import wrap
from typing import Any

from .look import Look
from .model import UNASKED, View

DAY = 86400  # seconds
WIDTH = 78  # characters of a line, which is indented in a terminal of 80
NARROWEST_NAMES = 16  # characters of the column of slices, beside long ids of members
NAMES_WIDTH = 32  # characters for names of slices within a line
LINES_OF_ALL_NAMES = 6  # of one member in the table, if they name every slice
LINES_OF_NAMES = 3  # if they cannot
VERSION_LINE = "Aether version: %s."


def slices_per_node(look: Look) -> dict[str, list[str]]:
    """Active slice artifacts per node."""
    nodes = [*look.ids, *sorted(look.presumed_running)]
    return {i: [a for a in look.layout.on(i) if i in look.layout.active(a)] for i in nodes}


def status_table(look: Look, faulty: Collection[str] = ()) -> list[str]:
    """Lines of the status table. A dash: the value is unknown.

    Below it is how many members the cluster can lose. ``faulty``: members that answer wrongly.
    """
    ids, slices = look.listed, slices_per_node(look)
    rows = [["MEMBER", "HEALTHY", "STATE", "LEADER", "SEEN BY", "LIST"]]
    for node, member in look.members.items():
        view = look.view(node) or View("")
        others = [other.peers for other in look.answering if other.id != node]
        trouble = "refuses the key" if node in look.refusing_key else member.trouble
        trouble = trouble or ("faulty" if node in faulty else "")
        rows.append(
            [
                node + " *" if node == look.leader else node,
                "no" if trouble else "yes",
                trouble or member.state or "ready",
                view.leader or "-",
                "%d of %d" % (sum(node in peers for peers in others), len(others)),
                "%d of %d" % (len(view.core_nodes & ids), len(ids)) if view.core_nodes else "-",
            ]
        )
    rows += [_absent_row(look, node) for node in look.absent]
    nodes = [*look.members, *look.absent]
    if any(view.processes for view in look.answering):
        ids_now = [node_id(look.view(node) or View("")) or "-" for node in nodes]
        rows = [[row[0], own, *row[1:]] for row, own in zip(rows, ["NODE ID", *ids_now])]
    healthy = set(look.healthy).difference(faulty)
    counts = len(healthy), len(look.members), look.needed, look.can_lose, _majority(look)
    total = "%d of %d healthy, %d needed; can lose %d%s" % counts
    total += "; leader %s" % (look.leader or "none")
    names = [[short(artifact) for artifact in slices.get(node, ())] for node in nodes]
    return [*_with_slices(rows, names), "", total]


def _absent_row(look: Look, node: str) -> list[str]:
    """Build the row of a member that nobody asks, from what the others show."""
    seen_by = sum(node in view.peers for view in look.answering)
    return [
        f"{node} *" if node == look.leader else node,
        "?" if node in look.absent_running else "no",
        "not in the inventory",
        "-",
        f"{seen_by} of {len(look.answering)}",
        "-",
    ]


def _with_slices(rows: Sequence[Sequence[str]], names: Sequence[Sequence[str]]) -> list[str]:
    """Add the column SLICES to a table. Names that do not fit continue in the next lines."""
    head = columns([[*row, "SLICES"] for row in rows])[0]
    longest = max((len(f"{name},") for own in names for name in own), default=0)
    room = max(NARROWEST_NAMES, WIDTH - head.rindex("SLICES"))
    width = max(room, min(longest, NAMES_WIDTH))  # longer names are only counted
    table = [[*rows[0], "SLICES"]]
    for row, own in zip(rows[1:], names):
        first, *others = _wrapped(own, width)
        empty_cells = [""] * len(row)
        table.append([*row, first])
        table += [[*empty_cells, line] for line in others]
    return columns(table)


def _wrapped(names: Sequence[str], width: int) -> list[str]:
    """Return lines with all names, or fewer lines that count the names which they leave out."""
    for shown in range(len(names), 0, -1):
        more = f" and {len(names) - shown} more" if names[shown:] else ""
        text = ", ".join(names[:shown]) + more
        lines = wrap(text, width, break_long_words=False, break_on_hyphens=False)
        most_lines = LINES_OF_NAMES if more else LINES_OF_ALL_NAMES
        if len(lines) <= most_lines and max(map(len, lines)) <= width:
            return lines
    return [some(names) or "-"]


def _majority(look: Look) -> str:
    """Members that may not be asked can be healthy."""
    if look.holds("majority"):
        return ""
    unasked = sum(bool(view.trouble and view.trouble.kind in UNASKED) for view in look.views)
    unasked += len(look.absent_running)
    if unasked and len(look.answering) + unasked >= look.needed:
        return " (MAJORITY UNKNOWN: %d cannot be asked)" % unasked
    return " (NO MAJORITY)"


def node_id(view: View) -> str | None:
    """The id that the member's process has. None if it does not answer."""
    return view.processes.own if view.processes else view.node_id


def certificate_line(certificates: Iterable[Mapping[str, Any]]) -> str:
    """Say whose certificates are valid for how long. Empty without TLS.

    Each is of a ``node``, or in a ``file`` of the plays. A member whose certificate has expired
    does not answer, and so is not among them.
    """
    of_members, of_plays = {}, {}
    for known in certificates:
        if "file" in known:
            of_plays[known["file"]] = known["seconds_left"]
        else:
            of_members[known["node"]] = known["seconds_left"]
    sentences = [
        *_validity("TLS certificates of {}", of_members),
        *_validity("The playbooks' own TLS certificates ({})", of_plays),
    ]
    return " ".join(sentences)


def _validity(subject: str, seconds_left: Mapping[str, float]) -> Iterator[str]:
    """``subject`` has a place for the names. The first one to expire counts."""
    valid = {name: seconds for name, seconds in seconds_left.items() if seconds > 0}
    expired = [name for name in seconds_left if name not in valid]
    if valid:
        days = min(valid.values()) / DAY
        yield f"{subject.format(', '.join(valid))} are valid for {days:.1f} days."
    if expired:
        yield f"{subject.format(', '.join(expired))} have expired."


def short(artifact: str) -> str:
    """The name in group:name:version."""
    return ":".join(artifact.split(":")[1:2]) or artifact


def some(names: Sequence[str]) -> str:
    """The names of slices, or their number if several do not fit into a line."""
    text = ", ".join(names)
    return text if len(text) <= NAMES_WIDTH or len(names) == 1 else "%d slices" % len(names)


def columns(rows: Sequence[Sequence[str]]) -> list[str]:
    """Rows of cells as lines, each column as wide as its widest cell."""
    widths = [max(map(len, column)) for column in zip(*rows)]
    return ["  ".join(cell.ljust(w) for cell, w in zip(row, widths)).rstrip() for row in rows]
