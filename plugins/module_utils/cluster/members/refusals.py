# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why a change of members is refused, and what to do then."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ...basics.findings import Finding
from ..look import Look
from .launch_rules import SIZES
from .plan import Step, Want
from .seats import Seats
from .situation import Situation

FOREIGN = ("foreign", "wrong_id", "runs_twice")  # nodes that must not run
# Ends a refusal whose remedy depends on the state of the members. A plan puts that remedy in its
# place (operations/members/plan/refusal_advice.py).
ASK_STATUS = "Run status, which prints the command that helps."
MAY_BE_ONLY_COPY = (
    "Stop the service only if the other members answer: it may have the only copy of the state."
)
STILL_CONNECTED = (
    "%s is still connected to the members: it runs, or died less than half a minute ago."
)

REFUSALS = {
    # What the operator wants
    "no_member": (
        "%s is not in aether_nodes, and is no member of the cluster. Check the id: status shows the"
        " members. A member that was removed already needs no second removal."
    ),
    "no_name": "Name the %s.",
    "not_fenced": (
        "Two nodes with one id must never run, so a replacement needs -e aether_old_host=NAME or"
        " -e aether_confirm_dead=%s."
    ),
    "all": "This would remove every member. To give up a cluster, run uninstall.",
    "grow": "%s is in the inventory and not in the peer lists of the running members.",
    "has_majority": "The cluster has its majority. To restart all nodes, use full_restart.",
    # Nodes that must not run
    "not_in_inventory": (
        "The inventory lacks %s, which the members' peer lists name and no member is connected to."
    ),
    "still_alive": (
        f"{STILL_CONNECTED} Do not stop it, because the majority may need it. Check its address in"
        " the inventory, and that ssh reaches its host. Leave out aether_remove_dead and"
        " aether_confirm_dead, and run the playbook again."
    ),
    # Hosts
    "dead": (
        "%s does not run, and its host is unreachable. The node could return with its old peer"
        " list. If the host can come back, start it. If it is gone for good, add"
        " -e aether_remove_dead=true."
    ),
    "unreachable": (
        "%s is unreachable. Fix its host, or correct its address in the inventory, and run the"
        " playbook again."
    ),
    "left_out": "--limit leaves out %s, which this change needs. Run the playbook without --limit.",
    "silent": (
        "%s: the service runs, but does not answer this controller. Correct"
        " aether_management_port in the inventory, or open that port in the firewall."
        f" {MAY_BE_ONLY_COPY}"
    ),
    "hung": (
        "%s: the node hangs, also on its own host. The playbook site restarts it if the other"
        " members have a majority, or most hosts have saved the state. Otherwise it may have the"
        " only copy of the state: to give that up, stop its service, and run site."
    ),
    "no_release": (
        "%s does not have the version of aether_release. Set aether_jar to its JAR instead."
    ),
    "disk": "The disk of %s is full: a step needs 100 MB. Free space, and run the playbook again.",
    "another_cluster": (
        "The peer list on the host of %s names no other host of this cluster: its node belongs"
        " to another one. Correct its address in the inventory."
    ),
    "interrupted": (
        "A playbook was interrupted after it had stopped all nodes, and the cluster does not have"
        " its state. Run %s with the same options as before. To start over with an empty cluster"
        " instead, move aether_keeper_dir away on every host."
    ),
    # The cluster as it runs now
    "no_cluster": "No node of the inventory answers. Start the cluster with site.",
    "no_majority": (
        "The cluster has no healthy majority. %s If a member was lost just now, a new leader"
        " needs half a minute."
    ),
    "no_margin": "The majority needs every member in sync, so none can restart.",
    "vanished": (
        "%s ran before this change, and does not run any more. The playbook status names the cause."
        " Keepers restore an application that the cluster has removed; without them, run deploy."
    ),
    "starting": (
        "%s is not ready. A write during the start of a node leaves it out of sync. Wait until"
        " it is ready, or stop it."
    ),
    # The seats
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
        " Run site, or replace_node if a host is dead."
    ),
    "outdated_plan": "The plan is out of date: %s. Run the playbook again.",
}
# Their remedy depends on the members. refusal_advice.py puts it in the place of ASK_STATUS.
ASKING_STATUS = {"not_fenced", "grow", "not_in_inventory", "no_majority", "no_margin"}
OUTDATED = (
    "The inventory lacks %s, and may be outdated: the members' peer lists name each, and are"
    " connected to it. Use the current inventory, or add each host to aether_nodes, also if you"
    " want to remove it. A host that was lost just now shows as dead within two minutes."
)
LEFT_OUT_OF_RESTART = (
    "The inventory lacks %s, which the members' peer lists name and no member is connected to. If a"
    " host can come back, put it back into aether_nodes. If it is gone for good, add"
    " -e aether_confirm_dead=%s."
)
OUTLIVES_RESTART = (
    f"{STILL_CONNECTED} It must not run beside the new cluster. If ssh reaches its host, keep that"
    " in aether_nodes, and leave out aether_remove_dead and aether_confirm_dead. Otherwise stop its"
    " service for good. Then run the playbook again."
)
PUT_BACK = (
    "Do not stop it, because the majority may need it. Put %s back into aether_nodes, also for a"
    " removal. Leave out aether_remove_dead and aether_confirm_dead, and run the playbook again."
)
NO_NEW_HOST = (
    "%s runs on the host that the inventory names for it. To replace that host, first give %s a new"
    " host: put its address into the inventory, and run the playbook again."
)
NAMES = {
    "remove": "members to remove: -e aether_remove=ID",
    "replace": "member to replace: -e aether_replace=ID",
}
# What overrides a refusal.
OPTIONS = {
    "not_fenced": "aether_confirm_dead",
    "dead": "aether_remove_dead",
    "starting": "allow_starting: true",
}
ROTATION = (
    "Rotate a key in two steps. First add the new key to aether_api_keys, and run rolling_restart."
    " Then set aether_api_key to it, run monitoring if you have an exporter, remove the old key,"
    " and run rolling_restart again."
)

