# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The saved states that a playbook has found on the hosts, and the words and commands for them."""

from __future__ import annotations

import json
import shlex
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from ..cluster.members.host import Host
from ..cluster.quorum import majority
from ..cluster.remedies import DISCARD, RESTORE, command_for
from .choice import Candidate, unrestored
from .layout import folder_name
from .lineage import address_of
from .versions import Keepers, Report, report_from

TO_DISCARD = "If you do not want it back, discard it."


@dataclass(frozen=True)
class HostStates:
    """Judges and describes the saved states of a cluster's hosts.

    ``hosts``: as they were inspected. ``command``: the words before the name of a playbook.
    """

    hosts: Sequence[Host]
    command: str = "ansible-playbook"

    @cached_property
    def keepers(self) -> Keepers:
        """What the keepers of these hosts would say."""
        return Keepers(
            me="",
            members=tuple(host.id for host in self.hosts),
            told={h.id: self.report_in(h.state.state_reports) for h in self.hosts if h.is_reached},
            addresses={host.id: address_of(host.endpoint) for host in self.hosts},
        )

    def report_in(self, state_reports: Mapping[str, str]) -> Report:
        text = state_reports.get(folder_name(self.hosts[0].cluster), "null")
        return report_from(json.loads(text)) or Report()

    def is_spare(self, report: Report, saving: Collection[str], size: int) -> bool:
        """Whether most of ``size`` members are ``saving``, and have these states or later ones."""
        theirs = [told.heads for member, told in self.keepers.told.items() if member in saving]
        holders = [sum(any(h.includes(own) for h in one) for one in theirs) for own in report.heads]
        return min(holders, default=0) >= majority(size)

    def host_of(self, member: str) -> str:
        return next(host.host for host in self.hosts if host.id == member)

    def lost(self, running: Collection[str]) -> list[Candidate]:
        """List the states that a working cluster with these slices has lost."""
        return unrestored(self.keepers, running)

    def describe(self, state: Candidate) -> str:
        version = state.copy.version
        return (
            f"saved state {version.number} of {version.at} on {self.host_of(state.member)}, with"
            f" {applications(state.copy.slices)}"
        )

    def loss_of(self, state: Candidate) -> str:
        return f"The cluster does not have the {self.describe(state)}. Restore it."

    def options_for(self, state: Candidate) -> str:
        host = option("aether_state_host", self.host_of(state.member))
        return f"{host} {option('aether_state_path', state.copy.path)}"

    def command_line(self, playbook: str) -> str:
        """Return an indented line to copy. ``playbook``: its name and its options."""
        return f"    {command_for(playbook, self.command)}"

    def lines_about_loss(self, lost: Iterable[Candidate]) -> list[str]:
        lines = []
        for state in lost:
            options = self.options_for(state)
            lines += [self.loss_of(state), self.command_line(RESTORE.format(state=options))]
            lines += [TO_DISCARD, self.command_line(DISCARD.format(state=options))]
        return lines


def applications(slices: Collection[str]) -> str:
    """Name slices with their versions, and without their groups."""
    names = [artifact.partition(":")[2].replace(":", " ") for artifact in sorted(slices)]
    return ", ".join(names) or "no application"


def option(name: str, value: str) -> str:
    """Return an extra variable for a shell. Ansible would split NAME=VALUE at a blank."""
    if shlex.quote(value) == value:
        return f"-e {name}={value}"
    return f"-e {shlex.quote(json.dumps({name: value}))}"
