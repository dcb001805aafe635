# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Did a node start with the configuration that it was given?

Pure functions. ``start``: what module _aether_service returned. ``wanted``, of which a missing or
empty one is not checked:

* ``node``: its id; ``release``: the sha256 of the JAR or its first digits
* ``open``: whether the node answers without a key, though it has keys
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import takewhile
from typing import Any

from ...basics.findings import Finding

Facts = Mapping[str, Any]
Journal = Sequence[str]
GUARDED_PATH = "/api/v1/cluster/membership"  # a node answers it itself, and only with a key
CLOSE_API = (
    "Aether has one security mode for both ports. Set aether_app_access to api_key: routes that a"
    " slice declares public still need no key."
)
PORT_TAKEN = (
    "Another process uses that port. Find it with 'ss -lntup' on the host and stop it, or choose"
    " another port."
)
FAILED = "Correct what this error names, or use another Aether version."
FRESH = "Its launcher starts it again, under a fresh id."
NOT_PERSISTED = f"It could not keep the cluster's state. Check aether_heap. {FRESH}"
# Text in the journal of a process that has ended -> what to do. The first match counts.
CAUSES = {
    "was used before": "It has no admission adapter. Run status.",
    "Unknown cloud provider": "The admission adapter is missing. Run the playbook again.",
    "was refused by the cluster": FRESH,
    "refusing to start: config file": "Correct aether_config.",
    "FATAL: AETHER_CLUSTER_NAME": "Correct aether_cluster_name.",
    "No cluster secret configured": "Set aether_cluster_secret.",
    "is not writable": "Let aether_user write to the folder storage in aether_data_dir.",
    "Refusing to start: JVM": "Install a newer Java, or add that option to aether_java_options.",
    "SWIM failed to start on UDP port": PORT_TAKEN,
    "reason=QUORUM_LOSS": "It had no majority for too long, and has halted. Run site.",
    "reason=COMMANDED": "The cluster has drained it. " + FRESH,
    "Node did not stop within": FRESH,
    "could not persist it": NOT_PERSISTED,
    "KV notification dispatcher": FRESH,
    "OutOfMemoryError": "Raise aether_heap.",
    "FATAL": "Correct what this error names.",
    "Address already in use": PORT_TAKEN,
    "NumberFormatException": "A port in the arguments of the service is no number. Correct it.",
    "UnsupportedClassVersionError": "Java is too old for this Aether. Install a newer one, or set"
    " aether_java to it.",
    "Unable to access jarfile": "The JAR is missing. Install Aether again.",
    "Failed to start node": FAILED,
    "Exception in thread": FAILED,
    "Error: ": FAILED,
}
# If the journal has none of them.
EXIT_CODES = {
    2: "It was drained, had no majority for too long, or its gossip port is taken. Run site.",
    65: CAUSES["refusing to start: config file"],
    70: "It could no longer follow the cluster's state. " + FRESH,
    75: NOT_PERSISTED,
    78: "The cluster knows its id from another process. " + FRESH,
}
KEY_DEMANDED = (401, 403)


def check_start(start: Facts, wanted: Facts) -> list[Finding]:
    """Return what is wrong with a start, the first to fix first."""
    of_release = _of_release(start, wanted)
    if not start["running"]:
        return [_ended(start, wanted["node"]), *of_release]
    return [*of_release, *_of_keys(wanted)]


def message_of(journal: Journal, line: str) -> str:
    """A message without its time and source, with the lines that belong to it."""
    after = journal[journal.index(line) + 1 :] if line else ()
    more = takewhile(re.compile(r"\s+\|").match, after)
    text = re.sub(r"^\d\d:\d\d:\d\d\.\d+ .*? - ", "", line)
    return " ".join(part.strip(" |-") for part in (text, *more)).rstrip(".:")


def _ended(start: Facts, node: str) -> Finding:
    """Say why a process has ended, from its journal or else from its exit code."""
    otherwise = EXIT_CODES.get(start.get("exit_code") or 0, "Read its journal. " + FRESH)
    journal = start.get("lines") or ()
    known = ((line, fix) for mark, fix in CAUSES.items() for line in journal if mark in line)
    unknown = (journal[-1] if journal else "", otherwise)
    cause, remedy = next(known, unknown)
    text = "%s does not run after its start (exit code %s). Its journal says: %s. %s"
    text %= (node, start.get("exit_code"), message_of(journal, cause) or "nothing", remedy)
    return Finding("exited", text, evidence=cause)


def _of_release(start: Facts, wanted: Facts) -> Iterator[Finding]:
    runs = start.get("sha256") or ""
    release = (wanted.get("release") or "").lower()
    if release and runs and not runs.startswith(release):
        yield Finding(
            "wrong_release",
            f"{wanted['node']} runs another version than the inventory wants: {runs[:12]}, not"
            f" {release[:12]}. Install the wanted Aether version, then restart the node.",
            evidence=f"{start.get('jar')} {runs}",
        )


def _of_keys(wanted: Facts) -> Iterator[Finding]:
    if wanted.get("open"):
        yield Finding(
            "api_open",
            "%s answers without an API key, though keys are configured. %s"
            % (wanted["node"], CLOSE_API),
            evidence="a read without a key was answered",
        )
