# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Preflight: every finding from facts made by hand, who reaches whom against a network made by hand, and the modules over real sockets."""

from __future__ import annotations

import importlib
import io
import json
import os
import random
import socket
import subprocess
import sys
import threading
from contextlib import redirect_stdout

import pytest
from ansible.module_utils import basic
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight import listening
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import machine
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import preflight as operation
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.preflight import check_hosts
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.reachability import reach_findings
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.findings import ERROR, NOTE, WARNING
from support.clusters.fakes import parameters
from hypothesis import given, settings
from hypothesis import strategies as st
from simrc4.free_ports import free_ports
from simrc4.testing import Cluster
from support.hosts.preflight_facts import Network, entry, hosts, jdk, lines, one, open_network

MODULES = "ansible_collections.pragmatica.aether.plugins.modules."


def codes(found, level=None):
    return sorted({f.code for f in found if level in (None, f.level)})


# --- one finding each ---------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("state", ["free", "service"])
@pytest.mark.parametrize("count", [3, 5, 7])
def test_a_healthy_description_has_no_errors_and_no_warnings(count, state):
    found = check_hosts(open_network(hosts(count, state)))
    assert [f for f in found if f.level != NOTE] == []
    assert codes(found) == (["not_judged"] if state == "service" else [])  # the gossip ports in use


FOUND = [
    ("id_twice", ERROR, dict(id="n1"), "n1 and n2"),
    ("id_changed", ERROR, dict(facts=dict(node_id="n9")), "The node on this host has the id n9, but the inventory says n2"),
    ("configuration", ERROR, dict(errors=["aether_heap is '2gb'."]), "aether_heap is '2gb'."),
    ("lists", ERROR, dict(facts=dict(peers=["n1:a:1", "n2:b:1", "n3:c:1", "n8:d:1"])), "n2 has n8 in its peer list"),
    ("port_twice", ERROR, dict(address="10.0.0.1"), "n1 and n2 use the same ports (tcp 8070, tcp 8080, udp 8090, udp 8190) at the same address"),
    ("port_privileged", ERROR, dict(management_port=443), "needs root, but the node runs as another user"),
    ("path", ERROR, dict(facts=dict(obstacles=[dict(code="path", message="/opt is no folder.")])), "/opt is no folder."),
    ("jar", ERROR, dict(facts=dict(releases=[]), jar=""), "No Aether version is installed here"),
    ("java", NOTE, dict(facts=dict(java_version=17)), "'java' is Java 17, and this Aether version needs Java 25. The playbook installs it"),
    ("java", ERROR, dict(facts=dict(java_version=0), java_install=False), "'java' is Java (missing)"),
    ("java", ERROR, dict(facts=dict(java_version=17), java="/opt/j/java"), "Install it, or set aether_java to its path."),
    ("java", ERROR, dict(facts=dict(java_version=17, package_manager="")), "Install it, or set aether_java to its path."),
    ("cores", WARNING, dict(facts=dict(cores=1)), "1 cores, and the profile development (Aether's sizing table for 3 members) needs 2."),
    ("cores", ERROR, dict(facts=dict(cores=7), profile="medium"), "the profile medium of aether_profile needs 8"),
    ("memory", WARNING, dict(facts=dict(memory_mb=3000)), "2.9 GB of memory, and the profile development"),
    ("memory", ERROR, dict(facts=dict(memory_mb=14000), profile="medium"), "the profile medium of aether_profile needs 16"),
    ("profile", ERROR, dict(profile="huge"), "must be one of development, small, medium, large"),
    ("heap", ERROR, dict(heap="64g"), "is too much for the memory of 65536 MB"),
    ("heap", WARNING, dict(heap="60g"), "Use at most 49152 MB"),
    ("disk", WARNING, dict(facts=dict(disks=[dict(path="/opt", free_mb=500, jar=True)])), "500 MB are free in /opt, and 1024 MB are needed (aether_disk_mb)"),
    ("disk", ERROR, dict(facts=dict(disks=[dict(path="/opt", free_mb=500, jar=True)]), profile="small"), "and 1024 MB are needed"),
    ("disk", ERROR, dict(facts=dict(disks=[dict(path="/opt", free_mb=15, jar=True)])), "15 MB are free"),
    ("clock", ERROR, dict(facts=dict(clock=dict(sent=100.0, began=3700.4, ended=3700.6, received=101.0))), "about 3600 s ahead of the others"),
    ("clock", ERROR, dict(facts=dict(clock=dict(sent=100.0, began=96.4, ended=96.6, received=101.0))), "about 4 s behind the others"),
    ("unreachable", ERROR, dict(entry=dict(facts=None, unreachable="Connection timed out.")), "is unreachable (Connection timed out), so"),
    ("left_out", NOTE, dict(entry=dict(facts=None, in_play=False)), "--limit leaves this host out"),
    ("jar", ERROR, dict(entry=dict(jar=dict(problem="It cannot be read.", size=0))), "It cannot be read."),
]


