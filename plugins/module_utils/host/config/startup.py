# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Did a node start with the configuration that it was given? What all generations check.

Pure functions. ``start``: what module _aether_service returned. ``wanted``, of which a missing or
empty one is not checked:

* ``node``: its id; ``peers``: ``id:host:port`` of every member; ``cluster_port``
* ``release``: the sha256 of the JAR or its first digits; ``banner``: a text in its banner
* ``tls``: whether the nodes use TLS; ``open``: whether the node answers without a key, though it
  has keys
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import takewhile
from typing import Any

from ...basics.findings import Finding
from ..system.ports import GOSSIP_OFFSET

Facts = Mapping[str, Any]
Journal = Sequence[str]
PLACEHOLDER = re.compile(r"^\s*([A-Za-z0-9_.-]+)\s*=.*?(\$\{[^}]*\})")
# Text in the journal of a process that has ended -> what to do. The first match counts.
CAUSES = {
    "Address already in use": "Another process uses that port. Find it with 'ss -lntup' on the host"
    " and stop it, or choose another port.",
    "NumberFormatException": "A port in the arguments of the service is no number. Correct it.",
    "UnsupportedClassVersionError": "Java is too old for this Aether. Install a newer one, or set"
    " aether_java to it.",
    "Unable to access jarfile": "The JAR is missing. Install Aether again.",
    "OutOfMemoryError": "Raise aether_heap.",
    "Failed to start node": "Correct what this error names, or use another Aether version.",
    "Exception in thread": "Correct what this error names, or use another Aether version.",
    "Error: ": "Correct what this error names, or use another Aether version.",
}
CLOSE_API = (
    'In its aether.toml, [app-http] needs enabled = true, and no security_mode = "none". Correct'
    " it, then restart the node. Until then, close its management port for others."
)
KEY_DEMANDED = (401, 403)


def in_order(start: Facts, found: Iterable[Finding], end: Finding) -> list[Finding]:
    """One finding for each code, the first to fix first. ``end``: if the node does not run."""
    if not start["running"]:
        found = [end, *(f for f in found if f.code in ("config_dropped", "wrong_release"))]
    return list({finding.code: finding for finding in reversed(list(found))}.values())[::-1]


def placeholders(text: str) -> list[str]:
    """``line N: key = ${…}`` for every placeholder in an aether.toml.

    The product does not replace them.
    """
    found = [(number, PLACEHOLDER.match(line)) for number, line in enumerate(text.splitlines(), 1)]
    return ["line %s: %s = %s" % (number, *match.groups()) for number, match in found if match]


def journal_of(start: Facts) -> Journal:
    return start.get("lines") or ()


def first_line(journal: Journal, mark: str) -> str:
    return next((line for line in journal if mark in line), "")


def message_of(journal: Journal, line: str) -> str:
    """A message without its time and source, with the lines that belong to it."""
    after = journal[journal.index(line) + 1 :] if line else ()
    more = takewhile(re.compile(r"\s+\|").match, after)
    text = re.sub(r"^\d\d:\d\d:\d\d\.\d+ .*? - ", "", line)
    return " ".join(part.strip(" |-") for part in (text, *more)).rstrip(".:")


def ended(start: Facts, node: str, causes: Mapping[str, str], otherwise: str) -> Finding:
    """``causes``: as CAUSES. ``otherwise``: what to do if the journal has none of them."""
    journal = journal_of(start)
    known = ((line, fix) for mark, fix in causes.items() for line in journal if mark in line)
    unknown = (journal[-1] if journal else "", otherwise)
    cause, remedy = next(known, unknown)
    text = "%s does not run after its start (exit code %s). Its journal says: %s. %s"
    text %= (node, start.get("exit_code"), message_of(journal, cause) or "nothing", remedy)
    return Finding("exited", text, evidence=cause)


def of_placeholders(start: Facts, wanted: Facts) -> Iterator[Finding]:
    unread = "; ".join(start.get("placeholders") or ())
    if unread:
        yield Finding(
            "config_dropped",
            "%s does not replace the placeholders in its configuration (%s). Remove these lines,"
            " and set AETHER_CLUSTER_SECRET or AETHER_API_KEYS in the environment of the service."
            % (wanted["node"], unread),
            evidence=unread,
        )


def of_release(start: Facts, wanted: Facts) -> Iterator[Finding]:
    journal = journal_of(start)
    runs, release = start.get("sha256") or "", (wanted.get("release") or "").lower()
    banner = wanted.get("banner") or ""
    has_other_banner = journal and not any(banner in line for line in journal)
    if release and runs and not runs.startswith(release) or has_other_banner:
        yield Finding(
            "wrong_release",
            "%s runs another version than the inventory wants: %s, not %s. Install the wanted"
            " Aether version, then restart the node."
            % (wanted["node"], runs[:12], banner or release[:12]),
            evidence="%s %s" % (start.get("jar"), runs),
        )


def of_keys(wanted: Facts, remedy: str = CLOSE_API) -> Iterator[Finding]:
    if wanted.get("open"):
        yield Finding(
            "api_open",
            "%s answers without an API key, though keys are configured. %s"
            % (wanted["node"], remedy),
            evidence="a read without a key was answered",
        )


def of_gossip(start: Facts, wanted: Facts) -> Iterator[Finding]:
    # The product does not log this (recording startup/swim-port-in-use). Only the host shows it.
    gossip = (start.get("ports") or {}).get("gossip") or {}
    if gossip.get("held_by") == "other":
        port = wanted.get("cluster_port", 8090) + GOSSIP_OFFSET
        yield Finding(
            "gossip_port_taken",
            "%s runs without its gossip port, and notices late when members die: UDP %d on its host"
            " is in use by %s. Stop that process, or choose another aether_cluster_port. Then"
            " restart the node."
            % (wanted["node"], port, gossip.get("holder") or "another process"),
            evidence=str(gossip),
        )
