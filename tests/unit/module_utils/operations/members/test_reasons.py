# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every reason of aether_quorum_check, word for word."""

from __future__ import annotations

from unittest import mock

import re
from pathlib import Path

import httpx
import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.management.api import API
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.model import View
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import symptoms
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import quorum_check
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import session
from support.clusters.builders import member, stateless
from support.clusters.fakes import parameters

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
REFUSED = httpx.ConnectError("[Errno 111] Connection refused")
OFF_DUTY = {"n1": "ON_DUTY", "n2": "ON_DUTY", "n3": "DRAINING"}
LOST = "Start those that are down with site. Do not stop a member in sync: it may have the only copy of the state."


def of(everyone, **differs):
    """What stands behind each endpoint: a healthy member, or what differs: its fields, another view, or an error or answer to everything."""
    return {n: member(n, everyone, **d) if isinstance(d := differs.get(n, {}), dict) else d for n in everyone}


# (what it is about, what is asked, what stands behind each endpoint, [(code, node, sentence)])
FAILING = [
    ("a member is down", {"require": "complete"}, of(THREE, n3=REFUSED), [
        ("down", "n3", "n3: no connection to http://n3:8080 ([Errno 111] Connection refused).")]),
    ("a member has no endpoint", {"require": "complete", "members": THREE}, {n: member(n, THREE) for n in ("n1", "n2")}, [
        ("down", "n3", "n3: no endpoint answers.")]),
    ("a member hangs", {"require": "complete"}, of(THREE, n3=httpx.ReadTimeout("slow")), [
        ("hanging", "n3", "n3: http://n3:8080 accepts connections, but does not answer /health/live within 5 s. Look at its journal.")]),
    ("ready without a leader", {"require": "complete"}, of(THREE, n3={"leader": None}), [
        ("no_leader", "n3", "n3 knows no leader.")]),
    ("ready without state", {"require": "complete"}, of(THREE, n3=stateless("n3", THREE)), [
        ("no_state", "n3", "n3 is out of sync: it differs from the others in lifecycle of n1, lifecycle of n2, "
         "blueprint org.example:shop:1.0.0, threshold cpu.usage.")]),
    ("two leaders", {}, of(FIVE, n4={"leader": "n4"}, n5={"leader": "n4"}), [
        ("two_leaders", None, "The members do not agree on one leader: n1 names n1, n2 names n1, n3 names n1, n4 names n4, n5 names n4.")]),
    ("the leader is dead", {}, of(THREE, n1=REFUSED), [
        ("down", "n1", "n1: no connection to http://n1:8080 ([Errno 111] Connection refused)."),
        ("dead_leader", "n2", "n2 follows n1, which does not answer."),
        ("dead_leader", "n3", "n3 follows n1, which does not answer."),
        ("lost_majority", None, "Healthy members: 0, 2 needed. Unhealthy: n1, n2, n3. " + LOST)]),
    ("split views", {"require": "complete"}, of(FIVE, n1={"peers": frozenset(FIVE[:3])}), [
        ("split_views", "n1", "n1 does not see n4, n5, which answers: the views are split.")]),
    ("a member cut off", {"require": "complete"}, of(FIVE, n5={"peers": frozenset(["n5"])}), [
        ("no_quorum", "n5", "n5 has no quorum: it sees too few ready members.")]),
    ("a member of another cluster", {"require": "complete"}, of(THREE, n3={"node_id": "x9"}), [
        ("foreign", "n3", "The endpoint of n3 (http://n3:8080) answers as x9, which the inventory lacks. If the host was renamed, set its aether_node_id to x9."
         " If the node belongs to another cluster, correct the address.")]),
    ("a member that follows another cluster", {"require": "complete"}, of(THREE, n3={"leader": "x9"}), [
        ("foreign", "n3", "n3 follows the leader x9, which neither the inventory nor a peer list names. That node may belong to another cluster.")]),
    ("two endpoints of one node", {"require": "complete"}, of(THREE, n3={"node_id": "n2"}), [
        ("wrong_id", "n3", "The endpoint of n3 (http://n3:8080) answers as n2. Correct its address or its node id.")]),
    ("peer lists that differ", {"require": "complete"}, of(THREE, n3={"core_nodes": frozenset(["n2", "n3", "n9"])}), [
        ("lists_differ", "n3", "The peer list of n3 differs from the inventory: n2, n3, n9. Its majority is of 3.")]),
    ("a majority of another number", {"require": "complete"}, of(THREE, n3={"cluster_size": 5}), [
        ("lists_differ", "n3", "The peer list of n3 differs from the inventory: n1, n2, n3. Its majority is of 5.")]),
    ("no key, which one endpoint wants", {"require": "complete"}, of(THREE, n3=httpx.Response(401, json={"error": "X-API-Key header required"})), [
        ("unauthorized", "n3", "n3: http://n3:8080 needs an API key (401: X-API-Key header required). Set aether_api_key or AETHER_API_KEY.")]),
    ("a key that one endpoint refuses", {"require": "complete", "api_key": "sesame"}, of(THREE, n3=httpx.Response(403, json={"error": "Invalid API key"})), [
        ("unauthorized", "n3", "n3: http://n3:8080 refuses the API key (403: Invalid API key). Set aether_api_key or AETHER_API_KEY.")]),
    ("an endpoint that is no Aether", {"require": "complete"}, of(THREE, n3=httpx.Response(404)), [
        ("not_aether", "n3", "n3: http://n3:8080 answers /health/live with 404: it is not an Aether management port, or has another version.")]),
    ("a member that is not ready", {"require": "complete"}, of(THREE, n3={"ready": False}), [
        ("not_ready", "n3", "n3 answers but is not ready.")]),
    ("a stop that leaves too few", {"without": ["n2", "n3"]}, of(THREE), [
        ("would_not_survive", None, "Without n2, n3, only 0 of 3 members in sync would have a quorum (none).")]),
    ("a stop that takes a quorum away", {"without": ["n1"]}, of(FIVE, n4=REFUSED, n5=REFUSED), [
        ("would_not_survive", None, "Without n1, only 0 of 3 members in sync would have a quorum (none).")]),
]
# What is only said.
HOLDING = [
    ("nothing to compare state by", {"require": "complete"}, of(THREE, **{n: {"evidence": ()} for n in THREE}),
     "3 of 3 healthy, 2 needed; can lose 1; leader n1; complete.",
     ("state_evidence_none", None, "There is no blueprint and no changed threshold by which members can be compared.")),
    ("a member that is not on duty", {"require": "complete"}, of(THREE, **{n: {"lifecycle": OFF_DUTY} for n in THREE}),
     "3 of 3 healthy, 2 needed; can lose 1; leader n1; complete.", ("not_on_duty", "n3", "n3 is DRAINING.")),
]




