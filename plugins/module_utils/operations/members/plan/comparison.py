# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares what runs on each host with the inventory, for ``status``, ``site`` and every plan."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from ....basics.causes import by_cause, in_words
from ....basics.findings import LABEL, Finding
from ....cluster.look import Look
from ....cluster.members.host import FILTER_PROBLEMS, Host
from ....cluster.members.setting_changes import OF_OTHER_PLAYS, setting_changes
from ....cluster.quorum import majority
from ....host.config.description import OF_PROCESS, option_name
from ....host.installed.running import NOT_OURS
from ....host.system.unit import UNIT, UNMASK
from ....saving.saved import newer_format
from ...applications.slice_jars import Stock, stock_of
from ...session import Session
from ..step.start import is_api_open
from .addresses import former_own_address
from .changed_settings import unfit_settings
from .identities import identity_of

USE_PORT = {
    "aether_app_http_port": "firewalls, load balancers and clients",
    "aether_management_port": "firewalls and scripts, and the exporter (run monitoring)",
    "aether_cluster_port": "firewalls, also for the gossip port that is 100 higher",
    "aether_keeper_port": "health checks of load balancers, firewalls and the exporter",
}
NEEDED_MB = 100  # for a JAR, and for what a step writes
REMOVE = "Remove that, and run systemctl daemon-reload on the host."
# A node that a play starts gets its files from the inventory.
ENDED_BY_A_START = {"former_address", "former_addresses", "not_applied", "not_enabled"}
ENDED_BY_A_START |= {"other_secret", "api_open", "no_adapter", "other_tls"}
NO_ADAPTER = (
    "the node runs without the admission adapter, as release 0.15.0 of the collection has installed"
    " it. So no member can join, restart or return."
)
RENEWAL_HOURS = 67  # after its start, a node renews its certificate
CONVERT = "One full_restart, with a downtime, or one switchover converts the cluster."


@dataclass(frozen=True)
class Comparison:
    """``findings``: each about its ``node``, whose name the sentence lacks; see ``merged``.

    ``lost_jars``: why no member may restart. ``unfit``: what is wrong with the settings that a
    start of ``node`` would change.
    """

    findings: Sequence[Finding] = ()
    lost_jars: Sequence[Finding] = ()
    unfit: Sequence[Finding] = ()


def compare(
    session: Session, look: Look, hosts: Sequence[Host], restarting: Collection[str] = ()
) -> Comparison:
    """``restarting``: members whose JARs must be readable."""
    compared = [host for host in hosts if host.is_compared]
    strange = [finding for host in compared for finding in not_ours(host, look)]
    ours = [host for host in compared if host.id not in {f.node for f in strange}]
    # No restart helps a host with another node, and its address may be the mistake.
    known = [host for host in hosts if not identity_of(host).differs]
    moved = [host for host in ours if host in known and former_own_address(host)]
    found = [finding for host in ours for finding in differences(host, known, len(moved))]
    found += [finding for host in ours for finding in of_access(session, look, host)]
    stock = Stock()
    if compared and not strange:  # a node of others has its JARs in a folder of its own
        nodes = {*restarting, *(host.id for host in ours if host.state.peers)}
        nodes |= {h.id for h in hosts if not h.in_play and h.id in look.reliable_ids}
        places = ours[0].wanted.repositories
        stock = stock_of(session, look, [h for h in hosts if h.id in nodes], restarting, places)
    lost_jars = [_explained(refusal, found) for refusal in stock.refusals]
    unfit = [finding for host in compared for finding in unfit_settings(host)]
    return Comparison([*strange, *of_jars(stock), *found], lost_jars, unfit)


def _explained(refusal: Finding, findings: Sequence[Finding]) -> Finding:
    """Name the cause if JARs are missing because they were looked for in a new data folder."""
    moves = [one for one in findings if one.evidence == "aether_data_dir"]
    if refusal.code != "no_artifact" or not moves:
        return refusal
    advice = "Running slices need the folder repository there; 'cp -a' keeps its owner."
    return replace(refusal, problem=in_words(merged(moves)), remedy=advice)