@pytest.mark.parametrize("code, level, change, part", FOUND, ids=["%s-%d" % (f[0], n) for n, f in enumerate(FOUND)])
def test_each_finding_comes_alone_and_says_what_is_wrong(code, level, change, part):
    found = check_hosts(open_network(hosts(3, **change)))
    assert codes(found) == [code], lines(found)
    mine = [f for f in found if f.code == code]
    assert any(f.level == level and part in f.sentence for f in mine), lines(found)
    assert all(f.node in (None, "n2") for f in mine)


@pytest.mark.parametrize(
    "count, leaving, advice",
    [(1, (), "Put three hosts"), (2, (), "one more host"), (4, (), "one more host"), (9, (), ""), (11, (), "take hosts out"), (4, ("n4",), ""), (5, ("n4",), "one more host")],
)
def test_the_number_of_members_is_odd_from_three_to_nine(count, leaving, advice):
    found = [f for f in check_hosts(open_network(hosts(count)), leaving) if f.code == "size"]
    assert [(f.level, advice in f.sentence) for f in found] == ([(ERROR, True)] if advice else [])


def test_a_port_that_somebody_else_holds_is_named_with_its_holder_and_not_asked():
    entries = hosts(3)
    entries[1]["facts"]["ports"][0].update(state="other", process="nc", pid=42, unit="old.service")
    found = check_hosts(open_network(entries))
    assert codes(found) == ["port_taken"] and "8090/udp is in use by nc (pid 42, unit old.service)" in one(found, "port_taken").sentence


def test_a_listener_that_was_left_behind_is_told_as_such():
    entries = hosts(3)
    entries[1]["facts"]["ports"][0].update(state="other", process=listening.LISTENER, pid=42)
    assert "Run the playbook again in a minute" in one(check_hosts(open_network(entries)), "port_taken").sentence


def test_clocks_that_the_time_on_the_way_explains_are_not_judged():
    entries = hosts(3, facts=dict(clock=dict(sent=100.0, began=104.0, ended=104.1, received=105.0)))
    assert check_hosts(open_network(entries)) == []




def test_accepted_findings_are_warnings():
    found = check_hosts(open_network(hosts(3, facts=dict(node_id="n9"))), accept=["id_changed"])
    assert [(f.code, f.level) for f in found] == [("id_changed", WARNING)] and "aether_preflight_accept" in found[0].sentence


def test_all_findings_come_at_once_errors_first():
    entries = hosts(4, id="n1", errors=["aether_heap is wrong."], facts=dict(java_version=8, cores=1), java_install=False)
    found = check_hosts(Network(lambda a, b, *packet: (a, b) == ("n1", "n3")).carry(entries))
    assert {"id_twice", "configuration", "java", "cores", "blocked"} <= set(codes(found))
    assert [f.level for f in found] == sorted([f.level for f in found], key=[ERROR, WARNING, NOTE].index)


