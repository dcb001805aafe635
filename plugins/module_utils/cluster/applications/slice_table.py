# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tables in plain text: which node runs which slice."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from textwrap import wrap

from ..look import NO_VIEW, Look
from ..model import ACTIVE
from ..report import WIDTH, columns

HEAD = ("SLICE", "ACTIVE", "WANTED", "MINIMUM")


def imbalance(look: Look) -> tuple[dict[str, int], list[str]]:
    """(node on duty -> active instances, nodes with two more than the least loaded one)."""
    seen = look.layout
    active = [node for artifact in seen.hosts for node in seen.active(artifact)]
    counts = {node: active.count(node) for node in sorted(seen.on_duty)}
    return counts, [n for n, count in counts.items() if count >= min(counts.values()) + 2]


def slice_table(look: Look) -> list[str]:
    """A table of slices by nodes.

    ``x`` is active, another state has its name, ``!`` marks what is not as wanted or out of
    balance. The group that most slices have is said once.
    """
    seen = look.layout
    if not look.reliable:
        return ["It is unknown where slices are: %s." % NO_VIEW]
    strangers = [node for placed in seen.hosts.values() for node in placed]
    nodes = [*dict.fromkeys([*look.ids, *strangers])]
    groups = Counter(artifact.partition(":")[0] for artifact in sorted(seen.hosts))
    group = max(groups, key=groups.__getitem__) if len(seen.hosts) > 1 else ""
    rows = [[*HEAD, *nodes]]
    for artifact, placed in sorted(seen.hosts.items()):
        active, wanted = seen.active(artifact), seen.targets.get(artifact, "-")
        is_well = wanted in ("-", len(active)) and len(active) == len(placed)
        least = seen.minimums.get(artifact, "-")
        cells = [placed[n].state if n in placed else "-" for n in nodes]
        cells = ["x" if state == ACTIVE else state for state in cells]
        count = "%d%s" % (len(active), "" if is_well else " !")
        rows.append([artifact.removeprefix(group + ":"), count, str(wanted), str(least), *cells])
    counts, heavy = imbalance(look)
    loads = {node: "%d%s" % (n, " !" if node in heavy else "") for node, n in counts.items()}
    total = str(sum(counts.values()))
    rows.append(["instances", total, "", "", *(loads.get(node, "off duty") for node in nodes)])
    lines = columns(rows)
    if max(map(len, lines)) > WIDTH:
        lines = _with_nodes_below(rows, nodes)
    return [*lines, *(["The group is %s." % group] if group else [])]


def _with_nodes_below(rows: list[list[str]], nodes: Sequence[str]) -> list[str]:
    """Names the nodes below each row, where there is no room for a column each."""
    head, *counts = columns([row[: len(HEAD)] for row in rows])
    lines = [head]
    for line, row in zip(counts, rows[1:]):
        places = [
            node if cell == "x" else f"{node} ({cell})"
            for node, cell in zip(nodes, row[len(HEAD) :])
            if cell != "-"
        ]
        text = "every member" if places == list(nodes) else ", ".join(places)
        lines.append(line)
        lines += wrap(
            text, WIDTH, initial_indent="  on ", subsequent_indent="     ", break_on_hyphens=False
        )
    return lines
