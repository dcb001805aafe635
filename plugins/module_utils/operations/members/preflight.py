# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_preflight: judges what earlier tasks found on the hosts.

It also checks the access to running nodes.
"""

from __future__ import annotations

from ...api.client import missing_httpx
from ...basics.causes import by_cause
from ...basics.errors import AetherError, Data, Options
from ...basics.findings import ERROR, NOTE, Finding
from ...basics.options import options
from ...host.config.config_rules import KEY_ROLES
from ...host.preflight.preflight import check_hosts, lines
from ..session import Session
from ..via_leader import key_refusals

ARGUMENT_SPEC: Data = {
    **options("dict", hosts=[]),
    **options(leaving=[], accept=[]),
    **options(key_role=KEY_ROLES, on_errors=("fail", "report")),
}

NEEDS_CLUSTER = False
NO_ACCESS = ("unauthorized", "tls")  # codes of members that run, but refuse the plays
VARIABLES = {"accept": "aether_preflight_accept"}


def run(params: Options, connect: type[Session]) -> Data:
    """Raises AetherError (``preflight``) with all findings at once."""
    hosts = params["hosts"]
    access = _access(params, connect)
    findings = check_hosts(hosts, leaving=params["leaving"], accept=params["accept"], access=access)
    errors = sorted({finding.code for finding in findings if finding.level == ERROR})
    shown = list(lines(findings))
    title = "Not ready, no changes were made." if errors else "Ready: %d hosts." % len(hosts)
    text = "\n".join([title, *shown])
    data = [
        {
            **f.as_data("code", "level", "peer", "evidence"),
            "host": f.node or "",
            "message": f.sentence,
        }
        for f in findings
    ]
    result = {"ready": not errors, "findings": data, "lines": shown, "msg": text, "changed": False}
    if errors and params["on_errors"] == "fail":
        raise AetherError("preflight", text, result=result, codes=errors, findings=data)
    return result


def _access(params: Options, connect: type[Session]) -> list[Finding]:
    """Whether running nodes refuse the plays, or the API key does not have ``key_role``.

    With the role VIEWER no node is asked.
    """
    if missing_httpx():  # all other plays need it
        return [Finding("no_httpx", missing_httpx())]
    hosts = [entry for entry in params["hosts"] if entry["facts"] and entry["facts"]["active"]]
    running = {entry["wants"]["id"]: entry["wants"]["endpoint"] for entry in hosts}
    if params["key_role"] == KEY_ROLES[0] or not running:
        return []
    members = {"members": list(running), "endpoints": list(running.values())}
    try:
        with connect({**params, **members}, check_mode=True) as session:
            refused = [r for r in session.look().reasons if r.code in NO_ACCESS]
            refused += key_refusals(params["key_role"], session)
    except AetherError as error:
        if error.kind == "release":
            return [Finding("release", error.message)]
        text = "The access to the running nodes was not checked: %s" % error.message
        return [Finding("not_judged", text, level=NOTE)]
    return [Finding(r.code, r.sentence) for r in by_cause(refused)]
