# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The headings of a switchover, and its advice after a failure."""

from dataclasses import asdict, fields

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.standby import Standby
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover import steps
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover.plan import (
    plan_switchover,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.switchover.sides import (
    Request,
    Side,
    SideHost,
    Survey,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.running import (
    Run,
    Switchover,
)


def planned(blue, green, **request):
    source, target = (
        Side(group, [SideHost(group, note=Standby(phase), runs=True)], Survey())
        for group, phase in (("blue", blue), ("green", green))
    )
    return plan_switchover(source, target, Request(**request)).stages, source, target


@pytest.mark.parametrize(
    ("blue", "green", "asked", "traffic"),
    [
        ("active", "active", {}, "blue,blue,blue,blue,blue,blue and green,green,green"),
        ("active", "standby", {"stop_before_switch": True}, "blue,blue,blue"),
        ("kept", "promoted", {}, "green,green,green,green,green"),
        ("active", "kept", {"rollback": True}, "blue,blue,blue and green,green"),
        ("kept", "active", {}, "green,green"),
    ],
)
def test_each_step_of_the_plan_has_a_heading_with_the_traffic(blue, green, asked, traffic):
    stages, source, target = planned(blue, green, **asked)
    headings = list(dict.fromkeys(steps.headings(stages, source, target).values()))
    lines = steps.plan_lines(stages, "blue", "green")
    assert headings == [
        f"Step {line.split('.')[0]} of {len(lines)}:{line.split('.')[1]} (traffic: {side})"
        for line, side in zip(lines, traffic.split(","), strict=True)
    ]


@pytest.mark.parametrize(
    ("failed", "traffic", "can_cancel"),
    [
        ("build", "blue keeps the traffic", False),
        ("copy", "blue keeps the traffic", True),
        ("compare", "blue keeps the traffic", True),
        ("close", "Both blue and green may get traffic", True),
        ("stop", "green has the traffic", False),
    ],
)
def test_the_advice_after_a_failure(failed, traffic, can_cancel):
    stages = planned("active", "standby")[0]
    empty = Switchover(*[()] * len(fields(Switchover)))
    plan = {**asdict(empty), "source": "blue", "target": "green", "stages": stages}
    variables = {
        "groups": {"blue": ["n1"], "green": ["g1"]},
        "aether__switchover": plan,
        "aether__passed": stages[: stages.index(failed)],
    }
    advice = list(Run({"n1": variables, "g1": variables}, "g1").advice(Inventory({})))
    assert advice[0].startswith(traffic)
    cancel = "-e aether_from=green -e aether_to=blue -e aether_rollback=true"
    assert advice[-1].endswith(cancel) is can_cancel
