# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says of a cluster that does not have its saved state."""

from __future__ import annotations

from collections.abc import Sequence

from ...cluster.host import Host
from ...cluster.look import Look
from ...saving.host_states import TO_DISCARD, HostStates
from ...saving.restart_journal import interrupted_run
from .attention import ToFix


def with_lost_states(others: Sequence[ToFix], look: Look, hosts: Sequence[Host]) -> list[ToFix]:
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
        if unreached := [host.host for host in hosts if not (host.is_reached or host.retired)]:
            sentences.append(
                f"These hosts cannot be reached: {', '.join(unreached)}. The playbook needs each"
                " host that its options do not declare dead."
            )
        command = " ".join([run.command, *breaks])
        return [ToFix("interrupted", each, {"command": command}) for each in sentences]
    if not look.holds("majority"):
        return list(others)
    states = HostStates([host for host in hosts if host.keeps_states])
    to_fix = []
    for state in states.lost(look.layout.targets):
        values = {"state": states.options_for(state)}
        to_fix.append(ToFix("lost_state", states.loss_of(state), values))
        to_fix.append(ToFix("unwanted_state", TO_DISCARD, values))
    return [*(entry for entry in others if not (to_fix and entry.code == "not_restored")), *to_fix]
