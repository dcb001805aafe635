# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables that lift a refusal or allow a loss, each with a value that does so."""

from __future__ import annotations

import re
from typing import NamedTuple

from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    predictions,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import gathered
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import options

# All other overrides are true or false.
VALUES = {
    "aether_confirm_dead": "n3",
    "aether_deploy_allow": list(predictions.PREDICTIONS),
    "aether_preflight_accept": ["heap"],
    "aether_state_allow": list(gathered.ALLOWABLE),
}
# Switches that are off by default, and choose a way instead of lifting a refusal.
NO_OVERRIDES = {
    *("aether_graceful", "aether_keep_source", "aether_recover"),
    *("aether_rollback", "aether_rollback_on_failure", "aether_stop_before_switch"),
    *("aether_tls", "aether_upgrade_packages", "aether_use_proxy"),
}
# These cannot stand beside every other one.
NEVER_OTHERS = {
    "aether_confirm_dead",  # refused for a member that runs, and else it says aether_remove_dead
    "aether_state_discard",  # restore_state would restore nothing
}


def _declared_overrides():
    """A variable counts as one if it is a switch that is off by default, or by its name."""
    declared = {name: spec for name, spec in options().items() if name.startswith("aether_")}
    switches = {name for name, spec in declared.items() if spec.get("default") is False}
    named = set(filter(re.compile("allow|accept|confirm|force|ignore|overwrite").search, declared))
    return sorted((switches | named) - NO_OVERRIDES)


OVERRIDES = {name: VALUES.get(name, True) for name in _declared_overrides()}


class Trials(NamedTuple):
    alone: dict
    with_others: dict
    with_own: dict


def trials(variable, given):
    """Return the given variables alone, with all other overrides, and with this one."""
    others = {name: OVERRIDES[name] for name in OVERRIDES.keys() - {variable} - NEVER_OTHERS}
    return Trials(given, {**others, **given}, {**given, variable: OVERRIDES[variable]})
