# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Variables that say what one run is to do, and the plays on which they have an effect.

Other variables describe the cluster, or allow something. A pipeline may give those to every play.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping

RESTARTS = ("full_restart", "recover")
# Each of them may form the cluster anew.
OF_MEMBERS = (
    *("remove_node", "add_node", "replace_node", "rolling_restart", "upgrade", "site"),
    "rolling_reboot",
    *RESTARTS,
)
# They write to the cluster through its API, for all members at once.
OF_CLUSTER = ("deploy", "undeploy", "scale_slices", "thresholds", "restore_state")
# The first play of each is the one that a message names.
WISHES: Mapping[str, tuple[str, ...]] = {
    "aether_" + name: plays
    for names, plays in {
        "artifact instances rollback_on_failure": ("scale_slices",),
        "auto_revert healthy_deadline jars min_healthy_time": ("deploy", "switchover"),
        "release_file revert_after": ("deploy", "switchover"),
        "blueprint": ("deploy", "scale_slices", "undeploy", "switchover"),
        "capacity_file fail_on window_seconds": ("capacity",),
        "check_path": ("deploy", *OF_MEMBERS, "switchover", "status", "monitoring"),
        "from to keep_source observe_seconds rollback stop_before_switch": ("switchover",),
        "confirm_dead": ("replace_node", *OF_MEMBERS, "uninstall"),
        "remove_dead": OF_MEMBERS,
        "pause trial_seconds": ("rolling_restart", *OF_MEMBERS),
        "report_dir window": ("rolling_restart", *OF_MEMBERS, "switchover"),
        "maintenance_tasks reboot upgrade_packages": ("rolling_reboot", *RESTARTS),
        "migration_retry": ("migrations",),
        "old_host": ("replace_node",),
        "prune": ("deploy", "scale_slices", "switchover"),
        "purge": (*OF_MEMBERS, "keeper"),
        "release": ("upgrade", *OF_MEMBERS, "preflight", "status", "switchover"),
        "remove": (*OF_MEMBERS, "preflight"),
        "remove_states": ("uninstall",),
        "replace": ("replace_node", *OF_MEMBERS),
        "restart_hook": RESTARTS,
        "since": ("rolling_restart", "rolling_reboot"),
        "state_host": ("restore_state",),
        "state_path": ("restore_state", "save_state"),
        "thresholds": ("thresholds",),
    }.items()
    for name in names.split()
}


def plays_for(name: str) -> tuple[str, ...]:
    """Empty if the variable is no wish."""
    return WISHES.get(name, ())


def wishes_of(plays: Collection[str]) -> list[str]:
    return [name for name, known in WISHES.items() if set(known) & set(plays)]