def test_what_is_the_same_on_several_hosts_is_one_line():
    entries = [entry(h, facts=dict(cores=1)) for h in ("n1", "n2", "n3")]
    assert [line.split(":")[0] for line in lines(check_hosts(open_network(entries)))] == ["WARNING n1, n2, n3"]


# --- who reaches whom ---------------------------------------------------------------------------------------------------


def test_one_port_blocked_one_way_names_only_that_port():
    entries = Network(lambda a, b, protocol, port: (a, b, protocol, port) == ("n1", "n2", "udp", 8190)).carry(hosts(3))
    message = one(reach_findings(entries), "blocked").sentence
    assert "n1 cannot reach n2 (10.0.0.2) on gossip 8190/udp." in message and "cluster" not in message


def rich_rule(source, port, protocol):
    return f"--add-rich-rule='rule family=ipv4 source address={source} port port={port} protocol={protocol} accept'"


def with_keepers(entries, state="free", process=""):
    for host in entries:
        host["facts"]["ports"].append(dict(name="keeper", protocol="tcp", port=9186, state=state, process=process, pid=0, unit=""))
    return entries


@pytest.mark.parametrize("state", ["free", "service"])
def test_a_blocked_port_of_keepers_is_one_warning_with_its_command(state):
    found = check_hosts(Network(lambda a, b, protocol, port: (b, port) == ("n2", 9186)).carry(with_keepers(hosts(3), state)))
    [line] = lines(found)
    assert line.startswith("WARNING n1, n3: The keeper port 9186/tcp of n2 (10.0.0.2) cannot be reached")
    rules = " ".join(rich_rule(source, 9186, "tcp") for source in ("10.0.0.1", "10.0.0.3"))
    assert line.endswith(f"run on n2: firewall-cmd {rules} && firewall-cmd --permanent {rules} [blocked]")


def test_the_command_opens_all_blocked_ports():
    entries = Network(lambda a, b, protocol, port: (a, b) == ("n1", "n2") and port != 8190).carry(with_keepers(hosts(3)))
    found = one(reach_findings(entries), "blocked")
    rules = " ".join(rich_rule("10.0.0.1", *port) for port in ((8090, "udp"), (8080, "tcp"), (9186, "tcp")))
    assert found.level == ERROR and found.sentence.endswith(f"--permanent {rules}")


@pytest.mark.parametrize("is_closed", [False, True])
@pytest.mark.parametrize("state", ["free", "service"])
def test_the_way_to_a_host_outside_of_the_play_is_not_judged(state, is_closed):
    entries = hosts(3, state)
    Network(lambda a, b, protocol, port: is_closed and b == "n3").carry(entries)
    assert [found for found in reach_findings(entries[:2]) if found.level != NOTE] == []


def test_the_command_names_the_interfaces_of_a_host_that_has_a_name():
    entries = hosts(3, address="n2.example.org", facts={"firewall": {"addresses": ["10.0.0.2", "fd00::2"], "admitted": None}})
    Network(lambda a, b, protocol, port: (a, b, port) == ("n2", "n1", 8080)).carry(entries)
    assert one(reach_findings(entries), "blocked").sentence.endswith("--permanent " + rich_rule("10.0.0.2", 8080, "tcp"))


@pytest.mark.parametrize(
    ("admitted", "of_tcp", "code"),
    [(["10.0.0.1"], "refused", "not_judged"), (["10.0.0.1"], "timeout", "blocked"), (["10.0.0.3"], "refused", "blocked")],
)
def test_our_own_filter_is_no_blocked_port(admitted, of_tcp, code):
    entries = hosts(3, facts={"firewall": {"addresses": ["10.0.0.2"], "admitted": admitted}})
    Network(lambda a, b, protocol, port: (a, b) == ("n3", "n2")).carry(entries)
    for probe in entries[2]["probes"]:
        if (probe["host"], probe["protocol"]) == ("n2", "tcp"):
            probe["result"] = of_tcp
    assert [(f.code, f.node) for f in reach_findings(entries)] == [(code, "n3")]


