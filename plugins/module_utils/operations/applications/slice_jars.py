# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which hosts lack the JARs of what the cluster runs? Also module _aether_slice_jars, which copies
them.

A member that restarts without a JAR loses its instances of that slice (docs/product.md 10).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from statistics import mode

from ...basics.errors import AetherError, Data, Options
from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.host import Host
from ..session import Session, common_result
from ..via_leader import refused
from .jars import Jars

ARGUMENT_SPEC: Data = {}


@dataclass(frozen=True)
class Stock:
    """``lacking``: node -> JARs that can be copied to its host. ``differing``: node -> JARs that
    have another content on most hosts. ``refusals``: why no member may restart.
    """

    lacking: Mapping[str, Sequence[str]] = field(default_factory=dict)
    differing: Mapping[str, Sequence[str]] = field(default_factory=dict)
    refusals: Sequence[Finding] = ()


def stock_of(
    session: Session,
    look: Look,
    hosts: Sequence[Host],
    restarting: Collection[str],
    places: Sequence[str],
) -> Stock:
    """Look at the disks of ``hosts``. Changes nothing.

    ``restarting``: members whose disks must be readable. ``places``: where the members look after a
    restart, if the inventory says it.
    """
    jars = _on_disks(session, look, restarting)
    if jars is None:
        return Stock()
    jars.surveyed = {host.id: host.state.slice_jars for host in hosts}
    jars.folders = {node: folder for node, folder in jars.folders.items() if node in jars.surveyed}
    try:
        known = jars.checksums(jars.needed())
        incomplete = [name for name, sums in known.items() if not all(sums.values())]
        nowhere = [a for a in incomplete if not (any(known[a].values()) or jars.read(a))]
        rule = _rule(session, look, places)
        refusals = rule.missing(_running(jars, look).intersection(nowhere))
        # A node gets by itself what a remote repository has.
        late = sorted({*incomplete} - {*nowhere}) if rule.missing(incomplete) else []
    except AetherError as error:
        return Stock(refusals=[_unreadable(error)])
    usual = {
        a: mode(filter(None, sums.values())) for a, sums in known.items() if any(sums.values())
    }
    return Stock(
        {node: [a for a in late if not known[a][node]] for node in jars.folders},
        {n: [a for a in usual if known[a][n] not in ("", usual[a])] for n in jars.folders},
        refusals,
    )


def provide(session: Session, look: Look, restarting: Collection[str] = ()) -> list[Finding]:
    """Copy JARs to the hosts that lack them. Returns why ``restarting`` may not restart.

    Another host that is sick keeps no member from being changed.
    """
    jars = _on_disks(session, look, restarting)
    if jars is None:
        return []
    try:
        nowhere = jars.complete(jars.needed())
        return _rule(session, look).missing(_running(jars, look).intersection(nowhere))
    except AetherError as error:
        return [_unreadable(error)]


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``refused``, ``no_member_answers``."""
    look = session.look()
    if session.disks is None or not look.reliable:
        text = (
            "No JAR was copied. The task needs a cluster with a majority, and a controller that"
            " reaches the hosts: no endpoints, delegate_to or async."
        )
        raise refused([Finding("jar_disk", text)])
    refusals = provide(session, look, look.reliable_ids)
    verb = "would be" if session.check_mode else "were"
    nodes = ", ".join(dict.fromkeys(action["node"] for action in session.actions))
    text = "JARs %s copied to the host of %s." % (verb, nodes) if nodes else "No JAR was copied."
    result = common_result(session, look, msg=text)
    if refusals:
        raise refused(refusals, result=result)
    return result


def _on_disks(session: Session, look: Look, restarting: Collection[str]) -> Jars | None:
    """None if the task does not reach the disks, or no member knows what runs."""
    if session.disks is None or not look.reliable:
        return None
    jars = Jars(session, look)
    jars.running = set(restarting)
    jars.is_uploaded = False
    return jars


def _rule(session: Session, look: Look, places: Sequence[str] = ()) -> Jars:
    """It leaves out no host: a JAR on a host that cannot be reached helps no other member."""
    jars = Jars(session, look)
    if places:
        jars.places = [place.partition(":")[0] for place in places]
    return jars


def _running(jars: Jars, look: Look) -> set[str]:
    """The JARs of slices with an active instance. The others have nothing to lose."""
    return jars.needed([name for name in look.layout.targets if look.layout.active(name)])


def _unreadable(error: AetherError) -> Finding:
    return Finding("jar_disk", error.message.rstrip(".") + ".")
