# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of a run that has made its plan."""

from __future__ import annotations

import time

from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState

THREE = ("n1", "n2", "n3")


def run_with(*steps, note="", runs=True, lock_age=0, **plan):
    """The run as n2 has it."""
    plan.update(steps=[step.as_data() for step in steps], baseline=THREE if runs else ())
    results = {
        "aether__plan": {"plan": {"change": "restart", "ran": {"org.example:cart:1": 2}, **plan}},
        "aether__host": {"unfinished_step": note, "active": runs},
        "aether__lock_verdict": {"run": "r", "at": time.time() - lock_age},
    }
    return RunState({"n2": results}, "n2")
