# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plays rely on in 1.0.0-rc4, and the open questions of docs/product-rc4.md 11.

A record of a replacement may never end, and then no second one begins. So each row that reserves an
id has a cluster of its own.
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable

from ...api.admin_key import admin_key
from ...api.reading import read, read_list
from ...basics.errors import AetherError
from ...operations.members import drain
from ...operations.rehearsal.cluster import ScratchCluster
from ...operations.rehearsal.rows import Attempt, Row, expect
from ...operations.rehearsal.shared_rows import (
    ANEW,
    BLUEPRINT,
    FIRST_ROWS,
    FORMED,
    RESTORE,
    SAVE,
    errors_of,
    restart,
)
from .api import FORMING, rc4
from .node import Node
from .seats import Seats

# Seconds
FORMS_WITHIN = 20.0
ENDS_WITHIN = 60.0
NOTICES_WITHIN = 120.0  # a node does not halt in its first 75 s
LONG_DEAD = 90.0


def _ends(cluster: ScratchCluster, name: str, wanted: int, timeout: float = ENDS_WITHIN) -> str:
    code = cluster.exit_code(name, timeout)
    expect(code is not None, "%s still runs after %g s." % (cluster.id_of(name), timeout))
    text = "%s has ended with %s." % (cluster.id_of(name), code)
    expect(code == wanted, text)
    return text


def _seats(cluster: ScratchCluster) -> Seats:
    seats = Seats(cluster.session.look())
    expect(seats.voters, "No leader answers.")
    return seats


# --- before a cluster forms


def refuse_broken_file(cluster: ScratchCluster) -> str:
    step = cluster.plan("start")[0]
    try:
        cluster.start(step, lambda toml: toml + "[broken\n")
        return _ends(cluster, step.node, 65, FORMS_WITHIN)
    finally:
        cluster.stop_all(patience=0.0)


def wait_for_all(cluster: ScratchCluster) -> str:
    session, steps = cluster.session, cluster.plan("start")[:-1]

    def stages() -> list[str]:
        return [view.processes.stage for view in session.observe().answering if view.processes]

    try:
        for step in steps:
            cluster.start(step)
        waiting = "Two nodes have not formed."
        session.wait(lambda: (bool(set(stages()) - {FORMING}), waiting), FORMS_WITHIN)
        seen = stages()
    finally:
        cluster.stop_all(patience=0.0)
    text = "The stages of two nodes are: %s." % (", ".join(seen) or "unknown, as none answers")
    expect(seen == [FORMING] * len(steps), text)
    return text


def _is_open(cluster: ScratchCluster, configured: Callable[[str], str], if_so: str = "") -> str:
    session, step = cluster.session, cluster.plan("start")[0]
    try:
        cluster.start(step, configured)
        endpoint, path = session.endpoint_of(step.node), Node.GUARDED_PATH
        status = session.client.probe(endpoint, "GET", path, headers={"X-API-Key": ""}).status
    finally:
        cluster.stop_all(patience=0.0)
    text = "a read without a key gets %d." % status
    expect(status in (200, 401, 403), text)
    return ("Yes: %s %s" % (text, if_so)).strip() if status == 200 else "No: " + text


def is_open_without_app_port(cluster: ScratchCluster) -> str:
    return _is_open(cluster, lambda toml: re.sub(r"(?m)^enabled = true", "enabled = false", toml))


def is_open_with_public_app(cluster: ScratchCluster) -> str:
    def public(toml: str) -> str:
        mode = 'security_mode = "api-key"'
        return toml.replace(mode, 'security_mode = "none"') + "\n[management]\n%s\n" % mode

    return _is_open(cluster, public, "Every playbook that starts a node refuses that setting.")


# --- the first cluster


def accept_derived_key(cluster: ScratchCluster) -> str:
    session = cluster.session
    headers = {"X-API-Key": admin_key(session.params["cluster_secret"])}
    for endpoint in session.endpoints:
        answer = session.client.probe(endpoint, "GET", "/api/v1/whoami", headers=headers)
        expect(answer.status == 200, "%s answers it with %d." % (endpoint.name, answer.status))
    return "Each member accepts it."


def refuse_few_instances(cluster: ScratchCluster) -> str:
    errors = errors_of(cluster, BLUEPRINT % 2)
    expect(errors, "It accepts 2 instances, which the playbooks refuse.")
    return errors


