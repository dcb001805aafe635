# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lock tells other runs which playbook holds it."""

import json

import pytest

SCALE = "aether_artifact=org.example:cart:1.0.0 aether_instances=3"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("playbook", "options", "task"),
    [
        ("remove_node", "aether_remove=n3", "Find out what the change means for the host"),
        (
            "recover",
            "aether_yes=false",
            "Find out what the change means for the host",
        ),  # imports full_restart
        (
            "scale_slices",
            SCALE,
            "Scale the slice or apply the blueprint",
        ),
    ],
)
def test_the_lock_names_the_playbook(hosts, playbook, options, task):
    locks = []
    hosts.before(task, "n1", lambda: locks.append(json.loads(hosts["n1"].read("/run/aether.lock"))))
    hosts.run(f"pragmatica.aether.{playbook}", "-e", options)
    assert [lock["doing"] for lock in locks] == [playbook]
