# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_rehearsal: connects to the scratch nodes, and tries all rows."""

from __future__ import annotations

from collections.abc import Callable

from ...api.recording import RecordingClient
from ...basics.errors import Data, Options
from ...host.scratch import Scratch, url_of
from ..session import Session
from .cluster import ScratchCluster
from .launcher import joining_step
from .row_list import ROWS
from .rows import rehearse


def run(params: Options, runner: Scratch, folder: str, say: Callable[[str], None]) -> Data:
    """``params`` and the result are those of _aether_rehearsal.

    ``folder``: has the JAR, and gets the saved state. ``say``: gets a line for each step.
    """
    nodes = params["nodes"]
    # Without the secret: making a certificate from it needs a library that the host may lack.
    connection = {"api_key": params["api_key"]}
    connection["endpoints"] = [f"{node['name']}={url_of(node)}" for node in nodes]
    with Session(connection, progress=say, folder=folder) as session:
        client = session.client = RecordingClient(session.endpoints, params["api_key"])
        secret = params["cluster_secret"]
        cluster = ScratchCluster(runner, nodes, session, secret, joining_step, params["adapter"])
        return rehearse(ROWS, cluster, client)