@pytest.mark.parametrize(
    ("closed", "silent", "opened"),
    [
        ({8090, 8190, 8080, 9186}, [], {8090, 8190, 8080, 9186}),
        ({8090, 8190}, [], {8090, 8190}),
        ({8090, 8190, 8080}, [("n2", "cluster")], {8090, 8190, 8080}),
        ({8080}, [], {8080}),
        ({9186}, [("n2", "cluster")], {9186}),
    ],
)
def test_the_command_also_opens_the_ports_of_a_running_node_that_answer_no_test(closed, silent, opened):
    members_and_new = with_keepers([*hosts(3, "service"), entry("n4")])
    network = Network(lambda a, b, protocol, port: (a, b) == ("n4", "n2") and port in closed, silent)
    message, _, command = one(reach_findings(network.carry(members_and_new)), "blocked").sentence.partition("firewall-cmd")
    assert {port for port in (8090, 8190, 8080, 9186) if f" port={port} " in command} == opened
    assert ("gossip 8190/udp" in message) is (8190 in opened)


def test_no_trouble_with_the_port_of_a_keeper_refuses():
    silent = Network(lambda *packet: False, silent=[("n2", "keeper")]).carry(with_keepers(hosts(3), "service"))
    assert [(f.code, f.level) for f in check_hosts(silent)] == [("no_answer", WARNING)]
    taken = open_network(with_keepers(hosts(3), "other", "nginx"))
    assert {(f.code, f.level) for f in check_hosts(taken)} == {("port_taken", WARNING)}


def test_a_filter_that_drops_one_direction_is_found_with_it():
    """Nothing passes from n1 to n2, and so no answer of n1, either. But n1 has heard n2."""
    entries = Network(lambda a, b, protocol, port: {a, b} == {"n1", "n2"}).carry(hosts(3))
    assert len(list(reach_findings(entries))) == 2
    next(p for p in entries[0]["probes"] if p["host"] == "n1")["detail"] = " n2 n3"
    found = one(reach_findings(entries), "blocked")
    assert (found.node, found.peer) == ("n1", "n2")


def test_a_service_that_is_silent_even_to_its_host_is_no_block():
    entries = Network(lambda *packet: False, silent=[("n2", "cluster")]).carry(hosts(3, "service"))
    found = [f for f in reach_findings(entries) if "cluster" in f.sentence]
    assert [(f.code, f.level, f.node) for f in found] == [("not_judged", NOTE, "n2")]
    entries = Network(lambda *packet: False, silent=[("n2", "management")]).carry(hosts(3, "service"))
    assert one(reach_findings(entries), "no_answer").node == "n2" and "blocked" not in codes(reach_findings(entries))


def test_a_rejected_connection_and_an_unknown_name():
    entries = open_network(hosts(3))
    next(p for p in entries[0]["probes"] if (p["host"], p["name"]) == ("n2", "management"))["result"] = "refused"
    assert "on management 8080/tcp." in one(reach_findings(entries), "blocked").sentence
    entries = open_network(hosts(3))
    for probe in entries[0]["probes"]:
        if probe["host"] == "n2":
            probe.update(result="unresolved", detail="Name or service not known")
    assert "Name or service not known" in one(reach_findings(entries), "unresolved").sentence


NAMES = ["n1", "n2", "n3", "n4", "n5"]
PAIRS = [(a, b) for a in NAMES for b in NAMES if a != b]


@settings(max_examples=50, deadline=None)
@given(st.sets(st.sampled_from(PAIRS)), st.lists(st.sampled_from(["free", "service"]), min_size=5, max_size=5))
def test_every_blocked_ordered_pair_yields_exactly_one_finding_and_no_other_does(closed, states):
    entries = [entry(name, state) for name, state in zip(NAMES, states)]
    network = Network(lambda a, b, protocol, port: (a, b) in closed)
    found = [f for f in check_hosts(network.carry(entries)) if f.level == ERROR]
    assert {f.code for f in found} <= {"blocked"}
    assert sorted((f.node, f.peer) for f in found) == sorted(closed)


