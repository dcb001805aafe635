# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Predicts the refusals of cluster/drain_plan.py for the steps with aether_drain: always."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....basics.findings import Finding
from ....cluster.drain_plan import room_for_drain
from ....cluster.host import Host
from ....cluster.look import Look
from ....cluster.placement import only_host_of
from ....cluster.plan import Step
from ....cluster.report import some
from ....operations.session import Session
from ..instances.minimums import own_minimum

OVERRIDE = "To stop the member without a drain then, set aether_drain=when_possible."
CANNOT = "This API cannot scale slices, so no drain can make room. Do not set aether_make_room."


def refused_drains(
    session: Session, look: Look, steps: Sequence[Step], hosts: Sequence[Host]
) -> list[Finding]:
    """Find each reason once, for the first step that would meet it."""
    refusals: dict[str, Finding] = {}
    for step, host in _required_drains(steps, hosts):
        for refusal in _refusals(session, look, step, host):
            refusals.setdefault(refusal.code, refusal)
    return list(refusals.values())


def _required_drains(steps: Sequence[Step], hosts: Sequence[Host]) -> Iterator[tuple[Step, Host]]:
    """End where a graceful step begins to lower counts by itself (eviction.py)."""
    by_id = {host.id: host for host in hosts}
    for step in steps:
        host = by_id.get(step.node)
        if host is None or not step.drain or step.skips_drain:
            continue
        if host.must_drain:
            yield step, host
        elif host.graceful:
            return


def _refusals(session: Session, look: Look, step: Step, host: Host) -> Iterator[Finding]:
    if host.makes_room and not session.dialect.CAN_ACTIVATE:
        yield Finding("cannot", CANNOT)
        return
    layout = look.layout
    refused = f"aether_drain is always, and the drain of {step.node} in step {step.number} would"
    single = [a for a in only_host_of(look, step.node) if layout.targets.get(a) == 1]
    if single and "only_instance" not in host.drain_allow:
        yield Finding(
            "only_instance",
            f"{refused} be refused: only this member runs {some(single)}. Scale it to 2 instances"
            " first, or set aether_drain_allow=only_instance.",
        )
    members = len(step.running)
    everywhere = [a for a in sorted(layout.targets) if _runs_on_all(look, a, members)]
    at_minimum = [a for a in everywhere if _is_at_minimum(session, look, a)]
    no_room = f"{refused} find no free member: all {members} run"
    if at_minimum:
        yield Finding(
            "no_room",
            f"{no_room} {some(at_minimum)}, and minAvailable allows no fewer instances. Lower it in"
            f" the blueprint, or add a node. {OVERRIDE}",
        )
    elif everywhere and not host.makes_room:
        yield Finding(
            "no_room",
            f"{no_room} {some(everywhere)}. Set aether_make_room=true to run one instance less"
            f" meanwhile. {OVERRIDE}",
        )


def _runs_on_all(look: Look, artifact: str, members: int) -> bool:
    """A slice whose instances do not start leaves members free, whatever its count says."""
    layout = look.layout
    count = layout.targets[artifact]
    has_started = len(layout.active(artifact)) >= min(count, len(layout.on_duty))
    return has_started and count > room_for_drain(members)


def _is_at_minimum(session: Session, look: Look, artifact: str) -> bool:
    count = look.layout.targets[artifact]
    if look.layout.minimums.get(artifact, 0) < count:
        return False
    return (own_minimum(session, artifact) or 1) >= count