def ask(behind, options):
    """Return the result or the AetherError. Only errors and refusals come over HTTP."""
    read_view = API.read_view

    def view_of(client, endpoint):
        said = behind[endpoint.name]
        return said if isinstance(said, View) else read_view(client, endpoint)

    def answer(request):
        assert request.method == "GET"
        said = behind[request.url.host]
        if isinstance(said, Exception):
            raise said
        return httpx.Response(said.status_code, content=said.content)

    endpoints = [f"{name}=http://{name}:8080" for name in behind]
    given = parameters(quorum_check, endpoints=endpoints, **options)
    with (
        mock.patch.object(API, "read_view", view_of),
        mock.patch.object(quorum_check, "wait_for_copies", return_value=[]),
        Session(given, transport=httpx.MockTransport(answer)) as asked,
    ):
        try:
            return quorum_check.run(asked.params, asked)
        except AetherError as error:
            return error


@pytest.mark.parametrize(("options", "behind", "reasons"), [row[1:] for row in FAILING], ids=[row[0] for row in FAILING])
def test_what_fails_the_task(options, behind, reasons):
    error = ask(behind, options)
    what = {"majority": "has no majority", "complete": "is not complete"}[options.get("require", "majority")]
    what = "does not survive losing %s" % ", ".join(options["without"]) if "without" in options else what
    why = " ".join("%s [%s]" % (sentence, code) for code, _node, sentence in reasons)
    why = why.replace("n2 follows n1, which does not answer. [dead_leader] n3", "n2, n3: each")
    assert error.message == "The cluster %s: %s" % (what, why)
    assert [(r["code"], r["node"], r["sentence"]) for r in error.data["reasons"]] == reasons
    assert (error.kind, error.data["codes"]) == ("quorum", sorted({code for code, _node, _sentence in reasons}))
    # And all of them stand in the result's quorum, with those that fail nothing asked for.
    shown = [(r["code"], r["node"], r["sentence"]) for r in error.data["result"]["quorum"]["reasons"]]
    assert set(reasons) <= set(shown) and not error.data["result"]["changed"]


@pytest.mark.parametrize(("options", "behind", "sentence", "remark"), [row[1:] for row in HOLDING], ids=[row[0] for row in HOLDING])
def test_what_is_only_said(options, behind, sentence, remark):
    result = ask(behind, options)
    assert result["msg"] == sentence and result["changed"] is False
    assert [(r["code"], r["node"], r["sentence"]) for r in result["quorum"]["reasons"]] == [remark]
    assert result["quorum"]["state_evidence"] == ("none" if remark[0] == "state_evidence_none" else "compared")


def test_no_reason_is_left_out():
    written = set(symptoms.SYMPTOMS)
    shown = {code for row in FAILING for code, _node, _sentence in row[3]} | {row[4][0] for row in HOLDING}
    shown.add("unconfirmed_majority")  # by test_changing_inventories.py
    shown.add("runs_twice")  # by test_quorum.py: this takes two nodes
    assert len(written) > 10 and written <= shown