@settings(max_examples=50, deadline=None)
@given(st.sets(st.tuples(st.sampled_from(PAIRS), st.sampled_from([8090, 8190, 8080])), max_size=6))
def test_every_blocked_port_is_named_by_the_finding_of_its_pair_and_no_other(closed):
    entries = [entry(name) for name in NAMES]
    found = list(reach_findings(Network(lambda a, b, protocol, port: ((a, b), port) in closed).carry(entries)))
    assert {(f.node, f.peer) for f in found} == {pair for pair, _port in closed} and len(found) == len({pair for pair, _port in closed})
    for f in found:
        assert {port for port in (8090, 8190, 8080) if " %d/" % port in f.sentence} == {port for pair, port in closed if pair == (f.node, f.peer)}


@settings(max_examples=50, deadline=None)
@given(st.data())
def test_a_healthy_cluster_of_any_shape_has_no_errors(data):
    count = data.draw(st.sampled_from([3, 5, 7]))
    rng = random.Random(data.draw(st.integers(0, 10**6)))
    entries = []
    for number in range(1, count + 1):
        state = rng.choice(["free", "service"])
        began = rng.uniform(100, 101)
        offset = rng.uniform(0, 1.9)
        made = entry("n%d" % number, state, cluster_port=rng.randrange(9000, 9050), management_port=rng.randrange(8000, 8050), app_http_port=rng.randrange(7000, 7050), heap=rng.choice(["256m", "4g"]))
        made["facts"]["clock"] = dict(sent=began - rng.uniform(0, 1), began=began + offset, ended=began + offset + 0.3, received=began + 0.3 + rng.uniform(0, 1))
        made["facts"]["node_id"] = "n%d" % number if state == "service" else ""
        entries.append(made)
    assert [f for f in check_hosts(open_network(entries)) if f.level == ERROR] == []


# --- the operation ----------------------------------------------------------------------------------------------------


def params(entries, **changes):
    return parameters(operation, **dict(dict(hosts=entries, connect_timeout=0.5, read_timeout=0.7), **changes))


def test_the_operation_fails_with_everything():
    wrong = dict(problem="The JAR cannot be read.", size=0)
    entries = open_network([entry("n%d" % i, facts=dict(node_id="n%d" % (i + 1 if i == 3 else i)), entry=dict(jar=wrong)) for i in (1, 2, 3)])
    with pytest.raises(AetherError) as caught:
        operation.run(params(entries), None)
    assert caught.value.kind == "preflight" and caught.value.data["codes"] == ["id_changed", "jar"]
    assert "The JAR cannot be read." in caught.value.message and "The node on this host has the id n4" in caught.value.message
    report = operation.run(params(entries, on_errors="report"), None)
    assert report["ready"] is False and len(report["lines"]) == 2
    assert operation.run(params(open_network(hosts(3))), None)["ready"] is True
    json.dumps(report)


def test_a_controller_without_httpx_is_not_ready(monkeypatch):
    monkeypatch.setattr(client, "HTTPX_ERROR", ImportError("No module named 'httpx'"))
    report = operation.run(params([], on_errors="report"), None)
    assert not report["ready"] and "%s -m pip install 'httpx<1'" % sys.executable in report["msg"]


