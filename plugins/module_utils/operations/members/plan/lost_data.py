# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds out which data a new forming of the cluster keeps, and which it loses."""

from __future__ import annotations

import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from ....archive.choice import Choice
from ....archive.follower import NOT_READABLE
from ....basics.findings import Finding
from ....cluster.data.copies import names_of_streams
from ....cluster.data.data_loss import UNKNOWN, DataLoss
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Plan
from ....saving.choice import Candidate, choose
from ....saving.host_states import HostStates
from ....saving.saved import jar_in
from ....saving.saved_data import names_in_jars
from ...data.copy_reading import read_names
from ...data.host_archives import HostArchives
from ...session import Session

USUAL_JAR_SIZE = 10 * 1024 * 1024  # sets only the time that a transfer may take
RESTART_FIRST = "To keep the data, run rolling_restart first, after which the keepers archive it."


@dataclass(frozen=True)
class DataPlan:
    """``kept``: names, as in "the keyspace orders". ``advice``: how to avoid the loss."""

    loss: DataLoss = DataLoss()
    kept: Sequence[str] = ()
    advice: str = ""

    def refusals(self) -> list[Finding]:
        return self.loss.refusals(self.advice)

    def lines(self) -> list[str]:
        kept = (
            [f"The new cluster gets the contents of {', '.join(self.kept)}."] if self.kept else []
        )
        return [*kept, *self.loss.plan_lines()]


def plan_data(
    session: Session, look: Look, order: Plan, hosts: Sequence[Host], is_allowed: bool
) -> DataPlan:
    """Compare what the cluster has with the archives. If it is down, its saved states tell that."""
    if not (order.anew and order.steps):
        return DataPlan()
    archives = HostArchives(session, [host.id for host in hosts if host.is_reached])
    restores_data = all(host.settings.restores_data for host in hosts if host.is_reached)
    choice = archives.choice if restores_data else Choice()
    kept = names_of_streams(choice.about.declared.streams)
    listed = read_names(session, look)
    states = choose(HostStates(hosts).keepers, is_asked=True).candidates
    is_told = choice.is_known or listed is not None
    lost = {name for state in states for name in _names_in(session, state, is_told)}
    lost.update(name for name in listed or () if name not in kept)
    if not is_told and (look.reliable or _is_unknown(order, hosts, states)):
        lost = {UNKNOWN}
    needs_restart = any(index.trouble == NOT_READABLE for index in archives.indexes.values())
    advice = RESTART_FIRST if needs_restart and look.reliable and restores_data else ""
    return DataPlan(DataLoss(sorted(lost), is_allowed, choice.losses), kept, advice)


def _is_unknown(order: Plan, hosts: Sequence[Host], states: Sequence[Candidate]) -> bool:
    """A cluster that never formed had no data. An interrupted full restart has asked already."""
    has_run = any(host.state.has_had_seat or host.state.lacks_adapter for host in hosts)
    return has_run and not (states or order.restore)


def _names_in(session: Session, state: Candidate, is_told: bool) -> list[str]:
    """Fetch the JARs of a saved state from its host, and return the data that they declare."""
    with tempfile.TemporaryDirectory(dir=session.folder) as folder:
        jars = {a: Path(folder, f"{number}.jar") for number, a in enumerate(state.copy.slices)}
        for artifact, jar in jars.items():
            if session.disks and state.member in session.disks.folders:
                files = {str(jar_in(state.copy.path, artifact)): jar}
                session.disks.fetch(state.member, "export_files", files, USUAL_JAR_SIZE)
        return names_in_jars(jars, is_archived=is_told)
