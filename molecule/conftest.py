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

CURL = (
    "curl -sf --cacert /opt/aether/launcher/ca.pem"
    ' -H "X-API-Key: $(cut -d: -f1 /etc/aether/api-keys)"'
    " https://$(hostname -I | cut -d' ' -f1):%s%s"
)


class Member:
    """The node of one host."""

    def __init__(self, host):
        self.host = host
        self.name = host.check_output("hostname")

    def ask(self, path, port=8080):
        return json.loads(self.host.check_output(CURL, str(port), path))

    def voters(self):
        """Return the ids that have a seat. No change of the seats may be under way."""
        status = self.ask("/api/v1/nodes/status/" + self.ask("/health/live")["nodeId"])
        assert status["voterReconfiguration"]["stage"] == "STABLE"
        return sorted(status["voterReconfiguration"]["installedVoters"])

    def admitted(self):
        lines = self.host.file("/opt/aether/launcher/members").content_string.splitlines()
        return [line.split()[0] for line in lines]

    def instances(self):
        """Return the states of the instances of each slice, by its name."""
        return {
            entry["artifact"].split(":")[1]: [instance["state"] for instance in entry["instances"]]
            for entry in self.ask("/api/v1/slices")["slices"]
        }

    def serves_the_shop(self):
        return all(name in self.ask(f"/{name}", 8070)["from"] for name in ("cart", "checkout"))

    def ports_open_to(self, source):
        """Name the node's ports that another host of the scenario reaches."""
        return reached_from(Pool("mol-" + os.environ["MOLECULE_SCENARIO_NAME"]), source, self.name)


@pytest.fixture
def member(host):
    return Member(host)
