# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is wrong with a start is found, and a good start is not blamed for anything."""

import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.startup import check_start
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import quorum_check
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import start as operation
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from simrc4.testing import Cluster
from support.clusters.fakes import parameters

SHA = "0123456789ab" + "c" * 52
GOOD = {"running": True, "lines": ["Failed to connect to n2-1, will retry"], "sha256": SHA}


def findings(start, **wanted):
    usual = {"node": "n1", "release": SHA[:12]}
    return check_start({**GOOD, **start}, {**usual, **wanted})


def test_another_release_is_told_by_its_checksum():
    (finding,) = findings({"jar": "/opt/aether/releases/x/aether-node.jar"}, release="f" * 12)
    assert finding.code == "wrong_release" and f"{SHA[:12]}, not {'f' * 12}" in finding.sentence
    assert "/opt/aether/releases/x" in finding.evidence
    assert findings({"sha256": ""}, release="f" * 12) == findings({}, release=SHA.upper()) == []


@pytest.mark.parametrize(
    ("code", "lines", "part"),
    [
        (65, ["FATAL: refusing to start: config file 'a' (--config=)"], "Correct aether_config"),
        (1, ["FATAL: stream WAL directory a is not writable"], "folder storage"),
        (2, ["DrainProcedure: DRAINING (reason=QUORUM_LOSS)", "Bye"], "has halted"),
        (2, ["SWIM failed to start on UDP port 8190"], "uses that port"),
        (1, ["Address already in use"], "already in use. Another process"),
        (78, [], "from another process"),
        (137, ["something"], "Its journal says: something."),
        (None, [], "Its journal says: nothing."),
    ],
)
def test_the_end_of_a_process_has_a_reason(code, lines, part):
    (finding,) = findings({"running": False, "exit_code": code, "lines": lines})
    assert f"exit code {code}" in finding.sentence and part in finding.sentence


@pytest.mark.parametrize(
    ("runs", "codes"),
    [
        (True, ["wrong_release", "api_open"]),
        (False, ["exited", "wrong_release"]),
    ],
)
def test_all_findings_come_together(runs, codes):
    start = {"running": runs, "sha256": "f" * 64}
    assert [finding.code for finding in findings(start, open=True)] == codes


@pytest.fixture
def cluster(request):
    """One node that is in no cluster yet. With the parameter False, its API is open."""
    with Cluster(time_factor=0.01, reads_management_mode=getattr(request, "param", True)) as made:
        toml = 'security_mode = "none"\n[management]\nsecurity_mode = "api-key"\n'
        made.start_node("n1", "n1-1", {f"n{n}-1": f"n{n}" for n in (1, 2, 3)}, toml)
        made.advance(10)
        yield made


def verify(cluster, start, timeout=operation.ANSWER_TIMEOUT, **wanted):
    with Session(parameters(quorum_check, endpoints=cluster.endpoint_list(["n1"]))) as session:
        return operation.verify_start(session, "n1", {**GOOD, **start}, wanted, timeout)


def test_a_node_that_demands_a_key_passes(cluster):
    assert verify(cluster, {}, keys=True)


@pytest.mark.parametrize("cluster", [False], indirect=True)
def test_an_open_api_is_noticed_before_there_is_a_leader(cluster):
    assert verify(cluster, {})
    with pytest.raises(AetherError, match="Set aether_app_access to api_key") as caught:
        verify(cluster, {}, keys=True)
    assert (caught.value.kind, caught.value.data["codes"]) == ("bad_start", ["api_open"])


def test_a_node_that_does_not_answer_is_judged_by_its_host(cluster):
    cluster.kill("n1")
    assert not verify(cluster, {}, timeout=0.1, keys=True)
    with pytest.raises(AetherError, match="runs another version"):
        verify(cluster, {}, timeout=0.1, release="f" * 12)
    began = time.monotonic()
    with pytest.raises(AetherError, match="does not run"):
        verify(cluster, {"running": False})
    assert time.monotonic() - began < operation.ANSWER_TIMEOUT