def is_disk_full(host: Host) -> bool:
    return bool(host.state.machine.get("disk_mb", NEEDED_MB) < NEEDED_MB)


def merged(findings: Iterable[Finding]) -> list[Finding]:
    """Make each ``node`` the subject, so that those with the same finding share it."""
    return by_cause(replace(one, subjects=(one.node or "",), opening=LABEL) for one in findings)


def not_ours(host: Host, look: Look) -> Iterator[Finding]:
    state = host.state
    if state.foreign:
        yield Finding("not_ours", NOT_OURS % " and ".join(state.foreign), node=host.id)
    elif not (state.active or state.peers) and host.id in look.peer_lists:
        text = (
            "the node answers, and the service that aether_service_name names does not run it. Name"
            " its service there. If it was installed by hand, stop it, and run site."
        )
        yield Finding("not_ours", text, node=host.id)


def differences(host: Host, hosts: Sequence[Host], moved: int) -> Iterator[Finding]:
    """Of a host whose files are ours. A node that is down gets new files when a play starts it."""
    state, node = host.state, host.id
    overriding = list(of_drop_ins(host))
    yield from overriding
    yield from of_services(host)
    for variable, text in left_behind(host):
        yield Finding("left_behind", text, node=node, evidence=variable)
    if kind := host.problems.filter_problem:
        yield Finding("firewall", FILTER_PROBLEMS[kind], node=node, evidence=kind)
    if is_disk_full(host):
        text = "the disk of aether_data_dir has less than %d MB free. Free some space."
        yield Finding("disk", text % NEEDED_MB, node=node)
    if why := newer_format(state.saved_states):
        yield Finding("newer_release", why, node=node)
    yield from of_release(host, hosts)
    if not (state.active and state.command and state.peers) or identity_of(host).differs:
        return
    if state.lacks_adapter:  # all else that differs changes with it
        yield Finding("no_adapter", NO_ADAPTER, node=node, remedy=CONVERT)
        return
    # Each playbook renews the launcher's list of members. Only the own address is in the unit.
    if place := former_own_address(host):
        text = f"the peer list has {node} at an old address, {place}."
        # No member can restart alone while most of them are hard to reach.
        is_most = moved >= majority(len(hosts))
        yield Finding("former_addresses" if is_most else "former_address", text, node=node)
    if not state.enabled:
        yield Finding("not_enabled", "the service does not start at boot.", node=node)
    # A restart does not help against a drop-in.
    if not any(finding.code == "overridden" for finding in overriding):
        yield from (Finding("not_applied", text, node=node) for text in not_applied(host))


def of_services(host: Host) -> Iterator[Finding]:
    """What an administrator has done with systemctl. A new unit would take the place of a mask."""
    state = host.state
    if state.masked:
        advice = UNMASK % " ".join(state.masked)
        files_of_node = host.wanted.setting_digests
        if any(UNIT % service not in files_of_node for service in state.masked):
            advice = f"For a keeper that you do not want, set aether_keeper: false. {advice}"
        text = f"a service is masked. {advice}"
        yield Finding("masked", text, node=host.id)
    if state.keeper_disabled and state.active:
        yield Finding("keeper_disabled", "the keeper does not start at boot.", node=host.id)


def needs_restart(host: Host, hosts: Sequence[Host]) -> bool:
    """Whether a restart with the same JAR would change the running node.

    Wrong variables count as a change, so that the plan refuses them.
    """
    if host.problems.errors and host.state.active:
        return True
    findings = differences(host, hosts, moved=0) if host.is_compared else ()
    return any(finding.code in ENDED_BY_A_START for finding in findings)


