# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where are the slices, and is every wanted instance active?

A node runs one instance of a slice at most (docs/product.md 9).
"""

from __future__ import annotations

from collections.abc import Iterable

from ...basics.causes import by_cause
from ...basics.findings import Finding, about
from ...basics.names import base
from ..look import NO_VIEW, Look
from ..model import ACTIVE
from ..report import short, some

FAILED, LOADED = "FAILED", "LOADED"
LEAVING = {"DEACTIVATE", "DEACTIVATING", "UNLOAD", "UNLOADING"}
SETTLING = "Waiting for each slice to reach its number of instances."
# Seconds for which the next slice waits for the start of an instance. A first one may take 10.
NEXT_SLICE_AFTER = 15.0


def unsettled(look: Look, artifacts: Iterable[str] | None = None) -> list[str]:
    """Sentences about slices without the wanted number of active instances.

    ``artifacts``: the slices to check; by default all, which is unknown without a view.
    """
    if artifacts is None and not look.reliable:
        return ["It is unknown whether the slices are active: %s." % NO_VIEW]
    names = look.witness.targets if artifacts is None else artifacts
    findings = filter(None, (unsettled_slice(look, name) for name in sorted(names)))
    return [cause.sentence for cause in by_cause(findings)]


def unsettled_slice(look: Look, artifact: str) -> Finding | None:
    """The same as a finding about one slice. None if it is settled."""
    instances = look.witness.placed.get(artifact, [])
    wanted = look.witness.targets.get(artifact, len(instances))
    others = sorted(f"{i.state} on {i.node}" for i in instances if i.state != ACTIVE)
    if not others and len(instances) == wanted:
        return None
    text = f"has {len(instances) - len(others)} of {wanted} instances active"
    text += f" ({', '.join(others)})" if others else ""
    return about(artifact, "unsettled", f"{text}.")


def unsettled_line(look: Look) -> str:
    """The same in one line, for the progress of a wait. Empty if all slices are active."""
    names = [short(a) for a in sorted(look.witness.targets) if unsettled_slice(look, a)]
    if len(names) > 1:
        return "Not as many instances are active as wanted: %s." % some(names)
    return " ".join(unsettled(look))


def given_up(look: Look) -> dict[str, int]:
    """Slices that do not come to their wanted number of instances -> how many are active.

    The leader starts all missing instances at once, so those on their way must be enough. One that
    only seems to be on its way, by an old entry, must not hide that.
    A drain starts an instance before it stops one, so only those on duty can be too many.
    """
    seen, found = look.layout, {}
    for artifact, wanted in seen.targets.items():
        active, placed = seen.active(artifact), len(seen.hosts[artifact])
        has_too_many = placed == len(active) and len(seen.on_duty.intersection(active)) > wanted
        if has_too_many or placed < min(wanted, len(seen.on_duty)):
            found[artifact] = len(active)
    return found


def active_counts(look: Look) -> dict[str, int]:
    """Return the wanted number of each slice that has an active instance."""
    layout = look.layout
    return {a: count for a, count in layout.targets.items() if count and layout.active(a)}


def vanished(before: Iterable[str], now: Iterable[str]) -> list[str]:
    """List the slices of which no version is left."""
    left = set(map(base, now))
    return sorted(artifact for artifact in before if base(artifact) not in left)


def not_activated(look: Look) -> list[str]:
    """Members with an instance that is loaded, but not active."""
    return sorted({i.node for i in look.witness.instances if i.state == LOADED})


def only_on(look: Look, node: str) -> list[str]:
    """Slices that want several instances, but have their only active one on ``node``."""
    seen = look.layout
    several = [artifact for artifact, count in seen.targets.items() if count > 1]
    return [a for a in several if seen.on_duty.intersection(seen.active(a)) == {node}]


def only_host_of(look: Look, node: str) -> list[str]:
    """Slices whose only active instance runs on ``node``, in the view of any member in sync."""
    return sorted(
        {
            artifact
            for view in look.views_with_state
            for artifact, instances in view.placed.items()
            if {i.node for i in instances if i.state == ACTIVE} == {node}
        }
    )