def shows_config_file(cluster: ScratchCluster) -> str:
    shown = cluster.session.ask(_seats(cluster).look.leader or "", read, rc4.CONFIG).names()
    sections = ", ".join(sorted({name.partition(".")[0] for name in shown})) or "none"
    return "%s: its sections are: %s." % ("Yes" if "app-http.port" in shown else "No", sections)


def has_replace(cluster: ScratchCluster) -> str:
    if _seats(cluster).leaders.replacements is None:
        return "No: the list of replacements gets 404."
    return "Yes: the leader lists them."


def is_leader_in_lifecycle(cluster: ScratchCluster) -> str:
    session, leader = cluster.session, _seats(cluster).look.leader or ""
    entries = session.ask(leader, read_list, "/api/v1/nodes/lifecycle")
    listed, own = sorted(entry.node("nodeId") for entry in entries), cluster.id_of(leader)
    expect(listed, "The list is empty.")
    return "%s: %s lists %s." % ("Yes" if own in listed else "No", own, ", ".join(listed))


def replace_follower(cluster: ScratchCluster) -> str:
    return restart(cluster, cluster.follower())


# --- the second cluster


def revive(cluster: ScratchCluster) -> str:
    """As after a reboot of its host."""
    name = cluster.follower()
    cluster.stop(name, patience=0.0)
    how = cluster.change("start")
    return "%s runs again, as %s. %s" % (name, cluster.id_of(name), how)


def halt(cluster: ScratchCluster) -> str:
    last = _seats(cluster).look.leader or ""
    for name in set(cluster.nodes) - {last}:
        cluster.stop(name, patience=0.0)
    return _ends(cluster, last, 2, NOTICES_WITHIN)


# --- the third cluster


def drain_follower(cluster: ScratchCluster) -> str:
    name = cluster.follower()
    cluster.task(drain, name=name)
    return _ends(cluster, name, 2)


def refuse_returning_id(cluster: ScratchCluster) -> str:
    name = _seatless(cluster)
    try:
        cluster.start(cluster.started[name])
        return _ends(cluster, name, 78)
    finally:
        cluster.stop(name, patience=0.0)


def _seatless(cluster: ScratchCluster) -> str:
    """A member whose process has ended. It is killed now, if the drain has not ended it."""
    ended = [name for name in cluster.nodes if name not in _seats(cluster).seated]
    name = ended[0] if ended else cluster.follower()
    cluster.stop(name, patience=0.0)
    return name


def _question(name: str, text: str, attempt: Attempt, *needs: str) -> Row:
    return Row(name, text, attempt, needs, is_question=True)


SECOND, THIRD = ("form_anew",), ("after_halt",)
ROWS = (
    Row("broken_file", "A node refuses to start with a broken aether.toml.", refuse_broken_file),
    Row("needs_all", "Two nodes of three do not form a cluster.", wait_for_all),
    _question(
        "open_without_app_port",
        "Is the management API open when [app-http] is not enabled?",
        is_open_without_app_port,
    ),
    _question(
        "open_with_public_app",
        "Is the management API open with keys and aether_app_access: public?",
        is_open_with_public_app,
    ),
    *FIRST_ROWS,
    _question("config_shows_file", "Does /config show aether.toml?", shows_config_file, "form"),
    Row("derived_key", "The key that follows from the secret works.", accept_derived_key, FORMED),
    Row("instances", "A slice needs 3 instances.", refuse_few_instances, FORMED),
    _question("has_replace", "Can the version replace a member?", has_replace, "form"),
    _question(
        "leader_in_lifecycle",
        "Is the leader in its own lifecycle list?",
        is_leader_in_lifecycle,
        "form",
    ),
    SAVE,
    Row(
        "replace", "The replacement of a running member joins and votes.", replace_follower, FORMED
    ),
    ANEW,
    RESTORE,
    Row("revive", "A fresh id takes the seat of a member that was killed.", revive, SECOND),
    Row("halt", "A member without a majority ends with 2.", halt, SECOND),
    Row("after_halt", "After that, the nodes bootstrap.", ScratchCluster.form, FORMED),
    Row("drain", "A member that is drained ends with 2.", drain_follower, THIRD),
    Row("spent_id", "A node with an id that was used ends with 78.", refuse_returning_id, THIRD),
)
