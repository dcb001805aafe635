# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each silent downgrade of a start is found, by the product's own recorded words, and a good start is not blamed for anything."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import threading
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import liveness
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import service
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import start as operation
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.startup import check_start
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.startup import placeholders
from support.clusters.fakes import start_of
from hypothesis import given, settings
from hypothesis import strategies as st
from simnode.testing import SimCluster

RECORDINGS = Path(__file__).resolve().parents[4] / "recordings"
PEERS = ("node1:127.0.0.1:22010", "node2:127.0.0.1:22020", "node3:127.0.0.1:22030")
SHA = "0123456789ab" + "c" * 52

EXPECTED = {
    "bad-heap": ["config_dropped"],
    "bad-toml": ["config_dropped"],
    "cluster-port-in-use": ["exited"],
    "docker-env-no-tls": [],  # as configured; with TLS wanted it is another matter, see below
    "lone-no-peers": ["exited"],
    "mgmt-port-in-use": ["exited"],
    "no-node-id": ["random_id"],
    "nodes-4": ["config_dropped"],
    "peers-2-part": ["peers_invented"],
    "peers-bad": ["peers_dropped"],
    "peers-bad-port": ["exited"],
    "port-abc": ["exited"],
    "same-ports": ["config_dropped"],
    "self-missing": ["peers_invented"],
    "swim-port-in-use": ["gossip_port_taken"],
    "tls-env-literal": ["config_dropped", "not_formed"],
    "tls-no-secret": ["no_tls"],
    "unknown-arg": [],
}
CASES = sorted((release, path.stem) for release in ("rc1", "alpha") for path in (RECORDINGS / release / "startup").glob("*.json"))


def recorded(release, case):
    return json.loads((RECORDINGS / release / "startup" / (case + ".json")).read_text(encoding="utf-8"))


def started(release, case, **differs):
    """What the host would have known of a recorded start."""
    record = recorded(release, case)
    runs = record["exit"] == "still running"
    # Neither release says a word of a taken gossip port: who holds it is the host's to say.
    gossip = {"held_by": "other", "holder": "socat (812)"} if case == "swim-port-in-use" else {"held_by": "service", "holder": ""}
    return dict(
        {"running": runs, "exit_code": None if runs else record["exit"], "lines": record["log"], "sha256": SHA, "config": "aether.toml", "placeholders": placeholders(record["toml"]), "ports": {"gossip": gossip}},
        **differs,
    )


def wanted(**differs):
    return dict({"node": "node1", "peers": PEERS, "release": SHA[:12], "cluster_port": 22010}, **differs)


def codes(findings):
    return [f.code for f in findings]


GOOD = started("rc1", "unknown-arg")
LINES = GOOD["lines"]


# recordings


def test_every_recorded_start_has_an_expectation():
    assert {case for _, case in CASES} == set(EXPECTED) and {r for r, _ in CASES} == {"rc1", "alpha"}


@pytest.mark.parametrize("release, case", CASES)
def test_a_recorded_start(release, case):
    found = check_start(started(release, case), wanted())
    assert codes(found) == EXPECTED[case]
    for finding in found:
        assert finding.sentence.startswith("node1 ") and finding.sentence.endswith(".") and finding.evidence


# one test per row


@pytest.mark.parametrize(
    "case, part",
    [
        ("bad-toml", "TOML syntax error at line 1: [cluster."),
        ("bad-heap", "Invalid heap format: lots."),
        ("nodes-4", "Node count must be odd"),
        ("same-ports", "Port ranges overlap"),
    ],
)
def test_a_dropped_file_says_why_and_that_keys_and_tls_are_gone(case, part):
    (finding,) = check_start(started("rc1", case), wanted())
    assert part in finding.sentence and "without API keys and TLS" in finding.sentence and "Failed to load config" in finding.evidence


def test_no_file_at_all_is_a_dropped_file():
    start = dict(GOOD, lines=[line for line in LINES if "Config: environment" not in line])
    (finding,) = check_start(start, wanted())
    assert finding.code == "config_dropped" and "--config=FILE" in finding.sentence
    assert check_start(start, wanted(quiet=True)) == []  # the runbook's API comes with fewer lines


