# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tells whether a full restart was interrupted, and which command finishes it.

Each host has the name of its saved state and a ``RestartRun``, from the stop of its node until the
state is restored.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..cluster.members.host import Host
from ..cluster.members.plan import UNFINISHED
from . import stored
from .host_states import option

PHASES = ("saved", *UNFINISHED, "restored")
PLAYBOOKS = ("full_restart", "recover", "upgrade", "add_node", "remove_node")
# Those that say which cluster forms, and with which state. None of them holds a secret.
OPTIONS = (
    "aether_remove",
    "aether_remove_dead",
    "aether_confirm_dead",
    "aether_release",
    "aether_tls_before",
    "aether_state_source",
    "aether_state_host",
    "aether_state_path",
)
RUN_FORM = {"playbook": str, "options": {str: str}, "slices": [str], "source": str}


@dataclass(frozen=True)
class RestartRun:
    """A run that stops all nodes. ``slices``: those that the member ``source`` showed before."""

    playbook: str = PLAYBOOKS[0]
    options: Mapping[str, str] = field(default_factory=dict)
    slices: Sequence[str] = ()
    source: str = ""

    @property
    def command(self) -> str:
        """The playbook with its options."""
        given = [option(name, self.options[name]) for name in OPTIONS if name in self.options]
        return " ".join([self.playbook, *given])


def interrupted_run(hosts: Sequence[Host]) -> RestartRun | None:
    """Find the run that has not ended. Without a valid note, it counts as a full restart."""
    known = interrupted(hosts)
    if known is None:
        return None
    note = next(host.state.interrupted_run for host in hosts if host.host == known[1])
    if not stored.fits(note, RUN_FORM) or note["playbook"] not in PLAYBOOKS:
        return RestartRun()
    return RestartRun(**{name: note[name] for name in RUN_FORM})


def interrupted(hosts: Sequence[Host]) -> tuple[str, str] | None:
    """(name of the state of an interrupted full restart, a host with a copy), None without one.

    If a majority of hosts does not have a name, their nodes still run with the state, or the others
    were unreachable when the restart ended.
    Hosts that never had a node do not count: they have nothing to go on with.
    """
    seen = {h.host: h.state.full_restart for h in hosts if h.is_reached}
    new = {h.host for h in hosts if h.is_reached and not (h.state.peers or h.state.full_restart)}
    name = max(seen.values(), default="")
    without = [host for host in seen if not seen[host] and host not in new]
    if not name or len(without) > (len(hosts) - len(new)) // 2:
        return None
    return os.path.basename(name), min(host for host, found in seen.items() if found == name)