IS_DOWN = (
    "The cluster is down, and the host of {names} does not answer. A new cluster needs at least"
    " three hosts, and all of them must be up. If that host can come back, start it, and run site."
)
STOPS_ALL = (
    "The host of {names} does not answer, and this change forms a new cluster, which needs all of"
    " its hosts. If that host can come back, start it first."
)


class Refused(Exception):
    """Ends the planning. ``args``: the refusals."""


def refusal(code: str, *words: object) -> Finding:
    return Finding(code, REFUSALS[code] % words)


def found(**cases: Collection[str] | bool) -> list[Finding]:
    """The refusals with these codes, if their case applies. A case may be nodes, or a reason."""
    refusals = []
    for code, nodes in cases.items():
        if nodes:
            names = nodes if isinstance(nodes, (str, bool)) else ", ".join(nodes)
            sentence = REFUSALS[code].replace("%s", str(names))
            remedy = ASK_STATUS if code in ASKING_STATUS else ""
            refusals.append(Finding(code, sentence, OPTIONS.get(code), remedy=remedy))
    return refusals


def refuse(refusals: Sequence[Finding] = (), **cases: Collection[str] | bool) -> None:
    """Raise Refused if there are refusals. ``cases``: see ``found``."""
    refusals = [*refusals, *found(**cases)]
    if refusals:
        raise Refused(*refusals)


def causes_first(refusals: Sequence[Finding]) -> list[Finding]:
    """Begin with an inventory that lacks members, which explains many other refusals."""
    return sorted(dict.fromkeys(refusals), key=lambda finding: finding.code != "not_in_inventory")


def not_in_inventory(look: Look, nodes: Collection[str]) -> list[Finding]:
    """Refuse because of members that only the peer lists have. Those that run are not given up."""
    if any(node in look.absent_running for node in nodes):
        return [Finding("not_in_inventory", OUTDATED % ", ".join(look.absent_running))]
    return found(not_in_inventory=sorted(nodes))


def _unknown_names(cluster: Situation) -> list[str]:
    """Find the ids in the command that name no member."""
    want = cluster.want
    known = {*cluster.look.ids, *cluster.not_in_inventory, *cluster.observed.listed_names}
    if want.phase:  # the interrupted full restart may have written the new peer lists
        known.update(want.gone)
    # A member that was declared dead may have left the peer lists in an interrupted replacement.
    replaced = [want.replace] if want.replace and want.replace not in want.gone else []
    return [node for node in (*want.remove, *want.only, *replaced) if node not in known]


def wrong_names(cluster: Situation) -> list[Finding]:
    want, replaces = cluster.want, cluster.want.change == "replace"
    is_named = bool(want.replace if replaces else want.remove or want.change != "remove")
    refusals = found(
        no_member=_unknown_names(cluster),
        no_name="" if is_named else NAMES[want.change],
        all=not cluster.staying,
    )
    if replaces and not refusals and want.replace not in want.gone:
        refusals += _not_fenced(cluster)
    return refusals


def _not_fenced(cluster: Situation) -> list[Finding]:
    node = cluster.want.replace
    if node in cluster.lists:
        return [Finding("not_fenced", NO_NEW_HOST % (node, node))]
    return found(not_fenced=node)


def wrong_nodes(
    cluster: Situation, gone: Collection[str], alive: Collection[str], codes: Sequence[str]
) -> list[Finding]:
    """Refusals because of nodes that must not run, or that differ from the inventory.

    ``gone``: peer lists may still name these. ``alive``: those of them that run. ``codes``: of
    findings about members that refuse the change.
    """
    want = cluster.want
    dead = cluster.not_in_inventory.intersection(want.remove, want.gone)
    unknown = cluster.not_in_inventory.difference(gone, dead)
    reported = _one_for_the_key([r for r in cluster.look.reasons if r.code in codes])
    return [*reported, *_of_unknown(cluster, unknown), *_of_alive(cluster, alive)]


