# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks that a node runs with the configuration that it was given.

Aether also starts without parts of it.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ....api.client import EndpointTrouble
from ....basics.causes import explain
from ....basics.errors import AetherError
from ....basics.waiting import Polled
from ....host.config.startup import GUARDED_PATH, KEY_DEMANDED, check_start
from ...session import Session

ANSWER_TIMEOUT = 10.0  # seconds; for a node that does not answer, only its journal counts


def is_api_open(session: Session, name: str) -> bool | None:
    """Whether the node lets a request without a key in. None if it does not answer."""
    endpoint = session.endpoint_of(name)
    try:
        answer = session.client.probe(endpoint, "GET", GUARDED_PATH, headers={"X-API-Key": ""})
    except EndpointTrouble:
        return None
    return answer.status not in KEY_DEMANDED


def verify_start(
    session: Session,
    name: str,
    start: Mapping[str, Any],
    wanted: Mapping[str, Any],
    timeout: float = ANSWER_TIMEOUT,
) -> bool:
    """Raise AetherError (``bad_start``) with all findings about the last start of ``name``.

    Returns whether the node has answered. If not, only its journal was checked.

    ``start``: what _aether_service returned. ``wanted``: fields of host/config/startup.py. A
    missing or empty one is not checked.
    """
    endpoint, dialect = session.endpoint_of(name), session.dialect
    has_keys = wanted.get("keys")
    is_open: bool | None = False

    def poll() -> Polled:
        nonlocal is_open
        trouble = dialect.read_view(session.client, endpoint).trouble
        answers = trouble is None or trouble.kind == "unauthorized"
        if answers and has_keys:
            is_open = is_api_open(session, name)
            answers = is_open is not None
        return answers, "%s %s" % (name, "answers" if answers else "does not answer yet")

    purpose = f"Waiting for {name} to answer."
    has_answered = start["running"] and session.wait(poll, timeout, purpose=purpose).met
    findings = check_start(start, {**wanted, "node": name, "open": is_open})
    if findings:
        data = [{"code": f.code, "message": f.sentence, "evidence": f.evidence} for f in findings]
        codes = [finding.code for finding in findings]
        raise AetherError("bad_start", explain(findings), node=name, codes=codes, findings=data)
    return bool(has_answered)
