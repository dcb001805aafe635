# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says of a cluster that does not have its saved state."""

from __future__ import annotations

from collections.abc import Sequence

from ...basics.findings import Finding
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...saving.host_states import TO_DISCARD, HostStates
from ...saving.restart_journal import RestartRun, interrupted_run
from .attention import flagged

UNREACHED = (
    "These hosts cannot be reached: {hosts}. The playbook needs them, so start them first. If one"
    " is gone for good, replace it in the inventory with a new host, and set that host's"
    " aether_node_id to the id of the lost member."
)
OBSTACLES = ("masked", "overridden", "newer_release")  # they refuse that playbook, too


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