@pytest.mark.lengthy
def test_nodes_that_run_say_what_the_key_may_do():
    keys = {"reading-key-000000": "VIEWER", "drain-key-00000000": "OPERATOR", "admin-key-00000000": "ADMIN"}
    with Cluster() as cluster:
        cluster.form(environ={"AETHER_API_KEYS": ";".join("%s:%s:service:%s" % (key, role, role) for key, role in keys.items())})
        running = [entry(n, endpoint="%s=%s" % (n, cluster.url(n)), facts=dict(active=True, node_id=n)) for n in cluster.runs]
        before = cluster.get("n1", "/config")

        def codes(entries=running, **changes):
            result = operation.run(params(entries, on_errors="report", **changes), Session)
            assert not any(key in str(result) for key in keys)
            return [f["code"] for f in result["findings"] if f["code"] in ("key", "unauthorized", "tls") or f["message"].startswith("The access to")]

        for key, role, said in (
            ("reading-key-000000", "OPERATOR", ["key"]), ("drain-key-00000000", "OPERATOR", []), ("drain-key-00000000", "ADMIN", ["key"]), ("admin-key-00000000", "ADMIN", []),
            ("reading-key-000000", "VIEWER", []), ("no-key-of-theirs-0", "OPERATOR", ["unauthorized"]), (None, "OPERATOR", ["unauthorized"]),
        ):
            assert codes(key_role=role, api_key=key) == said, (key, role)
        secure = [dict(e, wants=dict(e["wants"], endpoint=e["wants"]["endpoint"].replace("http:", "https:"))) for e in running]
        assert codes([entry("n1", facts=dict(active=False))], key_role="ADMIN", api_key="reading-key-000000") == []  # nobody there to ask
        assert codes(running, key_role="OPERATOR", api_key="admin-key-00000000", cluster_secret="a secret", ca_path="both") == []  # plain HTTP needs none of them
        assert codes(secure, key_role="OPERATOR", cluster_secret="a secret", ca_path="both") == ["not_judged"]
        assert cluster.get("n1", "/config") == before


# --- the modules on this machine ----------------------------------------------------------------------------------------


def call(module, **arguments):
    """The answer of a module. ``listen`` leaves a listener behind, so that module gets a process of its own, as Ansible runs it."""
    given = json.dumps({"ANSIBLE_MODULE_ARGS": arguments}).encode()
    if "listen" in arguments:
        code = (
            "import json,sys\n"
            "from ansible.module_utils import basic\n"
            "basic._ANSIBLE_ARGS = sys.stdin.buffer.read()\n"
            "basic._ANSIBLE_PROFILE = 'legacy'\n"
            "from %s%s import main\nmain()\n" % (MODULES, module)
        )
        environment = dict(os.environ, PYTHONPATH=":".join(p for p in sys.path if p))
        done = subprocess.run([sys.executable, "-c", code], input=given, capture_output=True, env=environment, timeout=60)
        assert done.returncode == 0, done.stdout + done.stderr
        return json.loads(done.stdout)
    with pytest.MonkeyPatch.context() as patch, redirect_stdout(io.StringIO()) as said:
        patch.setattr(basic, "_ANSIBLE_ARGS", given)
        patch.setattr(basic, "_ANSIBLE_PROFILE", "legacy", raising=False)
        with pytest.raises(SystemExit) as ended:
            importlib.import_module(MODULES + module).main()
    assert not ended.value.code, said.getvalue()
    return json.loads(said.getvalue())


@pytest.fixture(autouse=True, scope="module")
def systemctl(tmp_path_factory):
    """Of a host without a node."""
    folder = tmp_path_factory.mktemp("bin")
    (folder / "systemctl").write_text("#!/bin/sh\nprintf '%s\\n' MainPID=0 ActiveState=inactive\n")
    (folder / "systemctl").chmod(0o755)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", "%s:%s" % (folder, os.environ["PATH"]))
        yield


@pytest.fixture
def ports():
    cluster, management = free_ports()
    return [dict(name="cluster", protocol="udp", port=cluster), dict(name="management", protocol="tcp", port=management)]


def targets(ports, host="n2", address="127.0.0.1", method="listener"):
    return [dict(p, host=host, address=address, method=method) for p in ports]


def look(ports, **options):
    return call("_aether_preflight_info", cluster_port=ports[0]["port"], management_port=ports[1]["port"], app_http_port=0, service="none", **{"keeper": False, **options})


def probe(targets, me="n1", **options):
    """The result of each test."""
    found = call("_aether_reach_info", me=me, targets=targets, **options)["probes"]
    assert [(p["host"], p["name"]) for p in found] == [(t["host"], t["name"]) for t in targets]
    return [p["result"] for p in found]


