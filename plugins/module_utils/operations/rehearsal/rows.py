# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tries the rows of a rehearsal one after the other, and makes a table of them."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import Callable, NamedTuple

from ...api.client import EndpointTrouble
from ...api.recording import RecordingClient
from ...api.redaction import Redactor
from ...basics.errors import AetherError, Data
from .cluster import ScratchCluster

Attempt = Callable[[ScratchCluster], str]

GOOD, BAD, UNTRIED = "good", "bad", "not tried"
LINES_KEPT = 400  # of each end of what a process wrote
# Row -> the playbooks that rely on it. All of them rely on a row that is not here.
AFFECTS = {
    row: plays
    for rows, plays in {
        "keys": "every playbook that starts a node with aether_api_keys",
        "derived_key": "every playbook that has the cluster secret, and no API key",
        "threshold": "thresholds, restore_state",
        "settings": "deploy, restore_state, full_restart",
        "validate instances": "deploy, scale_slices",
        "leader": "rolling_restart, upgrade, add_node, remove_node, replace_node",
        "unlisted": "remove_node, replace_node: a host that was removed could take a seat again",
        "listed": "every change of members, and the return of a member after a crash",
        "grow": "add_node, every playbook that forms more than three members",
        "shrink": "remove_node",
        "records copies_listed copies_leader copies_grow copies_shrink writable": (
            "every change of members in a cluster with entities, streams or durable topics"
        ),
        "save restore": "save_state, restore_state, keeper, every playbook that stops all nodes",
        "form_anew": "full_restart, recover, every other playbook that stops all nodes",
        "archive": (
            "the data after a power cut, full_restart, upgrade, recover and restore_state, in a"
            " cluster with entities, streams or durable topics"
        ),
        "halt": "site and recover after a lost majority",
        "drain": "rolling_restart, your playbooks with aether_drain",
    }.items()
    for row in rows.split()
}


class Row(NamedTuple):
    """``attempt``: returns its evidence as a sentence, or raises one.

    ``needs``: rows that must be good before.
    """

    name: str
    text: str
    attempt: Attempt
    needs: tuple[str, ...] = ()


def expect(is_so: object, otherwise: str) -> None:
    if not is_so:
        raise AetherError("differs", otherwise)


def rehearse(rows: Sequence[Row], cluster: ScratchCluster, client: RecordingClient) -> Data:
    """The result of _aether_rehearsal. ``client``: that of the cluster's session."""
    tried: dict[str, Data] = {}
    exchanges = {}
    for row in rows:
        lacking = [name for name in row.needs if tried[name]["result"] != GOOD]
        began = time.monotonic()
        if lacking:
            result, evidence = UNTRIED, "It needs the row %s." % ", ".join(lacking)
        else:
            result, evidence = _attempt(row, cluster)
        tried[row.name] = {
            "name": row.name,
            "text": row.text,
            "result": result,
            "evidence": evidence,
            "affects": AFFECTS.get(row.name, "every playbook"),
            "seconds": round(time.monotonic() - began, 1),
        }
        cluster.session.say("Row %s: %s. %s" % (row.name, result, evidence))
        exchanges[row.name] = client.take_exchanges()
    cluster.stop_all(patience=0.0)
    found = list(tried.values())
    secrets = [cluster.session.params["api_key"], cluster.secret]
    record = {"exchanges": exchanges, "processes": [_shortened(o) for o in cluster.outputs]}
    return {
        "rows": Redactor(secrets).document(found),
        "table": Redactor(secrets).document(table(found)),
        "not_good": [r["name"] for r in found if r["result"] != GOOD],
        "record": Redactor(secrets).document(record),
    }


def _attempt(row: Row, cluster: ScratchCluster) -> tuple[str, str]:
    """(result, evidence). An answer that nobody has foreseen must not cost the other rows."""
    try:
        evidence = row.attempt(cluster)
    except (AetherError, EndpointTrouble) as error:
        return BAD, str(error)
    except Exception as error:
        return BAD, "The collection has failed with %r." % error
    return (GOOD, evidence) if evidence else (BAD, "There is no evidence.")


def table(rows: Sequence[Data]) -> list[str]:
    """Return the lines of the table. All but good rows show their evidence."""
    lines, width = [], max(len(row["name"]) for row in rows)
    for row in [{"result": "result", "name": "row", "text": "what the playbooks rely on"}, *rows]:
        lines.append("%-9s  %-*s  %s" % (row["result"], width, row["name"], row["text"]))
        if row["result"] != GOOD and "evidence" in row:
            lines.append("%-9s  %-*s  -> %s" % ("", width, "", row["evidence"]))
        if row["result"] == BAD:
            lines.append("%-9s  %-*s  -> Affects: %s." % ("", width, "", row["affects"]))
    return lines


def _shortened(output: Data) -> Data:
    lines = output["lines"]
    if len(lines) > 2 * LINES_KEPT:
        lines = [*lines[:LINES_KEPT], "...", *lines[-LINES_KEPT:]]
    return {"id": output["id"], "exit_code": output["exit_code"], "lines": lines}
