# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every finding of ``status``, and the play after which it is gone.

tests/unit/module_utils/operations/status/test_advice.py has a case for each play of each row: it
causes the finding, runs the command that ``status`` has printed, and asks again.
"""

from __future__ import annotations

from typing import NamedTuple

SITE, RESTART, FULL_RESTART = "site", "rolling_restart", "full_restart"
APPLY = "scale_slices -e aether_blueprint=FILE"
# The cluster may have another version of the application by now.
RESTORE = "restore_state {state} -e aether_state_overwrite=true"
DISCARD = "restore_state {state} -e aether_state_discard=true"
NO_PLAY = ""  # the sentence says what to do


class Remedy(NamedTuple):
    """A play with its options. The finding has the values for the braces."""

    play: str
    in_standby: str | None = None  # the same on the side of a pair that has no traffic


BY_HAND = Remedy(NO_PLAY)
DEPLOY = Remedy(
    "deploy -e aether_blueprint=FILE",
    in_standby="deploy -e aether_blueprint=FILE -e aether_allow_standby=true",
)
# Only a switchover adds members to a cluster in standby.
ADD = Remedy("add_node", in_standby=NO_PLAY)

REMEDIES = {
    # Members that do not answer
    "down": Remedy(SITE),
    "hanging": Remedy(SITE),
    "hung": BY_HAND,
    "silent": BY_HAND,
    "error": BY_HAND,
    "out_of_reach": BY_HAND,
    "unauthorized": BY_HAND,
    "tls": BY_HAND,
    "not_aether": BY_HAND,
    "release": BY_HAND,
    "foreign": BY_HAND,
    "wrong_id": BY_HAND,
    "runs_twice": BY_HAND,
    "id_changed": BY_HAND,
    # Members that are not healthy. site stops no node that answers.
    "not_ready": BY_HAND,
    "no_state": BY_HAND,
    "no_quorum": BY_HAND,
    "no_leader": BY_HAND,
    "dead_leader": BY_HAND,
    "two_leaders": BY_HAND,
    "split_views": BY_HAND,
    "deposed": BY_HAND,
    "not_on_duty": BY_HAND,
    "keeps_crashing": BY_HAND,
    # Who the members are
    "not_added": ADD,
    "not_in_inventory": BY_HAND,
    "not_removed": Remedy("remove_node -e aether_remove={nodes} -e aether_remove_dead=true"),
    "not_replaced": Remedy("replace_node -e aether_replace={node} -e aether_confirm_dead={nodes}"),
    "still_alive": Remedy("replace_node -e aether_replace={node} -e aether_old_host={node}-old"),
    "lost_hosts": Remedy("recover -e aether_remove={nodes} -e aether_remove_dead=true"),
    "not_stopped": BY_HAND,
    # The cluster as a whole
    "halted": Remedy(SITE),
    "halting": Remedy(SITE),
    "forming": Remedy(SITE),
    "open_seats": Remedy(SITE),
    "no_adapter": Remedy(FULL_RESTART),
    "failed_migration": Remedy("migrations -e aether_migration_retry={database}"),
    "operator_warning": BY_HAND,
    "unset_override": BY_HAND,
    # Entities, streams and durable topics
    "data_not_served": Remedy(SITE),
    "copy_missing": Remedy(SITE),
    "copy_damaged": Remedy(SITE),
    "copy_stuck": Remedy(SITE),
    "log_stopped": Remedy(SITE),
    "leftover_copy": Remedy(SITE),
    "copies_unread": BY_HAND,
    "archive_trouble": BY_HAND,
    "archive_behind": BY_HAND,
    "not_archived": Remedy(RESTART),
    "restart_due": Remedy(FULL_RESTART),
    # Slices
    "removed": Remedy(APPLY),
    "removed_but_saved": Remedy("restore_state"),
    "does_not_start": DEPLOY,
    "given_up": BY_HAND,
    "no_room": Remedy("scale_slices -e aether_artifact={artifact} -e aether_instances={count}"),
    "application_fails": BY_HAND,
    "moving": BY_HAND,
    "downgraded": DEPLOY,
    "unfinished_deploy": DEPLOY,
    "fewer_instances": Remedy(SITE),
    "unheld_count": Remedy(SITE),
    "unknown_minimum": Remedy(DEPLOY.play),
    "slice_instances": BY_HAND,
    # Routes and topics
    "lost_routes": Remedy(FULL_RESTART),
    "unread_routes": BY_HAND,
    "unsubscribed": BY_HAND,
    # The lock, keepers and certificates
    "stale_lock": Remedy("site -e aether_break_lock={run}"),
    "no_keeper": Remedy("keeper"),
    "not_saved": Remedy("keeper"),
    "not_copied": Remedy("keeper"),
    "not_restored": Remedy("restore_state"),
    "lost_state": Remedy(RESTORE),
    "unwanted_state": Remedy(DISCARD),
    "interrupted": Remedy("{command}"),
    "damaged_state": BY_HAND,
    "newer_release": BY_HAND,
    "node_certificate": Remedy(RESTART),
    "invalid_certificate": Remedy(f"{RESTART} -e aether_validate_certs=false"),
    "own_certificate": BY_HAND,
    "authority_certificate": BY_HAND,
    # Hosts that differ from the inventory
    "not_ours": BY_HAND,
    "missing_jar": Remedy(SITE),
    "firewall": Remedy(SITE),
    "former_address": Remedy(RESTART),
    "former_addresses": Remedy(FULL_RESTART),
    "not_applied": Remedy(RESTART),
    "not_enabled": Remedy(RESTART),
    "other_release": Remedy("upgrade"),
    "other_secret": Remedy(FULL_RESTART),
    "tls_changed": Remedy(f"{FULL_RESTART} -e aether_tls_before={{before}}"),
    "other_tls": Remedy(FULL_RESTART),
    "ports_turn": Remedy(FULL_RESTART),
    "api_open": Remedy(FULL_RESTART),
    "overridden": BY_HAND,
    "masked": BY_HAND,
    "keeper_disabled": Remedy("keeper"),
    "other_environment": BY_HAND,
    "left_behind": BY_HAND,
    "disk": BY_HAND,
    "other_jar": BY_HAND,
    "no_artifact": BY_HAND,
}


def play_for(code: str, *, in_standby: bool = False) -> str:
    """Return the play that ends a finding, with its options. Empty if there is none."""
    remedy = REMEDIES.get(code, BY_HAND)
    if in_standby and remedy.in_standby is not None:
        return remedy.in_standby
    return remedy.play


def command_for(play: str, start: str) -> str:
    """Return the line that runs a play. ``start``: ansible-playbook with this run's options."""
    return f"{start} pragmatica.aether.{play}"
