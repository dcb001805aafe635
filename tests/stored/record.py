# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Saves the state of a simulated cluster as the playbook save_state and a keeper do.

    PYTHONPATH=tests:tests/sandbox/node:.dev/collections python tests/stored/record.py FOLDER

Run it when the stored form changes, before the release. Commit FOLDER under the name of the
release, and set NEWEST to it. test_stored_states.py opens every state here. None is ever changed.
"""

from __future__ import annotations

import sys
import tempfile
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state.gathered import (
    Gathered,
    store,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved import writing
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import digest
from support.clusters.fakes import parameters
from support.clusters.rc4_members import FiveMembers

NEWEST = Path(__file__).parent / "0.15.0"  # the folder "latest" is older, and of the April builds
HIDDEN = {"shop.password": "hidden-by-the-api"}


def fill(cluster: FiveMembers) -> None:
    """Give the cluster something of everything that it can lose."""
    cluster.task(state, path=str(NEWEST / "save_state"), overrides=HIDDEN)


def record(cluster: FiveMembers, folder: Path) -> None:
    cluster.task(state, state="saved", path=str(folder / "save_state"), overrides=HIDDEN)
    keep(cluster, folder / "keeper")


def keep(cluster: FiveMembers, path: Path) -> None:
    """Save the state as a keeper does."""
    given = parameters(state, endpoints=cluster.endpoint_list(), path=str(path))
    about = {"number": 7, "at": "2026-12-20T18:27:31Z", "cluster": "aether"}
    with Session(given, disks=cluster.hosts) as session, writing(str(path)) as folder:
        gathered = Gathered(session, session.look())
        store(folder, gathered, digest=digest(gathered.state), **about)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as hosts, FiveMembers(Path(hosts)).start_all() as simulated:
        fill(simulated)
        record(simulated, Path(sys.argv[1]).absolute())
