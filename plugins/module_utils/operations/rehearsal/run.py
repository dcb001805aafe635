# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rehearses with the rows of the generation that the nodes are."""

from __future__ import annotations

from collections.abc import Callable

from ...api.recording import RecordingClient
from ...basics.errors import Data, Options
from ...basics.release import RC4
from ...generations.session import Session
from ...host.scratch import Runner, url_of
from . import rc4_rows as rc4
from .cluster import ScratchCluster
from .launcher import joining_step
from .rows import rehearse

ROWS = {RC4: rc4.ROWS}
LAUNCHERS = {RC4: joining_step}


def run(params: Options, runner: Runner, folder: str, say: Callable[[str], None]) -> Data:
    """``params`` and the result are those of _aether_rehearsal.

    ``folder``: has the JAR, and gets the saved state. ``say``: gets a line for each step.
    """
    nodes = params["nodes"]
    # Without the secret: making a certificate from it needs a library that the host may lack.
    connection = {name: params[name] for name in ("api", "api_key")}
    connection["endpoints"] = [f"{node['name']}={url_of(node)}" for node in nodes]
    with Session(connection, progress=say, folder=folder) as session:
        client = session.client = RecordingClient(session.endpoints, params["api_key"])
        generation = session.generation.name
        launcher = LAUNCHERS.get(generation)
        secret = params["cluster_secret"]
        cluster = ScratchCluster(runner, nodes, session, secret, launcher, params["adapter"])
        return rehearse(ROWS[generation], cluster, client)
