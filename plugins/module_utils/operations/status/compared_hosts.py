# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ``status`` says of the comparison of the hosts with the inventory."""

from __future__ import annotations

import math
import shlex
from collections.abc import Sequence

from ...basics.findings import ERROR, Finding
from ...cluster.look import Look
from ...cluster.members.host import Host
from ...cluster.members.setting_changes import setting_changes
from ..members.plan.comparison import Comparison, merged
from .attention import flagged

# These cause other findings, or have other plays refused. They are told without a majority, too.
CAUSES = ("not_ours", "missing_jar", "overridden", "masked", "newer_release", "firewall")

TLS_EFFECTS = ("tls", "silent")
TLS_CHANGED = (
    "The members run {running} TLS, and aether_tls says otherwise, so their health is unknown. If"
    " that is a mistake, correct aether_tls. Otherwise all members must restart at once, which"
    " stops every slice."
)


def with_hosts(others: Sequence[Finding], found: Comparison, look: Look) -> list[Finding]:
    """All that needs attention, in the order in which the plays help."""
    unfit = [finding for finding in found.unfit if finding.level == ERROR]
    refused = {("not_applied", finding.node) for finding in unfit}  # so no restart is advised
    findings = [one for one in found.findings if (one.code, one.node) not in refused]
    told = merged(findings)
    first = [*found.lost_jars, *merged(unfit)]
    first += [entry for entry in told if entry.code in CAUSES]
    last = [entry for entry in told if entry.code not in CAUSES and look.holds("majority")]
    return [*first, *others, *last]


def stale_locks(hosts: Sequence[Host]) -> list[Finding]:
    """One finding for each run that has died, and whose lock keeps other controllers out."""
    hosts_by_run: dict[str, list[Host]] = {}
    for host in hosts:
        if host.state.stale_lock:
            hosts_by_run.setdefault(host.state.stale_lock["run"], []).append(host)
    return [
        flagged("stale_lock", _describe_lock(locked), run=shlex.quote(run))
        for run, locked in hosts_by_run.items()
    ]


def _describe_lock(hosts: Sequence[Host]) -> str:
    lock = hosts[0].state.stale_lock
    minutes = math.ceil(max(host.state.stale_lock["left"] for host in hosts) / 60)
    return (
        f"A run has died, or no longer reaches {', '.join(host.id for host in hosts)}:"
        f" '{lock['doing']}' by {lock['owner']}, since {lock['since']}. Its lock keeps other"
        f" controllers out for {minutes} min. Run that playbook again with the option below,"
        " or only break the lock and repair the cluster."
    )


def guest_lines(hosts: Sequence[Host]) -> list[str]:
    """Name the addresses that the packet filters admit only for a while. That needs no remedy."""
    guests = {host.id: host.state.firewall.get("guests", ()) for host in hosts}
    addresses = sorted({address for of_host in guests.values() for address in of_host})
    if not addresses:
        return []
    members = ", ".join(member for member, of_host in guests.items() if of_host)
    return [
        f"The packet filter of {members} admits {', '.join(addresses)} for now. A playbook admits"
        " new hosts for ten minutes, to check them."
    ]


def not_compared(hosts: Sequence[Host], has_disks: bool) -> list[str]:
    """Lines about what was left out."""
    left = [host for host in hosts if not host.is_compared]
    if not left:
        text = "The JARs on the hosts were not compared: this task does not reach their disks."
        return [] if has_disks else [text]
    reasons = [host.not_seen for host in left if host.not_seen]
    why = next(iter(reasons), "the playbook has not looked there as root")
    which = "The host of %s was" % ", ".join(host.id for host in left)
    return [
        "%s not compared with the inventory (%s)."
        % ("The hosts were" if len(left) == len(hosts) else which, why),
    ]


def with_tls_change(others: Sequence[Finding], look: Look, hosts: Sequence[Host]) -> list[Finding]:
    """If the inventory turns TLS on or off, put one finding in the place of each member's error.

    The files tell it, because a handshake with a plain port may only time out.
    """
    running = [host for host in hosts if host.state.active]
    if look.answering or not (running and all(map(_has_other_tls, running))):
        return list(others)
    turns_on = "=https:" in running[0].endpoint
    sentence = TLS_CHANGED.format(running="without" if turns_on else "with")
    change = flagged("tls_changed", sentence, before="false" if turns_on else "true")
    return [*(entry for entry in others if entry.code not in TLS_EFFECTS), change]


def _has_other_tls(host: Host) -> bool:
    changes = setting_changes(host, host.wanted.setting_digests)
    return "cluster.tls" in (*changes.added, *changes.changed, *changes.removed)