def test_a_placeholder_that_is_taken_literally_names_the_line_and_not_the_value():
    text = 'a = 1\n[tls]\ncluster_secret = "${env:AETHER_CLUSTER_SECRET}"\n# b = "${C}"\n'
    assert placeholders(text) == ["line 3: cluster_secret = ${env:AETHER_CLUSTER_SECRET}"]
    (finding,) = check_start(dict(GOOD, placeholders=placeholders(text)), wanted())
    assert finding.code == "config_dropped" and "line 3" in finding.sentence


def test_an_open_api_counts_when_keys_are_configured():
    (finding,) = check_start(GOOD, wanted(open=True))
    assert finding.code == "api_open" and "[app-http] needs enabled = true" in finding.sentence
    assert check_start(GOOD, wanted(open=None)) == []


def test_an_entry_of_the_peer_list_that_could_not_be_read_is_named():
    (finding,) = check_start(started("rc1", "peers-bad"), wanted())
    assert "Invalid peer format: garbage" in finding.sentence


def test_a_list_that_lacks_a_peer_without_a_word_is_found_in_the_nodes_own_answer():
    (finding,) = check_start(GOOD, wanted(peers=PEERS + ("node4:127.0.0.1:22040",)))
    assert finding.code == "peers_dropped" and "without node4" in finding.sentence


def test_invented_peers_are_named():
    (finding,) = check_start(started("rc1", "peers-2-part"), wanted())
    assert "node-127.0.0.1-22010, node-127.0.0.1-22020" in finding.sentence
    (finding,) = check_start(GOOD, wanted(peers=PEERS[:2]))
    assert finding.code == "peers_invented" and "node3" in finding.sentence


def test_a_node_that_lacks_itself_made_up_localhost():
    (finding,) = check_start(started("rc1", "self-missing"), wanted())
    assert "node1 at localhost" in finding.sentence
    assert check_start(started("rc1", "self-missing"), wanted(peers=("node1:localhost:22010",) + PEERS[1:])) == []


def test_a_list_is_not_judged_where_none_is_wanted():
    assert check_start(started("rc1", "peers-2-part"), wanted(peers=())) == []


def test_a_random_id_is_shown():
    (finding,) = check_start(started("rc1", "no-node-id"), wanted())
    assert "node-3MXik3wHXbYf5aElY0bGRFzYbM3" in finding.sentence and "--node-id=node1" in finding.sentence


def test_a_taken_gossip_port_names_the_port_and_who_has_it():
    (finding,) = check_start(started("rc1", "swim-port-in-use"), wanted())
    assert "UDP 22110" in finding.sentence and "socat (812)" in finding.sentence
    for held_by in ("nobody", "unknown", "service"):
        assert check_start(dict(GOOD, ports={"gossip": {"held_by": held_by}}), wanted()) == []


def test_another_release_is_told_by_its_checksum():
    (finding,) = check_start(dict(GOOD, jar="/opt/aether/releases/x/aether-node.jar"), wanted(release="f" * 12))
    assert finding.code == "wrong_release" and SHA[:12] in finding.sentence and "f" * 12 in finding.sentence and "/opt/aether/releases/x" in finding.evidence
    assert check_start(dict(GOOD, sha256=""), wanted(release="f" * 12)) == []
    assert check_start(GOOD, wanted(release=SHA.upper())) == []


def test_another_release_is_told_by_its_banner_when_one_is_wanted():
    (finding,) = check_start(GOOD, wanted(banner="Aether 1.0.0-rc2"))
    assert finding.code == "wrong_release" and "1.0.0-rc2" in finding.sentence
    assert check_start(dict(GOOD, lines=["  Aether 1.0.0-rc2  "] + LINES), wanted(banner="Aether 1.0.0-rc2")) == []
    assert check_start(dict(GOOD, lines=[]), wanted(banner="Aether 1.0.0-rc2")) == []  # a journal that says nothing at all


