# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why the seats do not allow a change or a step, and which playbook helps."""

from __future__ import annotations

from ...basics.findings import Finding

REFUSALS = {
    "member_count": "Aether 1.0.0-rc4 runs with 3, 5, 7 or 9 members, and this would be %d (%s).",
    "below_floor": (
        "The cluster has formed with %d members, and Aether keeps at least that many. After a"
        " full_restart, with a downtime, it can shrink to three."
    ),
    "in_between": (
        "%s runs and is no healthy member: %s. Without a majority a node halts within a minute, and"
        " the playbook site then starts it. If it stays so, stop its service and run site."
    ),
    "no_adapter": (
        "%s runs without the admission adapter, as release 0.15.0 of the collection has installed"
        " it. So no member can join, restart or return. One full_restart, with a downtime, or one"
        " switchover converts the cluster."
    ),
    "vacant_seat": "%s is no healthy member. Run site, and then the same playbook again.",
    "open_seats": (
        "The cluster is to have %d members and has %d, so a member that stops could not return."
        " Run site, which finishes that growth."
    ),
    "outdated_plan": "The plan is out of date: %s. Run the playbook again.",
}


def refusal(code: str, *words: object) -> Finding:
    return Finding(code, REFUSALS[code] % words)
