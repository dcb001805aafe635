# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks of release 0.3.2 that name their endpoints meet a cluster of today."""

from __future__ import annotations

import pytest
from support.plays.released_playbook import formed_hosts, results

ARTIFACT, BLUEPRINT, STATE = (
    "pragmatica.aether.aether_" + name for name in ("artifact", "blueprint", "state")
)
JAR = "my-slice-1.0.0.jar"
pytestmark = [pytest.mark.slow, pytest.mark.processes]


def test_what_was_uploaded_with_endpoints_is_applied_and_saved(tmp_path):
    artifact = "org.example:direct:1.0.0"
    slices = [{"artifact": artifact, "instances": 3}]
    application = {"id": "org.example:app:1.0.0", "slices": slices, "stable_for": 0.1}
    saving = {"state": "saved", "path": "new", "allow": ["blueprint", "override"]}
    with formed_hosts(tmp_path) as hosts:
        endpoints = {"endpoints": hosts.cluster.endpoint_list()}
        jar = {"artifact": artifact, "src": str(tmp_path / JAR)}
        tasks = [
            {"name": "upload", ARTIFACT: {**jar, **endpoints}},
            {"name": "apply", BLUEPRINT: {**application, **endpoints}},
            {"name": "save", STATE: {**saving, **endpoints}},
        ]
        found = results(hosts, tasks)
    assert not found["upload"].get("warnings")
    assert not found["apply"]["failed"], found["apply"]["msg"]
    assert list(found["save"]["state"]["artifacts"]) == [artifact]