@pytest.mark.parametrize(
    "line, part",
    [
        ("WARN onConnectFailed() - Failed to connect: NO_APPLICATION_PROTOCOL", "does not work in this version"),
        ("WARN x - Failed to deserialize Hello response", "the same Aether version"),
        ("ERROR startClusterAsync - Cluster formation failed: who knows", "gave up forming"),
    ],
)
def test_a_node_that_is_never_going_to_be_a_member(line, part):
    (finding,) = check_start(dict(GOOD, lines=LINES + [line]), wanted())
    assert finding.code == "not_formed" and part in finding.sentence and finding.evidence == line


@pytest.mark.parametrize(
    "case, code, part",
    [
        ("mgmt-port-in-use", 1, "Failed to bind to port 22501: Address already in use. Another process"),
        ("cluster-port-in-use", 1, "BindException: Address already in use. Another process"),
        ("lone-no-peers", 1, "must be in coreNodes. The service passes no --peers"),
        ("port-abc", 1, 'NumberFormatException: For input string: "abc". A port'),
    ],
)
def test_a_node_that_ended_says_with_which_code_and_why(case, code, part):
    (finding,) = check_start(started("rc1", case), wanted())
    assert "exit code %d" % code in finding.sentence and part in finding.sentence, finding.sentence


def test_a_node_that_ended_without_a_word():
    (finding,) = check_start({"running": False, "exit_code": None, "lines": []}, wanted())
    assert finding.code == "exited" and "does not run" in finding.sentence and finding.evidence == ""
    (finding,) = check_start({"running": False, "exit_code": 137, "lines": ["something"]}, wanted())
    assert "exit code 137" in finding.sentence and "Its journal says: something." in finding.sentence


def test_a_node_that_ended_over_a_dropped_file_has_both():
    assert codes(check_start(dict(started("rc1", "bad-toml"), running=False, exit_code=1), wanted(release="f" * 12))) == ["exited", "config_dropped", "wrong_release"]


def test_tls_that_failed_and_tls_that_nobody_configured():
    (finding,) = check_start(started("rc1", "tls-no-secret"), wanted())
    assert "No cluster secret configured" in finding.sentence
    assert codes(check_start(started("rc1", "docker-env-no-tls"), wanted(tls=True))) == ["no_tls"]
    assert codes(check_start(GOOD, wanted(tls=True))) == ["no_tls"]


def test_several_downgrades_come_together():
    start = dict(started("rc1", "bad-toml"), ports={"gossip": {"held_by": "other"}}, sha256="f" * 64)
    assert codes(check_start(start, wanted(open=True))) == ["config_dropped", "wrong_release", "api_open", "gossip_port_taken"]


BENIGN = LINES + [line for line in recorded("rc1", "docker-env-no-tls")["log"] if "SECURITY" in line] + ["", "Node node1 is ready with 2 peers", "INFO x - Failed to connect to node2, will retry"]


@pytest.mark.lengthy
@settings(deadline=None)
@given(st.permutations(BENIGN), st.lists(st.sampled_from(BENIGN), max_size=5))
def test_a_clean_journal_is_clean_in_any_order(lines, again):
    assert check_start(dict(GOOD, lines=lines + again), wanted()) == []
    assert check_start(dict(GOOD, lines=lines + again), wanted()) == []


# the operation, against a simulated node


@pytest.fixture
def three():
    with SimCluster(3) as cluster:
        cluster.start_all()
        yield cluster


def peers_of(cluster):
    return ["%s:127.0.0.1:%d" % (i, ports[0]) for i, ports in cluster.ports.items()]


def check(cluster, name, start=None, api_key=None, timeout=operation.ANSWER_TIMEOUT, **wanted):
    """None for a start as it was meant; raises AetherError."""
    params = {"endpoints": cluster.endpoint_list(), "api_key": api_key, "connect_timeout": 0.5}
    wanted = dict({"peers": peers_of(cluster)}, **wanted)
    with Session(params) as session:
        return operation.verify_start(session, name, start or start_of(cluster, name), wanted, timeout)