def _of_unknown(cluster: Situation, nodes: Collection[str]) -> list[Finding]:
    """Refuse because of members that the inventory lacks. A full restart can leave them out."""
    is_dead = bool(nodes) and set(nodes).isdisjoint(cluster.look.absent_running)
    if is_dead and cluster.want.change == "full_restart":
        names = sorted(nodes)
        sentence = LEFT_OUT_OF_RESTART % (", ".join(names), ",".join(names))
        return [Finding("not_in_inventory", sentence)]
    return not_in_inventory(cluster.look, nodes)


def _of_alive(cluster: Situation, nodes: Collection[str]) -> list[Finding]:
    """Refuse because of nodes that were declared dead. Only a full restart can spare them."""
    names = ", ".join(sorted(nodes))
    if nodes and cluster.want.change == "full_restart":
        return [Finding("still_alive", OUTLIVES_RESTART % names)]
    if lacking := sorted(set(nodes).difference(cluster.look.ids)):
        sentence = f"{STILL_CONNECTED % names} {PUT_BACK % ', '.join(lacking)}"
        return [Finding("still_alive", sentence)]
    return found(still_alive=names)


def still_running(seats: Seats, name: str) -> list[Finding]:
    """Refuse a start beside a voter that may be healthy again in a moment, or is still heard."""
    if seats.ids.get(name) in seats.voters:
        return [refusal("in_between", name, seats.look.members[name].trouble or "it ends")]
    heard = {seats.name(voter) for voter in seats.voters if voter not in seats.dead}
    return found(still_alive=[name] if name in heard else ())


def _one_for_the_key(findings: Sequence[Finding]) -> list[Finding]:
    """All members that reject the key in one refusal, with the way to a new key."""
    others = [finding for finding in findings if finding.code != "unauthorized"]
    nodes = ", ".join(str(finding.node) for finding in findings if finding not in others)
    text = "The API key is missing or wrong for %s. Set aether_api_key to a current key. %s"
    return [Finding("unauthorized", text % (nodes, ROTATION)), *others] if nodes else others


def with_removed(members: Sequence[str], want: Want) -> str:
    """Name the members that a change would leave, and those that it removes."""
    without = f", without {', '.join(want.remove)}" if want.remove else ""
    return ", ".join(members) + without


def wrong_hosts(cluster: Situation, steps: Sequence[Step]) -> list[Finding]:
    """Refusals because of steps on hosts that are unreachable, or not in the play."""
    observed = cluster.observed
    changed = {step.node for step in steps}
    lost = [i for i in observed.unreachable if i in changed and i not in observed.limited]
    members = cluster.look.in_peer_lists
    dead = [i for i in lost if i in cluster.want.remove and i not in cluster.lists]
    down = [i for i in lost if i in members and i not in (*dead, *cluster.lists)]
    host_down = Finding("unreachable", f"{', '.join(down)} is unreachable.", remedy=ASK_STATUS)
    return [
        *found(dead=dead, unreachable=[i for i in lost if i not in (*dead, *down)]),
        *([host_down] if down else []),
        *found(left_out=[i for i in observed.limited if i in changed]),
    ]


def error_at_the_end(cluster: Situation) -> list[str]:
    """Warn that the run fails at its last check, because a member stays down."""
    stays_down = set(cluster.left_out).difference(cluster.observed.limited)
    warning = f"So the playbook ends with an error, after its other work. {ASK_STATUS}"
    return [warning] if stays_down else []


def unsafe_to_write(look: Look, allow_starting: bool = False) -> list[Finding]:
    """Refusals of any write to the cluster now."""
    if look.is_majority_unconfirmed:
        return not_in_inventory(look, look.absent)
    starting = [view.id for view in look.answering if not view.ready]
    return found(no_majority=look.why_not("majority"), starting=not allow_starting and starting)


def way_without(lost: Sequence[str], others: int, is_down: bool) -> str:
    """Write the sentences before the command that forms a cluster without these silent members.

    ``others``: the number of hosts that are left.
    """
    names = ", ".join(lost)
    problem = (IS_DOWN if is_down else STOPS_ALL).format(names=names)
    command = "run this command" if is_down else "run this command with your other options"
    return f"{problem} To go on without {names}, {_fit_size(others)}{command}."


def _fit_size(hosts: int) -> str:
    """Say how to get a number of hosts with which a cluster forms. Empty if this is one."""
    missing = min((size - hosts for size in SIZES if size >= hosts), default=0)
    if not missing:
        return ""
    new_hosts = "one new host" if missing == 1 else f"{missing} new hosts"
    addition = f"add {new_hosts} to the cluster's group in the inventory"
    if hosts > min(SIZES):
        return f"{addition}, or one more member to aether_remove. Then "
    return f"{addition}. Then "
