# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Did a node start with the configuration that it was given?

The product also starts without parts of it, and says so only in its journal (docs/product.md 1).
Pure functions. They compare the result of module aether_service with what the inventory wants.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Any

from ..basics.findings import Finding
from .ports import GOSSIP_OFFSET

Facts = Mapping[str, Any]
Journal = Sequence[str]
STARTING = re.compile(r"Starting Aether node NodeId\[id=([^\]]*)\]")
PEER = re.compile(r"NodeInfo\[id=NodeId\[id=([^\]]+)\], address=NodeAddress\[host=([^,\]]+)")
PLACEHOLDER = re.compile(r"^\s*([A-Za-z0-9_.-]+)\s*=.*?(\$\{[^}]*\})")
# Text in the journal of a process that has ended -> what to do. The first match counts.
CAUSES = {
    "Address already in use": "Another process uses that port. Find it with 'ss -lntup' on the host"
    " and stop it, or choose another port.",
    "must be in coreNodes": "The service passes no --peers. Add --peers with every member.",
    "NumberFormatException": "A port in the arguments of the service is no number. Correct it.",
    "UnsupportedClassVersionError": "Java is too old for this release. Install a newer one, or set"
    " aether_java to it.",
    "Unable to access jarfile": "The JAR is missing. Install the release again.",
    "Failed to start node": "Correct what this error names, or use another release.",
    "Exception in thread": "Correct what this error names, or use another release.",
    "Error: ": "Correct what this error names, or use another release.",
}
# Text in the journal of a node -> what is wrong with it. {0}: the node, {1}: what the journal says.
SIGNS = {
    "Failed to load config: ": Finding(
        "config_dropped",
        "{0} dropped its whole configuration file and runs with defaults, without API keys and TLS:"
        " {1}. Correct the file, then restart the node.",
    ),
    "Invalid peer format: ": Finding(
        "peers_dropped",
        "{0} dropped a part of its peer list, and counts too few members: {1}. Correct --peers in"
        " its service, then restart the node.",
    ),
    "Failed to setup TLS: ": Finding(
        "no_tls",
        "{0} runs without TLS, though its configuration has TLS: {1}. Fix that, then restart the"
        " node.",
    ),
    # Nodes that can never become members (docs/product.md 7, 8).
    "NO_APPLICATION_PROTOCOL": Finding(
        "not_formed",
        "{0} can never join the cluster: TLS between the nodes does not work in this release. Set"
        " aether_tls: false, or use another release.",
    ),
    "Failed to deserialize Hello response": Finding(
        "not_formed",
        "{0} can never join the cluster: another member runs another release. Give all members the"
        " same release.",
    ),
    "Cluster formation failed: ": Finding(
        "not_formed",
        "{0} gave up forming the cluster: {1}. Correct what this error names, then restart the"
        " node.",
    ),
}


def check_start(start: Facts, wanted: Facts) -> list[Finding]:
    """One finding for each code, the first to fix first. What is unknown is not checked.

    ``start``: what aether_service returned. ``wanted``:

    * ``node``: its id; ``peers``: ``id:host:port`` of every member; ``cluster_port``
    * ``release``: the sha256 of the JAR or its first digits; ``banner``: a text in its banner
    * ``tls``: whether the nodes use TLS; ``open``: whether the node answers without a key, though
      it has keys
    * ``quiet``: whether this is the runbook's API, whose nodes say less in their journals
    """
    node, journal = wanted["node"], start.get("lines") or ()
    found = [
        *_configuration(start, journal, wanted),
        *_signs(journal, node),
        *_release(start, journal, wanted),
        *_peers(journal, wanted),
        *_open(start, journal, wanted),
    ]
    if not start["running"]:
        found = [f for f in found if f.code in ("config_dropped", "wrong_release")]
        found.insert(0, _ended(start, journal, node))
    return list({finding.code: finding for finding in reversed(found)}.values())[::-1]


def placeholders(text: str) -> list[str]:
    """``line N: key = ${…}`` for every placeholder in an aether.toml.

    The product does not replace them.
    """
    found = [(number, PLACEHOLDER.match(line)) for number, line in enumerate(text.splitlines(), 1)]
    return ["line %s: %s = %s" % (number, *match.groups()) for number, match in found if match]


def _first(journal: Journal, mark: str) -> str:
    return next((line for line in journal if mark in line), "")


def _told(journal: Journal, line: str) -> str:
    """A message without its time and source, with the lines that belong to it."""
    after = journal[journal.index(line) + 1 :] if line else ()
    more = takewhile(re.compile(r"\s+\|").match, after)
    text = re.sub(r"^\d\d:\d\d:\d\d\.\d+ .*? - ", "", line)
    return " ".join(part.strip(" |-") for part in (text, *more)).rstrip(".:")


def _signs(journal: Journal, node: str) -> Iterator[Finding]:
    for mark, sign in SIGNS.items():
        line = _first(journal, mark)
        if line:
            text = sign.sentence.format(node, _told(journal, line))
            yield replace(sign, sentence=text, evidence=line)