def of_access(session: Session, look: Look, host: Host) -> Iterator[Finding]:
    """Compare the secret, the TLS and the keys of a running node with the inventory."""
    wanted, node = host.wanted, host.id
    secrets = {host.state.secret_digest, wanted.secret_digest}
    if all(secrets) and len(secrets) > 1:
        text = (
            "the node runs with another aether_cluster_secret than the inventory has, and nodes"
            " with different secrets cannot connect."
        )
        remedy = (
            "Only full_restart changes it, with a downtime. A switchover to a second cluster has"
            " none."
        )
        yield Finding("other_secret", text, node=node, remedy=remedy)
    view = next((view for view in look.answering if view.id == node), None)
    if view and host.state.is_plain:
        yield Finding("ports_turn", _when_ports_turn(view.uptime or 0), node=node)
    if host.state.lacks_adapter:  # its conversion changes the rest
        return
    if host.state.active and host.state.is_plain == host.wants_tls:
        text = "aether_tls differs from what the node runs with, and all members must agree on it."
        yield Finding("other_tls", text, node=node)
    if wanted.has_keys and view and is_api_open(session, node):
        text = (
            "the management API answers without a key, though the inventory has keys. If"
            " aether_app_access is public, set it to api_key."
        )
        yield Finding("api_open", text, node=node)


