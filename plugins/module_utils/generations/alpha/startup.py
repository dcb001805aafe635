# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The builds of April also start without parts of their configuration, and say so only in their
journal (docs/product.md 1). host/config/startup.py describes the arguments.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from ...basics.findings import Finding
from ...host.config import startup
from ...host.config.startup import Facts, Journal, first_line, message_of

STARTING = re.compile(r"Starting Aether node NodeId\[id=([^\]]*)\]")
PEER = re.compile(r"NodeInfo\[id=NodeId\[id=([^\]]+)\], address=NodeAddress\[host=([^,\]]+)")
CAUSES = {
    "must be in coreNodes": "The service passes no --peers. Add --peers with every member.",
    **startup.CAUSES,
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
        "{0} can never join the cluster: TLS between the nodes does not work in this version. Set"
        " aether_tls: false, or use another Aether version.",
    ),
    "Failed to deserialize Hello response": Finding(
        "not_formed",
        "{0} can never join the cluster: another member runs another version. Give all members the"
        " same Aether version.",
    ),
    "Cluster formation failed: ": Finding(
        "not_formed",
        "{0} gave up forming the cluster: {1}. Correct what this error names, then restart the"
        " node.",
    ),
}


def check_start(start: Facts, wanted: Facts) -> list[Finding]:
    """``quiet`` in ``wanted``: whether the node says less in its journal, as the runbook's do."""
    node, journal = wanted["node"], startup.journal_of(start)
    found = [
        *startup.of_placeholders(start, wanted),
        *_configuration(journal, wanted),
        *_signs(journal, node),
        *startup.of_release(start, wanted),
        *_peers(journal, wanted),
        *startup.of_keys(wanted),
        *_tls(journal, wanted),
        *startup.of_gossip(start, wanted),
    ]
    end = startup.ended(start, node, CAUSES, "Read its journal, then start it again.")
    return startup.in_order(start, found, end)


def _signs(journal: Journal, node: str) -> Iterator[Finding]:
    for mark, sign in SIGNS.items():
        line = first_line(journal, mark)
        if line:
            text = sign.sentence.format(node, message_of(journal, line))
            yield replace(sign, problem=text, evidence=line)


def _configuration(journal: Journal, wanted: Facts) -> Iterator[Finding]:
    has_started = any(STARTING.search(line) and " on port " not in line for line in journal)
    file = first_line(journal, "Config: environment=") or first_line(
        journal, "Failed to load config: "
    )
    if has_started and not wanted.get("quiet") and not file:
        yield Finding(
            "config_dropped",
            "%s loaded no configuration file and runs with defaults, without API keys and TLS. Add"
            " --config=FILE to its service, then restart the node." % wanted["node"],
            evidence="no line 'Config: environment=' in the journal of this start",
        )


def _named(node: str, host: str) -> str:
    """A node that is missing in its own list is there at the address 'localhost'."""
    return node + " at localhost" if host == "localhost" else node


def _peers(journal: Journal, wanted: Facts) -> Iterator[Finding]:
    """The node's id, and its peer list, against those of the inventory."""
    node, line = wanted["node"], first_line(journal, " Peers: [")
    own = next((match[1] for match in map(STARTING.search, journal) if match), node)
    if own != node:
        yield Finding(
            "random_id",
            "%s runs with the id %s, so the cluster counts one member too many. Its service must"
            " pass --node-id=%s, else the id is random. Correct it, then restart the node."
            % (node, own, node),
            evidence=first_line(journal, own),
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


def _tls(journal: Journal, wanted: Facts) -> Iterator[Finding]:
    node = wanted["node"]
    insecure = first_line(journal, "Running without TLS") or first_line(
        journal, "Creating insecure QUIC"
    )
    if wanted.get("tls") and insecure:
        yield Finding(
            "no_tls",
            "%s runs without TLS, though aether_tls is true. Set cluster.tls = true and"
            " tls.auto_generate = true in its aether.toml, and AETHER_CLUSTER_SECRET in its"
            " environment. Then restart the node." % node,
            evidence=insecure,
        )