def with_gossip(ports):
    return targets([*ports, dict(name="gossip", protocol="udp", port=ports[0]["port"] + 100)])


def free_again(ports):
    for port, kind in zip(ports, (socket.SOCK_DGRAM, socket.SOCK_STREAM)):
        with socket.socket(socket.AF_INET, kind) as again:
            again.bind(("0.0.0.0", port["port"]))  # without SO_REUSEADDR: nothing of ours is left


@pytest.mark.processes
def test_a_keepers_port_that_nobody_reaches_does_not_hold_the_ports_of_the_node(ports):
    port = free_ports()[1]
    found = look(ports, keeper=True, keeper_port=port, listen=8, askers=1)["ports"]
    assert (found[-1]["name"], found[-1]["port"], found[-1]["state"]) == ("keeper", port, "free")
    assert probe(with_gossip(ports)) == ["ok"] * 3
    *of_node, of_keeper = look(ports, keeper=True, keeper_port=port)["ports"]  # waits for the listener of the node
    assert {p["state"] for p in of_node} == {"free"} and of_keeper["process"] == listening.LISTENER
    assert probe(targets([dict(name="keeper", protocol="tcp", port=port)])) == ["ok"]


@pytest.mark.processes
def test_a_listener_that_has_heard_everybody_ends_by_itself_and_the_next_look_waits_for_it(ports):
    first = look(ports, listen=20, askers=2)
    assert {p["state"] for p in first["ports"]} == {"free"}
    for me in ("n1", "n2"):
        assert probe(with_gossip(ports), me) == ["ok"] * 3
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as stranger:
        stop = threading.Event()
        asking = threading.Thread(target=lambda: [stranger.sendto(b"hello", ("127.0.0.1", ports[0]["port"])) for _ in range(200) if not stop.wait(0.1)])
        asking.start()
        try:
            assert {p["state"] for p in look(ports)["ports"]} == {"free"}
        finally:
            stop.set()
            asking.join()
    free_again(ports)


@pytest.mark.processes
def test_own_name_on_another_loopback_address(ports):
    """Debian's own /etc/hosts has the host's name on 127.0.1.1."""
    look(ports, listen=2)
    assert probe(targets(ports, "n1", "127.0.1.1")) == ["ok", "ok"]


@pytest.mark.processes
def test_a_listener_that_has_heard_everybody_stays_for_one_who_still_asks(ports):
    """On a cable that loses packets the question arrives and the answer does not; ended by then, the listener would look like a block."""
    look(ports, listen=20)
    probe(with_gossip(ports))
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as asker:
        asker.settimeout(5)
        for _again in range(4):
            threading.Event().wait(0.4 * listening.LINGER)
            asker.sendto(listening.question("n1", "cluster"), ("127.0.0.1", ports[0]["port"]))
            assert asker.recv(2 * listening.DATAGRAM).startswith(listening.ANSWER)


@pytest.mark.processes
def test_a_listener_tells_its_own_host_who_was_heard(ports):
    look(ports, listen=20, askers=2)
    probe(with_gossip(ports), "n2")
    own = call("_aether_reach_info", me="n1", targets=targets(ports, "n1"))["probes"]
    heard = set(own[0]["detail"].split())
    assert heard - {"n1"} == {"n2"}  # after a late answer, n1 asks again and has been heard, too


@pytest.mark.processes
def test_a_port_that_cannot_be_listened_on_is_named(ports):
    with socket.socket(socket.AF_INET, socket.SOCK_STREAM) as bound:
        bound.bind(("0.0.0.0", ports[1]["port"]))  # held, and yet no listener that could be seen
        found = look(ports, listen=0.1)
    assert [p["name"] for p in found["ports"] if p["state"] == "other"] == ["management"]


