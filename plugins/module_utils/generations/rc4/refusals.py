# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why members of 1.0.0-rc4 are not changed, and which play helps."""

from __future__ import annotations

from ...basics.findings import Finding
from ...basics.times import utc
from ...cluster.model import Replacement

ANEW = "The playbook full_restart restarts all members, with a downtime. switchover has none."
NO_REQUEST = "its Aether version has no request for that"

REFUSALS = {
    "member_count": "Aether 1.0.0-rc4 runs with 3, 5, 7 or 9 members, and this would be %d (%s).",
    "in_between": (
        "%s runs and is no healthy member: %s. Without a majority a node halts within a minute, and"
        " the playbook site then starts it. If it stays so, stop its service and run site."
    ),
    "replacing": (
        "The cluster replaces %s by %s, and takes no other replacement before that ends, at %s at"
        " the latest. Run the same playbook again then. " + ANEW
    ),
    "cannot_replace": "The cluster cannot replace a member: %s. " + ANEW,
    "one_replacement": (
        "This restart needs %d replacements. By its sources, Aether 1.0.0-rc4 takes one between two"
        " full restarts: keep that for a host that fails. " + ANEW + " If rehearse answers"
        " second_replacement with yes for your JAR, set aether_repeated_replacements=true."
    ),
    "idle_member": (
        "%s has joined as a replacement and runs no slice, though instances are missing. The next"
        " replacement may not get any either. " + ANEW
    ),
    "vacant_seat": (
        "The member %s is not healthy, and a new node would take its seat. Run site, and then"
        " the same playbook again."
    ),
    "outdated_plan": "The plan is out of date: %s. Run the playbook again.",
    "no_meaning": "%s has no meaning on Aether 1.0.0-rc4. %s",
}


def refusal(code: str, *words: object) -> Finding:
    return Finding(code, REFUSALS[code] % words)


def replacing(record: Replacement) -> Finding:
    return refusal("replacing", record.old, record.new, utc(record.ends))


def never_ends(record: Replacement) -> Finding:
    why = "its record of %s and %s stays open (%s)"
    return refusal("cannot_replace", why % (record.old, record.new, record.reason or record.phase))