def refused(cluster, name, **given):
    with pytest.raises(AetherError) as caught:
        check(cluster, name, **given)
    assert caught.value.kind == "bad_start" and caught.value.data["node"] == name
    return caught.value


def test_a_healthy_start_passes(three):
    check(three, "n2")
    check(three, "n2", peers=["127.0.0.1:8090"])  # of the runbook's API, which shows no lists


def test_all_findings_are_in_the_failure(three):
    error = refused(three, "n2", peers=peers_of(three)[:2], keys=True)
    assert error.data["codes"] == ["peers_invented", "api_open"]
    assert "n3" in error.message and "answers without an API key" in error.message


def test_the_hosts_own_word_on_keys_counts_too(three):
    start = start_of(three, "n1", keys=True)
    assert refused(three, "n1", start=start).data["codes"] == ["api_open"]


def test_an_api_with_keys_passes_with_the_right_key_and_with_a_wrong_one():
    with SimCluster(1, api_keys={"open-sesame": "ADMIN"}) as cluster:
        cluster.start("n1")
        cluster.wait(lambda: cluster.request("GET", "n1", "/health/live")[0] == 200, "n1 to answer")
        for key in ("open-sesame", "tremendous"):
            check(cluster, "n1", keys=True, api_key=key)


def test_a_node_that_does_not_answer_is_judged_by_its_journal(three):
    three.kill("n2")
    check(three, "n2", keys=True, timeout=0.5)
    assert refused(three, "n2", start=started("rc1", "no-node-id"), timeout=0.5).data["codes"][0] == "random_id"


def test_a_node_that_ended_is_not_waited_for(three):
    three.kill("n2")
    begin = time.monotonic()
    ended = {"running": False, "exit_code": 1, "lines": []}
    assert refused(three, "n2", start=ended).data["codes"] == ["exited"]
    assert time.monotonic() - begin < operation.ANSWER_TIMEOUT


# what the host knows


def unit(**differs):
    return dict({"ActiveState": "active", "SubState": "running", "MainPID": str(os.getpid()), "ExecMainCode": "0", "ExecMainStatus": "0", "ControlGroup": "", "ExecStart": "", "WorkingDirectory": "/"}, **differs)


@pytest.mark.parametrize(
    "differs, ended, code",
    [
        ({}, False, None),
        ({"ActiveState": "activating", "SubState": "start-pre"}, False, None),
        ({"ActiveState": "activating", "SubState": "auto-restart", "ExecMainCode": "1", "ExecMainStatus": "1"}, True, 1),
        ({"ActiveState": "failed", "SubState": "failed", "ExecMainCode": "2", "ExecMainStatus": "9"}, True, 137),
        ({"ActiveState": "inactive", "SubState": "dead", "ExecMainCode": "1", "ExecMainStatus": "143"}, True, 143),
        ({"ActiveState": "inactive", "SubState": "dead"}, True, None),
    ],
)
def test_how_a_service_ended(differs, ended, code):
    assert (service.ended(unit(**differs)), service.exit_code(unit(**differs))) == (ended, code)


def test_who_holds_a_port():
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as taken:
        taken.bind(("127.0.0.1", 0))
        port = taken.getsockname()[1]
        assert service.use_of("udp", port, unit())["state"] == "service"
        other = service.use_of("udp", port, unit(MainPID="0"))
        assert (other["state"], other["pid"]) == ("other", os.getpid()) and other["process"]
    assert service.use_of("udp", port, unit())["state"] == "free"
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))
        assert service.use_of("tcp", server.getsockname()[1], unit())["state"] == "free"
        server.listen()
        assert service.use_of("tcp", server.getsockname()[1], unit())["state"] == "service"