@pytest.mark.processes
def test_a_listener_that_nobody_asks_ends_by_itself(ports):
    look(ports, listen=0.3)
    threading.Event().wait(0.8)
    assert probe(targets(ports), seconds=0.5) == ["timeout", "refused"]


def test_a_name_that_does_not_resolve_and_a_silent_port(ports, monkeypatch):
    def resolve(name, *given, real=socket.getaddrinfo, **more):
        if name.endswith(".invalid"):
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return real(name, *given, **more)

    monkeypatch.setattr(socket, "getaddrinfo", resolve)
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as silent:
        silent.bind(("127.0.0.1", ports[0]["port"]))
        asked = targets(ports[:1], "a", "no-such-name.invalid") + targets(ports[:1], "b", method="quic")
        assert probe(asked, seconds=0.4) == ["unresolved", "timeout"]


def test_a_quic_server_is_told_by_the_versions_it_offers(ports):
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
        server.bind(("127.0.0.1", ports[0]["port"]))
        server.settimeout(10)
        seen = []

        def answer():
            data, address = server.recvfrom(2000)
            seen.append(data)
            server.sendto(b"\x80\0\0\0\0\x08" + data[15:23] + b"\x08" + data[6:14] + b"\0\0\0\x01", address)

        thread = threading.Thread(target=answer)
        thread.start()
        assert probe(targets(ports[:1], method="quic")) == ["ok"]
        thread.join()
    assert len(seen[0]) == 1200 and seen[0][0] & 0xC0 == 0xC0 and all(byte & 0x0F == 0x0A for byte in seen[0][1:5]) and seen[0][5] == seen[0][14] == 8


@pytest.mark.lengthy
def test_what_a_host_offers(tmp_path):
    with socket.socket(socket.AF_INET, socket.SOCK_STREAM) as listener, socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as datagrams:
        listener.bind(("127.0.0.1", 0))
        listener.listen(1)
        datagrams.bind(("127.0.0.1", 0))
        tcp, udp = listener.getsockname()[1], datagrams.getsockname()[1]
        facts = call(
            "_aether_preflight_info", cluster_port=udp, management_port=tcp, app_http_port=0, java="no-such-java", install_dir=str(tmp_path / "not" / "there"), data_dir=str(tmp_path),
            service="no-such-service", keeper=False,
        )
    by_name = {p["name"]: p for p in facts["ports"]}
    assert set(by_name) == {"cluster", "gossip", "management"}  # what is no port is left to the findings
    assert by_name["cluster"]["state"] == by_name["management"]["state"] == "other" and by_name["management"]["pid"] == os.getpid()
    assert by_name["management"]["process"] == machine.read_text("/proc/self/comm").strip()
    assert facts["java_version"] == 0 and facts["node_id"] == "" and not facts["active"]
    assert facts["cores"] >= 1 and facts["memory_mb"] > 100 and facts["clock"]["began"] <= facts["clock"]["ended"]
    assert [d["path"] for d in facts["disks"]] == [str(tmp_path), str(tmp_path)] and all(d["free_mb"] > 0 for d in facts["disks"])


@pytest.mark.parametrize(
    ("says", "release", "version"),
    [
        ("21.0.1", 'IMPLEMENTOR="Debian"\nJAVA_VERSION="25.0.5.1"\nJAVA_VERSION_DATE="2026-11-17"\n', 25),
        ("21.0.1", 'JAVA_VERSION="1.8.0_402"\n', 8),
        ("21.0.1", "", 21),
        ("1.8.0_402", "NAME=something else\n", 8),
        ("nonsense", "", 0),
    ],
)
def test_the_version_of_java_is_what_its_jdk_says_or_else_what_it_says_itself(tmp_path, says, release, version):
    link = tmp_path / "java"
    (tmp_path / "jdk").mkdir()
    link.symlink_to(jdk(tmp_path / "jdk", says, release))  # as /usr/bin/java is one

    def run(command):
        done = subprocess.run(command, capture_output=True, text=True)
        return done.returncode, done.stdout, done.stderr

    assert machine.java_version(run, str(link)) == version
