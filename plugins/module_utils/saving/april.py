# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Opens the states that were saved from a cluster of the April builds.

Later versions of Aether cannot load their slices (docs/product.md 9). So only the settings of
such a state are restored.
"""

from __future__ import annotations

import re

from ..basics.names import base
from .difference import DEPLOYMENT_NOTE
from .saved import Saved
from .state import State, dormant

API = "v1"  # in the manifest of such a state
OWN_NOTE = "scaling-cooldown/"  # begins the overrides that their autoscaler wrote
EXTRA_INSTANCES_NOTE = "aether-extra-instances"
NODE_OVERRIDE = re.compile(r"node/[^/]+/.+", re.S)  # later versions show none for a single node


def restorable_part(saved: Saved) -> State:
    """Return what a cluster can get back of a saved state."""
    state = saved.state
    if saved.api != API:
        return state
    overrides = {key: value for key, value in state.overrides.items() if _is_setting(key)}
    return State(thresholds=state.thresholds, levels=state.levels, overrides=overrides)


def applications_to_rebuild(saved: Saved) -> list[str]:
    """Name the applications that ``restorable_part`` leaves out, and that ran at the save."""
    if saved.api != API:
        return []
    asleep = dormant(saved.state)
    return sorted({base(kept.id) for kept in saved.state.blueprints if kept.id not in asleep})


def _is_setting(key: str) -> bool:
    """Tell whether an override is for all nodes, and is no note about an application."""
    is_note = DEPLOYMENT_NOTE.fullmatch(key) or key == EXTRA_INSTANCES_NOTE
    return not (is_note or key.startswith(OWN_NOTE) or NODE_OVERRIDE.fullmatch(key))