@pytest.mark.parametrize("answer, reacts", [(b"HTTP/1.1 200 OK", True), (b"", True), (None, False)])
def test_a_node_reacts_if_it_answers_or_closes_the_connection(monkeypatch, answer, reacts):
    """With TLS it closes a connection with plain HTTP. A node that hangs does neither."""
    monkeypatch.setattr(liveness, "PATIENCE", 0.3)
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]

        def accept():
            connection = server.accept()[0]
            connection.recv(1024)
            if answer is None:
                time.sleep(1)
            connection.sendall(answer or b"")
            connection.close()

        thread = threading.Thread(target=accept, daemon=True)
        thread.start()
        assert liveness.reacts(port) is reacts
        thread.join()
    assert not liveness.reacts(port)


def test_the_jar_that_a_process_has_open_counts_and_not_the_link_it_was_started_by(tmp_path):
    for name in ("old", "new"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "aether-node.jar").write_text(name, encoding="utf-8")
    module = SimpleNamespace(sha256=lambda path: Path(path).read_text(encoding="utf-8"))  # its content is enough
    link = tmp_path / "current"
    link.symlink_to("old")
    command = ["java", "-jar", str(link / "aether-node.jar")]
    with open(link / "aether-node.jar", "rb"):
        link.unlink()
        link.symlink_to("new")
        assert service.jar_of(module, unit(), command) == (str(tmp_path / "old" / "aether-node.jar"), "old")
    assert service.jar_of(module, unit(MainPID="0"), command) == (str(tmp_path / "new" / "aether-node.jar"), "new")
    assert service.jar_of(module, unit(), ["java", "-jar"]) == ("", "")


def test_the_command_of_a_service_that_ended_is_the_units():
    shown = "{ path=/usr/bin/java ; argv[]=java -Xmx1g -jar a.jar --port=1 ; ignore_errors=no ; start_time=[n/a] }"
    assert service.command_of(unit(MainPID="0", ExecStart=shown)) == ["java", "-Xmx1g", "-jar", "a.jar", "--port=1"]
    assert service.command_of(unit())[0].endswith(("python", "python3")) or "pytest" in " ".join(service.command_of(unit()))


def test_secrets_are_known_also_in_a_file_that_is_broken():
    text = '[app-http.api-keys.sesame-1\nname = "x"\n[app-http.api-keys."sesame-2"]\n[tls]\ncluster_secret = "hush-hush\n'
    environment = {"AETHER_API_KEYS": "sesame-3:ops:role:ADMIN;sesame-4:view:role:VIEWER", "AETHER_CLUSTER_SECRET": "psst-psst", "HOME": "/var/lib/aether"}
    assert service.secrets(text, environment) == {"sesame-1", "sesame-2", "sesame-3", "sesame-4", "hush-hush", "psst-psst"}
    assert service.secrets('[tls]\ncluster_secret = "${env:X_Y_Z}"\n', {}) == set()


class Commands:
    """Runs commands as AnsibleModule.run_command does."""

    def run_command(self, command, use_unsafe_shell, errors):
        done = subprocess.run(command, shell=use_unsafe_shell, capture_output=True, text=True, errors=errors)
        return done.returncode, done.stdout, done.stderr


def test_of_a_long_journal_the_beginning_and_the_end_are_read(tmp_path, monkeypatch):
    lines = ["line %06d %s" % (n, "x" * 90) for n in range(4000)]
    (tmp_path / "journal").write_text("\n".join(lines) + "\n", encoding="utf-8")
    (tmp_path / "journalctl").write_text('#!/bin/sh\ncase "$*" in *--lines*) tail -n 200 %s/journal;; *) cat %s/journal;; esac\n' % (tmp_path, tmp_path), encoding="utf-8")
    (tmp_path / "journalctl").chmod(0o755)
    monkeypatch.setenv("PATH", "%s:%s" % (tmp_path, os.environ["PATH"]))
    read, truncated = service.journal(Commands(), "0123")
    assert truncated and read[0] == lines[0] and read[-1] == lines[-1] and set(read) <= set(lines)
    assert service.HEAD // 2 < sum(map(len, read)) < 2 * service.HEAD
    (tmp_path / "journal").write_text("one\ntwo\n", encoding="utf-8")
    assert service.journal(Commands(), "0123") == (["one", "two"], False)
    assert service.journal(Commands(), "") == ([], False)
