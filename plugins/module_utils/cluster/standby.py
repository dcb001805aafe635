# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the notes of a switchover mean for the other plays of a cluster."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from ..basics.findings import Finding
from ..basics.standby import Standby
from .members.host import Host
from .members.plan import Step


def prevailing(notes: Iterable[Standby | None]) -> Standby:
    """Return the most common note. One host may have missed a switchover."""
    counts = Counter(note for note in notes if note is not None)
    return max(counts, key=lambda note: (counts[note], note.is_stopped), default=Standby())


def note_of(host: Host) -> Standby:
    return Standby.from_data(host.state.standby)


def standby_of(hosts: Sequence[Host]) -> Standby:
    """Hosts that never had a node count only in a cluster that has not formed yet."""
    reached = [host for host in hosts if host.is_reached]
    return prevailing(map(note_of, [host for host in reached if host.state.peers] or reached))


def standby_refusals(hosts: Sequence[Host], steps: Sequence[Step]) -> Iterator[Finding]:
    cluster = standby_of(hosts)
    starting = {step.node for step in steps if step.action != "stop"}
    for host in hosts:
        if host.id not in starting or not host.is_reached:
            continue
        gets_traffic = note_of(host).gets_traffic
        if gets_traffic and not cluster.gets_traffic:
            sentence = f"{host.id} would get traffic, too. Run switchover, which includes it."
            yield Finding("standby", f"{cluster.sentence()} {sentence}")
        elif cluster.gets_traffic and not gets_traffic:
            yield Finding(
                "standby",
                f"{host.id} is still in standby from a switchover, and would get no traffic."
                " Remove standby.json from its aether_install_dir.",
            )
        elif host.settings.maintenance and host.state.other_nodes and not cluster.gets_traffic:
            yield Finding(
                "standby",
                f"{host.id} shares its host with the cluster that has the traffic. Reboot the"
                f" hosts with -e aether_group={cluster.other}, which protects the clients.",
            )


def standby_notes(hosts: Sequence[Host]) -> Iterator[str]:
    cluster = standby_of(hosts)
    if not cluster.gets_traffic:
        yield cluster.sentence()
    rebooting = [host for host in hosts if host.settings.maintenance]
    others = {service for host in rebooting for service in host.state.other_nodes}
    if others:
        yield (
            f"A reboot also stops the nodes of another cluster ({', '.join(sorted(others))})."
            " Check that one with status afterwards."
        )
