# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks that a node runs with the configuration that it was given.

The product also starts without parts of it (docs/product.md 1).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ....api.client import EndpointTrouble
from ....api.deadlines import leave
from ....basics.causes import explain
from ....basics.errors import AetherError
from ....basics.waiting import Polled
from ....cluster.model import LOCKED, Trouble
from ....host.config.startup import KEY_DEMANDED
from ...session import SHORTEST_LOOK, Session

ANSWER_TIMEOUT = 10.0  # seconds; for a node that does not answer, only its journal counts
LOCKED_AFTER = 3.0  # seconds; a handshake may break while the port opens


def is_api_open(session: Session, name: str) -> bool | None:
    """Whether the node lets a request without a key in. None if it does not answer."""
    endpoint, guarded = session.endpoint_of(name), session.generation.node.GUARDED_PATH
    path = guarded or session.dialect.STATUS
    try:
        status = session.client.probe(endpoint, "GET", path, headers={"X-API-Key": ""}).status
    except EndpointTrouble:
        return None
    return status not in KEY_DEMANDED if guarded else status == 200


def verify_access(session: Session, name: str) -> None:
    """Raise AetherError if the started node refuses our key or certificate, or we refuse its own.

    Another start with the same files would end in the same way.
    """
    endpoint = session.endpoint_of(name)
    refusals: list[Trouble] = []

    def poll() -> Polled:
        leave(SHORTEST_LOOK)  # a last request that is cut short would hide the refusal
        trouble = session.dialect.read_view(session.client, endpoint).trouble
        if trouble is None or trouble.kind not in LOCKED:
            return True, f"{name} does not refuse the playbooks."
        refusals.append(trouble)
        return False, trouble.text

    if not session.wait(poll, LOCKED_AFTER).met:
        message = f"{name} has started, but the playbooks have no access. {refusals[-1].text}"
        raise AetherError(refusals[-1].kind, message, node=name)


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
    has_keys = wanted.get("keys") or start.get("keys")
    is_open: bool | None = False

    def poll() -> Polled:
        nonlocal is_open
        trouble = dialect.read_view(session.client, endpoint).trouble
        answers = trouble is None or trouble.kind == "unauthorized"
        if answers and has_keys and dialect.HAS_IDS:
            is_open = is_api_open(session, name)
            answers = is_open is not None
        return answers, "%s %s" % (name, "answers" if answers else "does not answer yet")

    purpose = f"Waiting for {name} to answer."
    has_answered = start["running"] and session.wait(poll, timeout, purpose=purpose).met
    findings = session.generation.node.check_start(start, {**wanted, "node": name, "open": is_open})
    if findings:
        data = [{"code": f.code, "message": f.sentence, "evidence": f.evidence} for f in findings]
        codes = [finding.code for finding in findings]
        raise AetherError("bad_start", explain(findings), node=name, codes=codes, findings=data)
    return bool(has_answered)
