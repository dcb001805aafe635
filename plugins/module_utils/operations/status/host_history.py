# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says of hosts with a past: copied, renamed, crashed, restored, or emptied."""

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
from ...saving.host_states import TO_DISCARD, HostStates
from ...saving.restart_journal import RestartRun, interrupted_run
from ..members.plan.identities import misleading_codes, wrong_identities
from ..members.plan.old_nodes import OF_OLD_NODES, old_nodes, way_to_move
from .attention import flagged

CRASHES = (
    "{node} keeps crashing: systemd has restarted it {count} times in the last {minutes} minutes."
    " To find the cause, read its log on the host {host}:"
)

UNREACHED = (
    "These hosts cannot be reached: {hosts}. The playbook needs them, so start them first. If one"
    " is gone for good, replace it in the inventory with a new host, and set that host's"
    " aether_node_id to the id of the lost member."
)
OBSTACLES = ("masked", "overridden", "newer_release")  # they refuse that playbook, too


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


def with_lost_states(others: Sequence[Finding], look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """Add an unfinished full restart or the lost states, and leave out what follows from them."""
    run = interrupted_run(hosts)
    if run and not any(view.blueprints for view in look.answering):
        sentence = (
            f"The playbook {run.playbook} has stopped all nodes, and has not restored the state."
            " Unless it still runs, finish it. Also give any other options that it had."
        )
        # Every other playbook refuses until then.
        locks = [entry for entry in others if entry.code == "stale_lock"]
        breaks = [f"-e aether_break_lock={entry.values['run']}" for entry in locks]
        sentences = [*(entry.sentence for entry in locks), sentence]
        if unreached := _needed_but_unreached(run, hosts):
            sentences.append(UNREACHED.format(hosts=", ".join(unreached)))
        command = " ".join([run.command, *breaks])
        obstacles = [entry for entry in others if entry.code in OBSTACLES]
        finishing = [flagged("interrupted", each, command=command) for each in sentences]
        return [*obstacles, *finishing]
    if not look.holds("majority"):
        return list(others)
    states = HostStates([host for host in hosts if host.settings.keeps_states])
    to_fix = []
    for state in states.lost(look.layout.targets):
        options = states.options_for(state)
        to_fix.append(flagged("lost_state", states.loss_of(state), state=options))
        to_fix.append(flagged("unwanted_state", TO_DISCARD, state=options))
    return [*(entry for entry in others if not (to_fix and entry.code == "not_restored")), *to_fix]


def _needed_but_unreached(run: RestartRun, hosts: Sequence[Host]) -> list[str]:
    """The playbook does without the members that its options remove as dead."""
    removed = run.options.get("aether_remove", "").replace(",", " ").split()
    dead = removed if "aether_remove_dead" in run.options else []
    return [host.host for host in hosts if not (host.is_reached or host.id in dead)]
