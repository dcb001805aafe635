# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says of hosts with a past: copied, renamed, crashed, or restored."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from ...basics.errors import Data
from ...basics.findings import Finding, about
from ...basics.release import Release, refusal
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...cluster.quorum import majority
from ...host.jars.node_jar import is_april
from ..members.plan.identities import misleading_codes, wrong_identities
from ..members.plan.old_nodes import OF_OLD_NODES, old_nodes, way_to_move
from .attention import flagged

CRASHES = (
    "{node} keeps crashing: systemd has restarted it {count} times in the last {minutes} minutes."
    " To find the cause, read its log on the host {host}:"
)


def with_identities(others: Sequence[Finding], look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """Begin with nodes that have another id or host, and leave out what follows from that."""
    causes = wrong_identities(look, hosts)
    misleading = misleading_codes(look, hosts)
    if not causes and (elsewhere := old_nodes(look, hosts)):
        causes = [way_to_move(elsewhere, look, hosts)]
        misleading = OF_OLD_NODES
    return [*causes, *(entry for entry in others if entry.code not in misleading)]


def of_april_builds(hosts: Sequence[Host]) -> list[Finding]:
    """Name the hosts with the JAR of an April build. No playbook starts their nodes."""
    jars = {host.id: host.state.current_jar for host in hosts}
    return [
        about(node, "release", refusal("is installed with", Release(**jar)), node=node)
        for node, jar in jars.items()
        if is_april(jar)
    ]


def of_crashes(hosts: Sequence[Host]) -> list[Finding]:
    """Name members that keep crashing. Between two crashes, such a member looks healthy."""
    return [_crashing(host) for host in hosts if host.state.crashes.get("count", 0) > 1]


def _crashing(host: Host) -> Finding:
    crashes = host.state.crashes
    finding = flagged("keeps_crashing", CRASHES.format(node=host.id, host=host.host, **crashes))
    return replace(finding, commands=(f"sudo {crashes['log_command']}",))


def of_saved_states(hosts: Sequence[Host]) -> list[Finding]:
    """Name states that most hosts have passed over. A single one may have missed a change."""
    copies = defaultdict(list)
    for host in hosts:
        for state in host.state.saved_states.get("passed_over", ()):
            copies[state["number"]].append((host.host, state))
    needed = majority(len(hosts))
    return [_damaged(*same[0]) for same in copies.values() if len(same) >= needed]


def _damaged(host: str, state: Data) -> Finding:
    number = state["number"]
    return flagged(
        "damaged_state",
        f"The saved state {number} is damaged, and the cluster has started without it. Repeat"
        f" the last changes before the outage; {state['path']} on {host} may show them. Then"
        f" remove the folder that ends in -{number} from aether_keeper_dir on each host.",
    )
