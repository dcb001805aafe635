# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a change of members ends: what has changed, the last table, and the notes below it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ansible import constants as C

from ...module_utils.api.redaction import without_query
from ...module_utils.cluster.members.plan import Step
from ...module_utils.cluster.report import VERSION_LINE
from ...module_utils.operations.step_log import StepLog
from ..inventory.cluster import Inventory
from ..inventory.variables import HostVariables, Variables, as_list
from ..run_state import RegisteredPlan, RunState

DONE = {"restart": "restarted", "join": "started", "form": "started", "stop": "stopped"}
MAY_RETURN = (
    "The dead host of %s keeps its secrets and saved states, so change the secret and the passwords"
    " unless its disk is destroyed. If it ever boots again, disable its node and keeper first, or"
    " it may connect to the members."
)
STATES_STAY = "The saved states on %s stay, because most members lack one. They may have passwords."


def steps_done(run: RunState) -> Sequence[Step]:
    """Return the steps that have happened. A user's play may skip hosts that the plan has."""
    if run.plan.anew:  # a full restart changes all nodes, or fails
        return run.plan.steps
    return StepLog(C.DEFAULT_LOCAL_TMP).done(run.plan.steps, since=run.plan.at)


def _nodes_by_verb(
    steps: Sequence[Step], members: Sequence[str], dead: Sequence[str], verb_of_new: str
) -> dict[str, str]:
    """Map each verb to its nodes. A node's last step counts, and some steps change none."""
    verbs = {step.node: DONE[step.action] for step in steps if step.action in DONE}
    verbs.update({step.node: verb_of_new for step in steps if step.new})
    verbs.update({node: "removed" for node in (*verbs, *dead) if node not in members})
    return {
        verb: ", ".join(sorted(node for node in verbs if verbs[node] == verb))
        for verb in sorted(set(verbs.values()))
    }


def changed_members(
    steps: Sequence[Step], members: Sequence[str], dead: Sequence[str]
) -> list[str]:
    """Say in one line what the run has done."""
    nodes = _nodes_by_verb(steps, members, dead, verb_of_new="added")
    parts = [f"{verb} {names}" for verb, names in nodes.items()]
    return ["Changed: %s." % "; ".join(parts)] if parts else []


def dry_run_line(steps: Sequence[Step], members: Sequence[str], dead: Sequence[str]) -> str:
    """Say what the run would have done."""
    nodes = _nodes_by_verb(steps, members, dead, verb_of_new="started")
    order = ("started", "removed", "stopped", "restarted")
    sentences = [f"{nodes[verb]} would be {verb}." for verb in order if verb in nodes]
    return " ".join(["This was a dry run.", *sentences])


def _node_id(run: RunState, host: str) -> str:
    return str(HostVariables(run.hostvars, host).get("aether_node_id") or host)


def _left_while_down(run: RunState, variables: Variables) -> list[str]:
    """List the nodes that have left the cluster although this run did not reach their hosts."""
    reached = {_node_id(run, host) for host in run.plan.everyone}
    removed = as_list(variables.get("aether_remove") or [])
    confirmed = as_list(variables.get("aether_confirm_dead") or [])
    return sorted({*removed, *confirmed} - reached - set(run.plan.members))


def updated_keepers(run: RunState) -> list[str]:
    """Name the hosts whose keepers have got new files, in one line."""
    hosts = [host for host in run.plan.everyone if run.of(host).is_keeper_updated]
    return [f"Changed: updated the keepers of {', '.join(hosts)}."] if hosts else []


def closing_table(run: RunState, variables: Variables, is_paused: bool) -> list[str]:
    """What has changed, and the table of status. The Aether version is named once in a run.

    ``is_paused``: the maintenance window has left some steps for later.
    """
    status = run.own.status
    steps = run.plan.steps
    if steps and variables.get("ansible_check_mode"):  # the table would call them faults
        return [dry_run_line(steps, run.plan.members, _left_while_down(run, variables))]
    if is_paused or not status.get("table"):
        return list(status.get("table") or ())
    done = steps_done(run)
    version = status["release"]
    preflight = run.own.preflight_findings
    named = {finding["evidence"] for finding in preflight if finding["code"] == "release"}
    repeated = VERSION_LINE % version if named == {version} else None
    table = [line for line in status["table"] if line != repeated]
    if variables.get("ansible_check_mode"):
        return table
    dead = _left_while_down(run, variables) if done else []
    changes = changed_members(done, run.plan.members, dead) or updated_keepers(run)
    return [*changes, *table]


def failed_probes(probes: Sequence[Mapping[str, int]], path: str) -> list[str]:
    """``probes``: what aether_node has returned in each step."""
    failed, sent = (sum(step[name] for step in probes) for name in ("failed", "requests"))
    text = "%d of %d probes of %s failed on the members that stayed in service."
    return [text % (failed, sent, without_query(path))] if sent else []


def unused_capacity(slices: Mapping[str, Sequence[str]], has_counts: bool) -> list[str]:
    """Say that new members get no instances by themselves. ``slices``: member -> its artifacts."""
    if not any(slices.values()):
        return []
    idle = [member for member, artifacts in slices.items() if not artifacts]
    lines = [f"No slice runs on {', '.join(idle)}."] if idle else []
    if has_counts:
        return [f"{line} A free member forwards requests." for line in lines]
    return [
        *lines,
        "More members add no instances. To use them, set this in the inventory, and run site:",
        "  aether_slice_instances: 80%",
    ]


def inventory_to_change(run: RunState, variables: Variables) -> list[str]:
    """Name the hosts of removed members that are still in the cluster's group."""
    groups = variables.get("groups") or {}
    group = variables.get("aether_group") or "aether_nodes"
    removed = set(as_list(variables.get("aether_remove") or [])) - set(run.plan.members)
    if not (run.is_planned and removed) or run.steps_left:
        return []
    ids = {host: _node_id(run, host) for host in groups.get(group, ())}
    names = ", ".join(host for host, node in ids.items() if node in removed)
    if not names:
        return []
    return [f"Now take {names} out of {group} in the inventory."]


def closing_notes(run: RunState, variables: Variables) -> list[str]:
    """Empty until verify.yml has looked at the cluster."""
    status = run.own.status
    if "slices" not in status or variables.get("ansible_check_mode"):
        return []
    inventory = inventory_to_change(run, variables)
    if not run.plan.steps:
        return inventory
    probes = [counts for host in run.plan.everyone for counts in run.of(host).application_probes]
    has_counts = bool(run.plan.counts.slice_instances)
    idle = unused_capacity(status["slices"], has_counts) if run.plan.change == "add" else []
    confirmed = as_list(variables.get("aether_confirm_dead") or [])  # a successor may have the id
    dead = [MAY_RETURN % node for node in sorted({*_left_while_down(run, variables), *confirmed})]
    path = variables.get("aether_check_path") or ""
    return [*failed_probes(probes, path), *idle, *dead, *inventory]


def rollback_lines(plan: RegisteredPlan, inventory: Inventory) -> list[str]:
    """Name the command that rolls an upgrade back. Empty if the run has not changed the build."""
    release = plan.before.previous_release
    if not release or inventory.variable("ansible_check_mode"):
        return []
    playbook = f"pragmatica.aether.{'full_restart' if plan.anew else 'upgrade'}"
    return [
        "To roll this upgrade back, run this with your other options:",
        f"  {inventory.command()} {playbook} -e aether_release={release}",
    ]
