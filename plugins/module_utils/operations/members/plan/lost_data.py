# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the entities, streams and durable topics that a new forming of the cluster loses."""

from __future__ import annotations

import tempfile
from collections.abc import Sequence
from pathlib import Path

from ....cluster.data.data_loss import UNKNOWN, DataLoss
from ....cluster.look import Look
from ....cluster.members.host import Host
from ....cluster.members.plan import Plan
from ....saving.choice import Candidate, choose
from ....saving.host_states import HostStates
from ....saving.saved import jar_in
from ....saving.saved_data import jar_data_names
from ...data.copy_reading import read_names
from ...session import Session

USUAL_JAR_SIZE = 10 * 1024 * 1024  # sets only the time that a transfer may take


def data_lost_by(
    session: Session, look: Look, order: Plan, hosts: Sequence[Host], is_allowed: bool
) -> DataLoss:
    """Return what these steps lose. For a cluster that is down, its saved states tell that."""
    if not (order.anew and order.steps):
        return DataLoss()
    names = read_names(session, look)
    if names is None:
        names = [UNKNOWN] if look.reliable else _names_when_down(session, order, hosts)
    return DataLoss(names, is_allowed)


def _names_when_down(session: Session, order: Plan, hosts: Sequence[Host]) -> list[str]:
    """A cluster that never formed had no data. An interrupted full restart has asked already."""
    states = choose(HostStates(hosts).keepers, is_asked=True).candidates
    has_run = any(host.state.has_had_seat or host.state.lacks_adapter for host in hosts)
    if has_run and not (states or order.restore):
        return [UNKNOWN]
    return sorted({name for state in states for name in _names_in(session, state)})


def _names_in(session: Session, state: Candidate) -> list[str]:
    """Fetch the JARs of a saved state from its host, and return the data that they declare."""
    with tempfile.TemporaryDirectory(dir=session.folder) as folder:
        jars = {a: Path(folder, f"{number}.jar") for number, a in enumerate(state.copy.slices)}
        for artifact, jar in jars.items():
            if session.disks and state.member in session.disks.folders:
                files = {str(jar_in(state.copy.path, artifact)): jar}
                session.disks.fetch(state.member, "export_files", files, USUAL_JAR_SIZE)
        return jar_data_names(jars)
