# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What testinfra's tests of the scenarios ask a node, from its own host."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "tests" / "sandbox"))
from hosts import Pool  # noqa: E402
from strangers import reached_from  # noqa: E402


class Member:
    """The node of one host."""

    def __init__(self, host):
        self.host, self.name = host, host.check_output("hostname")

    def ask(self, path):
        return json.loads(self.host.check_output("curl -sf http://127.0.0.1:8080%s", path))

    def status_of(self, path):
        """The HTTP status of a GET on the application's port."""
        url = f"http://127.0.0.1:8070{path}"
        return int(self.host.check_output("curl -so /dev/null -w %s %s", "%{http_code}", url))

    def ports_open_to(self, source):
        """Name the node's ports that another host of the scenario reaches."""
        return reached_from(Pool("mol-" + os.environ["MOLECULE_SCENARIO_NAME"]), source, self.name)

    def slices(self):
        """{artifact: states of its instances}."""
        return {entry["artifact"]: [i["state"] for i in entry.get("instances", [])] for entry in self.ask("/api/slices").get("slices", [])}


@pytest.fixture
def member(host):
    return Member(host)