def _when_ports_turn(uptime: float) -> str:
    hours = RENEWAL_HOURS - int(uptime // 3600)
    when = f"turns both HTTP ports into HTTPS in {hours} hours"
    if hours <= 0:
        when = "has turned both HTTP ports into HTTPS, or is about to"
    return (
        f"the node runs without TLS. Aether {when}, and plain clients fail from then on. A full"
        " restart or a switchover prevents that, unless the inventory has aether_tls: false."
    )


def left_behind(host: Host) -> Iterator[Sequence[str]]:
    """What depends on a folder, user or port that the inventory changes: (variable, sentence)."""
    state, wanted = host.state, host.wanted
    yield from state.left_behind
    for name, port in wanted.ports.items():
        previous = state.configured_ports.get(name, port)
        if previous != port:
            yield name, f"{name} changes from {previous} to {port}. Update {USE_PORT[name]}."


def of_drop_ins(host: Host) -> Iterator[Finding]:
    wanted, node = host.wanted, host.id
    for drop_in in host.state.drop_ins:
        settings = ["ExecStart"] if "ExecStart" in drop_in["sets"] else []
        for name, value in (("user", wanted.user), ("group", wanted.group)):
            if value and drop_in[name] not in ("", value):
                settings.append(name.title())
        if settings:
            text = (
                f"{drop_in['path']} sets {' and '.join(settings)}, which wins over the inventory."
                f" {REMOVE} Options go into aether_java_options."
            )
            yield Finding("overridden", text, node=node)
        # The inventory's file wins over Environment=, and loses against a later file.
        known = () if "EnvironmentFile" in drop_in["sets"] else wanted.environment
        names = [name for name in drop_in["environment"] if name not in known]
        if names:
            text = "%s sets %s in the environment. %s What the node needs goes into %s."
            text %= (drop_in["path"], ", ".join(names), REMOVE, "aether_extra_env")
            yield Finding("other_environment", text, node=node)


def release_of(host: Host) -> str:
    """The release that runs, else the one that starts next. Empty without one."""
    folder, name = os.path.split(os.path.dirname(host.state.running_jar))
    return name if folder.endswith("/releases") else host.state.release


def of_release(host: Host, hosts: Sequence[Host]) -> Iterator[Finding]:
    release, named = release_of(host), host.settings.wanted_release
    others = {release_of(other) for other in hosts if other.state.active} - {"", release}
    if release and named not in ("", release):
        text = f"the build is {release}, and the inventory names {named}."
        remedy = "The playbook upgrade installs it."
        yield Finding("other_release", text, node=host.id, remedy=remedy)
    elif release and others and not named:
        text = f"the build is {release}, and others run {', '.join(sorted(others))}."
        remedy = "Set aether_jar to the right one, for upgrade."
        yield Finding("other_release", text, node=host.id, remedy=remedy)


def not_applied(host: Host) -> Iterator[str]:
    """What the next restart by a play changes. Values of files are not told: they have secrets."""
    state = host.state
    of_arguments = list(_other_arguments(host))
    yield from of_arguments
    if state.release != release_of(host):
        yield "the next start changes the build to %s." % state.release
    settings = _other_settings(host)
    if of_arguments:
        settings.discard("ExecStart")
    if hidden := _hidden_arguments(host):
        settings.discard("ExecStart")
        settings.add(f"ExecStart ({', '.join(hidden)})")
    if settings:
        yield f"the unit differs from the inventory in {', '.join(sorted(settings))}."
    of_files = list(_other_files(host))
    yield from of_files
    if (of_arguments or of_files) and setting_changes(host, host.wanted.setting_digests).removed:
        yield OF_OTHER_PLAYS


def _hidden_arguments(host: Host) -> list[str]:
    """Name the changes that the command does not show, such as a value that may be a secret."""
    units = [path for path in host.wanted.setting_digests if path.endswith(".service")]
    shown = set(map(option_name, set(host.state.command) ^ set(host.wanted.arguments)))
    return [name for name in setting_changes(host, units).changed if name not in shown]


def _other_arguments(host: Host) -> Iterator[str]:
    state, wanted = host.state, host.wanted
    runs = [word for word in state.command[1:] if not OF_PROCESS.fullmatch(word)]
    words = [word for word in wanted.arguments or runs if not OF_PROCESS.fullmatch(word)]
    extra, absent = [w for w in runs if w not in words], [w for w in words if w not in runs]
    if extra or absent:
        text = "the process runs with %s, where the inventory has %s."
        yield text % (" ".join(extra) or "nothing", " ".join(absent) or "nothing")


def _other_settings(host: Host) -> set[str]:
    """Name the settings that a restart would add to the unit, remove or change."""
    if not host.wanted.unit_digests:
        return set()
    differing = host.state.unit_digests.items() ^ host.wanted.unit_digests.items()
    return {name for name, _digest in differing}


def _other_files(host: Host) -> Iterator[str]:
    state, wanted = host.state, host.wanted
    digests = wanted.digests
    other = [path for path, digest in digests.items() if state.digests.get(path) != digest]
    if other:
        yield f"{' and '.join(other)} is not as the inventory says.{_by_a_restart(host, other)}"
    for path, permissions in wanted.permissions.items():
        present = state.permissions.get(path)
        if present and present != permissions:
            yield f"{path} has the permissions {present}, instead of {permissions}."
        elif not present and path not in other:
            yield f"{path} is missing."
    late = [path for path in state.changed_since_start if path not in other]
    drop_ins = [drop_in["path"] for drop_in in state.drop_ins]
    removed = [path for path in late if path.endswith(".conf") and path not in drop_ins]
    if removed:
        yield f"{' and '.join(removed)} was removed after the node started."
    if written := [path for path in late if path not in removed]:
        paths = " and ".join(written)
        yield f"{paths} was written after the node started.{_by_a_restart(host, written)}"


def _by_a_restart(host: Host, paths: Sequence[str]) -> str:
    """Return a further sentence with the settings of these files, if their names are known."""
    parts = [setting_changes(host, paths).in_words()]
    for drop_in in host.state.drop_ins:
        if drop_in["path"] in paths and drop_in["sets"]:
            parts.append(f"applies {', '.join(drop_in['sets'])}")
    return f" A restart {'; '.join(filter(None, parts))}." if any(parts) else ""


def of_jars(stock: Stock) -> Iterator[Finding]:
    for node, names in stock.lacking.items():
        if names:
            text = "the host lacks the JAR of %s." % ", ".join(names)
            yield Finding("missing_jar", text, node=node)
    for node, names in stock.differing.items():
        if names:
            text = (
                "the JAR of %s has another content than on the other hosts. Remove the wrong file"
                " from the folder repository in aether_data_dir. Then site copies the right one."
            )
            yield Finding("other_jar", text % ", ".join(names), node=node)
