# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks whether hosts are ready for a cluster or for new nodes.

Pure functions. They get one dict ("entry") for each host, from plugin_utils/hosts/facts.py:

* ``host``: inventory name; ``in_play``: False if --limit leaves it out; ``unreachable``: the reason
  if it is unreachable, else "".
* ``wants``: values of the inventory; ``errors``: sentences about those that are wrong.
* ``facts``: the result of _aether_preflight_info, None if there is none.
* ``probes``: the tests from this host, of _aether_reach_info.
* ``databases``: ``refused`` and ``short``, sentences of aether_database_info.
* ``jar``: ``problem`` (why it cannot be used), ``size`` in bytes, and ``release``: which Aether it
  is, as plain data, if it shows that. ``remark``: a problem that stops no growth.
* ``key_warning``: about the API key of the playbooks. It may be missing.
* ``own_names``: as in identity.py. It may be missing.
"""

from __future__ import annotations

import itertools
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from ...basics.errors import with_code
from ...basics.findings import ERROR, NOTE, WARNING, Finding
from ...basics.option_names import named
from ...basics.release import Release, refusal
from ...basics.ssh_errors import NO_HOST_KEY, ssh_error
from ...cluster.load.sizing import (
    MEMORY_SHARE,
    PROFILES,
    heap_finding,
    largest_profile,
    profile_in_words,
    usual_profile,
)
from ...cluster.members.launch_rules import SIZES
from ...cluster.members.port_rules import lowest_port, unusable_port
from ..config.config_rules import list_findings
from ..installed.identity import Identity, explain
from ..jars.node_jar import is_april
from ..system.ports import KEEPER, named_ports
from .clocks import clock_findings
from .listening import LISTENER
from .reachability import Entry, reach_findings

LEVELS = (ERROR, WARNING, NOTE)
HOST_KEY = (
    "The controller does not know the ssh key of this host, or knows another one. Sign in once with"
    " ssh, and confirm the key."
)
ONE_NODE = (
    "The cluster would have only one member, and a single Aether node never becomes active. No"
    " option changes that. Put three hosts into aether_nodes. For a trial they can be one machine:"
    ' see "Three nodes on one machine" in docs/site/first-cluster.md.'
)
OF_MEMBER = (
    "It has a member, so keep it in aether_nodes, and fix it. If it is gone for good, give it the"
    " address of a new machine, and run replace_node -e aether_replace={id}"
    " -e aether_confirm_dead={id}."
)
OF_NEW_HOST = "Fix it, or put another host in its place in aether_nodes."


def check_hosts(
    entries: Sequence[Entry],
    leaving: Sequence[str] = (),
    accept: Sequence[str] = (),
    access: Iterable[Finding] = (),
) -> list[Finding]:
    """All findings, errors first.

    ``leaving``: ids of members that leave the cluster. ``accept``: codes of errors that are
    warnings instead. ``access``: findings about the access to running nodes.
    """
    reached = [entry for entry in entries if entry["facts"]]
    staying = [entry for entry in entries if entry["wants"]["id"] not in leaving]
    found = [
        *access,
        *_key_warnings(entries),
        *_size(len(staying)),
        *_other_ids(entries),
        *_lists(entries, leaving),
        *_used_twice(entries),
        *reach_findings(reached),
        *clock_findings({entry["host"]: entry["facts"]["clock"] for entry in reached}),
    ]
    listed = {peer.partition(":")[0] for entry in reached for peer in entry["facts"]["peers"]}
    for entry in entries:
        of_host = _of_host(entry, len(entries), is_member=entry["wants"]["id"] in listed)
        found += [replace(finding, node=entry["host"]) for finding in of_host]
    found = [_accepted(f) if f.level == ERROR and f.code in accept else f for f in found]
    return sorted(found, key=lambda finding: LEVELS.index(finding.level))


def _accepted(finding: Finding) -> Finding:
    text = f"{finding.sentence} (Accepted by {named('aether_preflight_accept')}.)"
    return replace(finding, problem=text, level=WARNING)


def lines(findings: Iterable[Finding]) -> Iterator[str]:
    """One line for each message, with all hosts that have it."""
    hosts = defaultdict(list)
    for finding in findings:
        message = finding.level.upper(), with_code(finding.sentence, finding.code)
        hosts[message].extend([finding.node] if finding.node else [])
    for (level, text), names in hosts.items():
        yield "%s: %s" % (" ".join([level, ", ".join(names)]).strip(), text)


# --- the cluster


def _size(count: int) -> Iterator[Finding]:
    if count <= 1:
        yield Finding("size", ONE_NODE)
    elif count not in SIZES:
        fix = "put one more host into" if count < max(SIZES) else "take hosts out of"
        yield Finding(
            "size",
            f"The cluster would have {count} members. It needs an odd number from {min(SIZES)} to"
            f" {max(SIZES)}, so {fix} aether_nodes.",
        )


def _key_warnings(entries: Sequence[Entry]) -> list[Finding]:
    sentences = dict.fromkeys(entry.get("key_warning") for entry in entries)
    return [Finding("key", sentence, level=WARNING) for sentence in sentences if sentence]


def _other_ids(entries: Sequence[Entry]) -> Iterator[Finding]:
    everyone = [_identity(entry) for entry in entries]
    for own in everyone:
        if own.differs:
            yield Finding("id_changed", explain(own, everyone), node=own.host)


def _identity(entry: Entry) -> Identity:
    facts = entry["facts"] or {}
    wants = entry["wants"]
    return Identity(
        host=entry["host"],
        wanted=wants["id"],
        socket=f"{wants['address']}:{wants['cluster_port']}",
        installed=facts.get("node_id", ""),
        peers=facts.get("peers", ()),
        is_active=facts.get("active", False),
        boot_id=facts.get("boot_id", ""),
        own_names=entry.get("own_names", ()),
    )


def _lists(entries: Sequence[Entry], leaving: Sequence[str]) -> Iterator[Finding]:
    """Running members that the inventory lacks."""
    running = {}
    for entry in entries:
        peers = entry["facts"]["peers"] if entry["facts"] else []
        running[entry["wants"]["id"]] = [peer.partition(":")[0] for peer in peers]
    installed = [_identity(entry).installed for entry in entries]  # see _other_ids
    for sentence in list_findings([*leaving, *running, *installed], running):
        yield Finding("lists", sentence)


def _used_twice(entries: Sequence[Entry]) -> Iterator[Finding]:
    for one, other in itertools.combinations(entries, 2):
        hosts, wants, wanted = (one["host"], other["host"]), one["wants"], other["wants"]
        if wants["id"] == wanted["id"]:
            yield Finding(
                "id_twice",
                "%s and %s have the same node id %s. Give every host its own aether_node_id."
                % (*hosts, wants["id"]),
            )
        taken, ports = ({"%s %d" % p[1:] for p in named_ports(w)} for w in (wants, wanted))
        if taken & ports and wants["address"] == wanted["address"]:
            yield Finding(
                "port_twice",
                "%s and %s use the same ports (%s) at the same address (%s). Give one of them other"
                " ports, or its own aether_address."
                % (*hosts, ", ".join(sorted(taken & ports)), wants["address"]),
            )


# --- one host


def _of_host(entry: Entry, members: int, is_member: bool) -> Iterator[Finding]:
    """``members``: how many hosts the cluster has. ``is_member``: a peer list names this one."""
    facts, wants = entry["facts"], entry["wants"]
    for sentence in entry["errors"]:
        yield Finding("configuration", sentence)
    if entry["jar"]["problem"]:
        yield Finding("jar", entry["jar"]["problem"])
    if entry["jar"].get("remark"):
        text = " add_node does not need it, because new nodes get the build of the members."
        yield Finding("jar", entry["jar"]["remark"] + text, level=WARNING)
    yield from _releases(entry)
    if not entry["in_play"]:
        text = "--limit leaves this host out, so it was not checked."
        yield Finding("left_out", text, level=NOTE)
    elif not facts:
        why = ssh_error(entry["unreachable"] or "")
        fix = OF_MEMBER.format(id=wants["id"]) if is_member else OF_NEW_HOST
        if NO_HOST_KEY in why:
            fix = HOST_KEY
        text = "The host is unreachable (%s), so it was not checked. %s"
        yield Finding("unreachable", text % (why, fix))
    if not facts:
        return
    if not (wants["jar"] or wants["jar_url"] or facts["releases"]):
        yield Finding(
            "jar",
            "No Aether version is installed here, and the inventory names none. Set aether_jar,"
            " or aether_jar_url with aether_jar_sha256.",
        )
    for obstacle in facts["obstacles"]:
        yield Finding(obstacle["code"], obstacle["message"])
    for text in entry["databases"].get("refused", ()):
        yield Finding("database", text)
    for text in entry["databases"].get("short", ()):
        yield Finding("database_connections", text, level=WARNING)
    if facts.get("old_systemd"):
        text = (
            " It confines the node less, and cannot run scratch nodes. Use a newer system, or set"
            " aether_scratch_node: false."
        )
        yield Finding("old_systemd", facts["old_systemd"] + text, level=WARNING)
    yield from _java(facts, wants)
    yield from _ports(facts)
    yield from _machine(facts, wants, members)
    yield from _disks(entry)


def _releases(entry: Entry) -> Iterator[Finding]:
    """Names the release of the inventory, and that of the host if its node uses another."""
    facts, wants = entry["facts"] or {}, entry["wants"]
    is_used = facts.get("active") or not (wants["jar"] or wants["jar_url"])
    current = facts.get("jar_releases", {}).get("current")
    if not (is_used or is_april(current)):
        current = None
    wanted = entry["jar"].get("release")
    for subject, data in (
        ("The JAR of the inventory is", wanted),
        ("The installed JAR is", current != wanted and current),
    ):
        if data:
            why = refusal(subject, Release(**data))
            text = why or "%s %s." % (subject, data["name"])
            yield Finding("release", text, level=ERROR if why else NOTE, evidence=data["name"])


def _java(facts: Entry, wants: Entry) -> Iterator[Finding]:
    """The play installs a package, but nothing at a path."""
    needed, java = wants["java_version"], facts.get("java", wants["java"])
    if facts["java_version"] >= needed:
        if java != wants["java"]:
            text = "'%s' is too old or missing, so the node uses %s."
            yield Finding("java", text % (wants["java"], java), level=NOTE)
        return
    installs = wants["java_install"] and "/" not in wants["java"] and facts["package_manager"]
    fix = "Install it, or set aether_java to its path"
    if installs and facts.get("lacks_java_package"):
        installs = False
        fix = (
            "This system has no package %s. Unpack a JDK %d, such as Temurin, into /opt: the"
            " playbooks find it there. Or add a repository that has one, and set"
            " aether_java_package" % (wants["java_package"], needed)
        )
    elif installs:
        fix = (
            "The playbook installs it, if the host's repositories have it. Else unpack a JDK %d"
            " into /opt" % needed
        )
    yield Finding(
        "java",
        "'%s' is Java %s, and this Aether version needs Java %d. %s."
        % (wants["java"], facts["java_version"] or "(missing)", needed, fix),
        level=NOTE if installs else ERROR,
    )


def _ports(facts: Entry) -> Iterator[Finding]:
    lowest = lowest_port(facts["unprivileged_port_start"], facts.get("drop_ins", ()))
    for port in facts["ports"]:
        where = "The %(name)s port %(port)d/%(protocol)s" % port
        if port["name"] == KEEPER:  # the cluster works without one
            if port["state"] == "other" and port["process"] != LISTENER:
                process = port["process"] or "a process"
                text = f"{where} is in use by {process}. Set another aether_keeper_port."
                yield Finding("port_taken", text, level=WARNING)
        elif port["process"] == LISTENER:
            text = "%s is in use by another preflight. Run the playbook again in a minute."
            yield Finding("port_taken", text % where)
        else:
            holder = _holder(port) if port["state"] == "other" else ""
            yield from unusable_port(where, port["port"], holder, lowest)


def _holder(port: Entry) -> str:
    return f"{port['process'] or 'a process'} (pid {port['pid']}, unit {port['unit'] or 'none'})"


def _machine(facts: Entry, wants: Entry, members: int) -> Iterator[Finding]:
    """Without aether_profile, a host that is too small is only a warning."""
    name, level = wants["profile"] or usual_profile(members), ERROR if wants["profile"] else WARNING
    if name not in PROFILES:
        text = "aether_profile is '%s'; it must be one of %s."
        yield Finding("profile", text % (name, ", ".join(PROFILES)))
        return
    profile, memory = PROFILES[name], facts["memory_mb"]
    needs = f"and {profile_in_words(wants['profile'], members)} needs"
    advice = _advice_on_profile(facts, wants["profile"])
    if facts["cores"] < profile.cores:
        text = f"The host has {facts['cores']} cores, {needs} {profile.cores}. {advice}"
        yield Finding("cores", text, level=level)
    if memory < profile.memory * 1024 * MEMORY_SHARE:
        text = f"The host has {memory / 1024:.1f} GB of memory, {needs} {profile.memory}. {advice}"
        yield Finding("memory", text, level=level)
    heap = wants["heap"]
    size = int(heap[:-1]) * (1024 if heap.endswith("g") else 1)
    if finding := heap_finding(f"aether_heap {heap}", size, memory):
        yield finding


def _advice_on_profile(facts: Entry, chosen: str) -> str:
    """Offer only a profile that the host meets: any other one makes an error of a warning."""
    if fitting := largest_profile(facts["cores"], facts["memory_mb"]):
        return f"Use a larger host, or set aether_profile to {fitting}."
    if chosen:
        return "Use a larger host, or remove aether_profile, which makes this a warning."
    return "A cluster with little load runs all the same."


def _disks(entry: Entry) -> Iterator[Finding]:
    """A release needs room beside the current one."""
    wants, for_jars = entry["wants"], 2 * entry["jar"]["size"] / 1e6
    for disk in entry["facts"]["disks"]:
        free, least = disk["free_mb"], for_jars if disk["jar"] else 0
        needed = max(least, wants["disk_mb"])
        if free < needed:
            text = "%d MB are free in %s, and %d MB are needed (aether_disk_mb). Make room there."
            level = ERROR if wants["profile"] or free < least else WARNING
            yield Finding("disk", text % (free, disk["path"], needed), level=level)
