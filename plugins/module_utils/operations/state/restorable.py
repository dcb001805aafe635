# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What would Aether refuse of a state? It can be asked before any cluster is built."""

from __future__ import annotations

from dataclasses import replace

from ...api.untrusted import printable
from ...basics.findings import Finding
from ...cluster.applications.blueprints import few_instances
from ...saving.agreement import node_of
from ...saving.state import State


def not_restorable(state: State) -> list[Finding]:
    """Refusals for all that a cluster would not take of ``state``."""
    text = (
        "The configuration override %s is only for %s, and would end with its next process. Put it"
        " into aether_config of that host, and remove it with aether_settings."
    )
    lost = [node_of(name) for name in sorted(lost_overrides(state))]
    own = [Finding("node_override", printable(text % (key, node))) for node, key in lost]
    return [*too_few_instances(state), *own]


def too_few_instances(state: State) -> list[Finding]:
    found = []
    for blueprint in state.blueprints:
        remedy = f"Deploy the blueprint {blueprint.id} with more, and save the state again."
        for part in blueprint.slices:
            fewest = max(1, part.instances)  # a lower running count is raised
            wrong = few_instances(part.artifact, fewest, part.own_minimum or 0)
            found += [replace(finding, remedy=remedy) for finding in wrong]
    return found


def lost_overrides(state: State) -> set[str]:
    """Configuration overrides for single nodes, which Aether does not keep."""
    return {key for key in state.overrides if node_of(key)[0]}