def _ended(start: Facts, journal: Journal, node: str) -> Finding:
    known = ((line, fix) for mark, fix in CAUSES.items() for line in journal if mark in line)
    unknown = (journal[-1] if journal else "", "Read its journal, then start it again.")
    cause, remedy = next(known, unknown)
    text = "%s does not run after its start (exit code %s). Its journal says: %s. %s"
    text %= (node, start.get("exit_code"), _told(journal, cause) or "nothing", remedy)
    return Finding("exited", text, evidence=cause)


def _configuration(start: Facts, journal: Journal, wanted: Facts) -> Iterator[Finding]:
    unread = "; ".join(start.get("placeholders") or ())
    if unread:
        yield Finding(
            "config_dropped",
            "%s does not replace the placeholders in its configuration (%s). Remove these lines,"
            " and set AETHER_CLUSTER_SECRET or AETHER_API_KEYS in the environment of the service."
            % (wanted["node"], unread),
            evidence=unread,
        )
    has_started = any(STARTING.search(line) and " on port " not in line for line in journal)
    file = _first(journal, "Config: environment=") or _first(journal, "Failed to load config: ")
    if has_started and not wanted.get("quiet") and not file:
        yield Finding(
            "config_dropped",
            "%s loaded no configuration file and runs with defaults, without API keys and TLS. Add"
            " --config=FILE to its service, then restart the node." % wanted["node"],
            evidence="no line 'Config: environment=' in the journal of this start",
        )


def _release(start: Facts, journal: Journal, wanted: Facts) -> Iterator[Finding]:
    runs, release = start.get("sha256") or "", (wanted.get("release") or "").lower()
    banner = wanted.get("banner") or ""
    has_other_banner = journal and not any(banner in line for line in journal)
    if release and runs and not runs.startswith(release) or has_other_banner:
        yield Finding(
            "wrong_release",
            "%s runs another release than the inventory wants: %s, not %s. Install the wanted"
            " release, then restart the node."
            % (wanted["node"], runs[:12], banner or release[:12]),
            evidence="%s %s" % (start.get("jar"), runs),
        )


def _named(node: str, host: str) -> str:
    """A node that is missing in its own list is there at the address 'localhost'."""
    return node + " at localhost" if host == "localhost" else node


def _peers(journal: Journal, wanted: Facts) -> Iterator[Finding]:
    """The node's id, and its peer list, against those of the inventory."""
    node, line = wanted["node"], _first(journal, " Peers: [")
    own = next((match[1] for match in map(STARTING.search, journal) if match), node)
    if own != node:
        yield Finding(
            "random_id",
            "%s runs with the id %s, so the cluster counts one member too many. Its service must"
            " pass --node-id=%s, else the id is random. Correct it, then restart the node."
            % (node, own, node),
            evidence=_first(journal, own),
        )
    wants = {_named(*p.split(":")[:2]) for p in wanted.get("peers") or () if p.count(":") == 2}
    runs = {_named(*p) for p in PEER.findall(line) if p[0] != own or own == node}
    invented, lost = ", ".join(sorted(runs - wants)), ", ".join(sorted(wants - runs))
    if wants and runs and (invented or lost):
        yield Finding(
            "peers_invented" if invented else "peers_dropped",
            "%s counts the wrong members: %s. Every member must be in --peers of its service, as"
            " id:host:port. Correct it, then restart the node."
            % (node, invented or "without " + lost),
            evidence=line,
        )


def _open(start: Facts, journal: Journal, wanted: Facts) -> Iterator[Finding]:
    node = wanted["node"]
    if wanted.get("open"):
        yield Finding(
            "api_open",
            "%s answers without an API key, though keys are configured. In its aether.toml,"
            ' [app-http] needs enabled = true, and no security_mode = "none". Correct it, then'
            " restart the node. Until then, close its management port for others." % node,
            evidence="a read without a key was answered",
        )
    insecure = _first(journal, "Running without TLS") or _first(journal, "Creating insecure QUIC")
    if wanted.get("tls") and insecure:
        yield Finding(
            "no_tls",
            "%s runs without TLS, though aether_tls is true. Set cluster.tls = true and"
            " tls.auto_generate = true in its aether.toml, and AETHER_CLUSTER_SECRET in its"
            " environment. Then restart the node." % node,
            evidence=insecure,
        )
    # The product does not log this (recording startup/swim-port-in-use). Only the host shows it.
    gossip = (start.get("ports") or {}).get("gossip") or {}
    if gossip.get("held_by") == "other":
        port = wanted.get("cluster_port", 8090) + GOSSIP_OFFSET
        yield Finding(
            "gossip_port_taken",
            "%s runs without its gossip port, and notices late when members die: UDP %d on its host"
            " is in use by %s. Stop that process, or choose another aether_cluster_port. Then"
            " restart the node." % (node, port, gossip.get("holder") or "another process"),
            evidence=str(gossip),
        )
