# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The simulated rc4 node over real ports: in one process, and as processes from its JAR."""

from __future__ import annotations

import json
import os
import socket
import ssl
import subprocess
import sys
import time
import urllib.error
import urllib.request
import zipfile

import jar as packing
import pytest
from simrc4.admission import CLASS, SERVICE
from simrc4.free_ports import free_ports
from simrc4.settings import derived_key
from simrc4.testing import Cluster
from simrc4.witness import Watcher

pytestmark = pytest.mark.processes
PATIENCE = 120.0  # seconds for what takes a moment, unless the machine is busy
KEY = derived_key("secret")


def ask(url, body=None, key=KEY, context=None):
    """Status and body; 0 where nothing answers."""
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"X-API-Key": key})
    try:
        with urllib.request.urlopen(request, timeout=10, context=context) as response:
            return response.status, json.load(response)
    except urllib.error.HTTPError as error:
        return error.code, json.load(error)
    except OSError:
        return 0, None


def wait_for(condition):
    ends = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < ends
        time.sleep(0.05)


def test_a_cluster_in_one_process_and_its_watcher():
    with Cluster() as cluster:
        cluster.form()
        watcher = Watcher({host: cluster.url(host) for host in cluster.runs}, cluster.key)
        watcher.look()
        assert ask(cluster.url("n2") + "/api/v1/nodes/status", key=cluster.key)[1]["isLeader"]
        assert ask(cluster.url("n2", application=True) + "/health")[0] == 200
        cluster.kill("n3")
        assert ask(cluster.url("n3") + "/health/live")[0] == 0
        first = cluster.log("n3")
        cluster.start_node("n3", "n3-1")
        assert cluster.until(lambda: cluster.exit_code("n3")) == 78
        watcher.look()
        assert watcher.complaints() == []
        watcher.read_log("n3", first + cluster.log("n3"))
        cluster.cut("n1")
        cluster.until(lambda: not cluster.running)
        watcher.look()
    for witness in (watcher, cluster.witness):
        assert witness.reused_ids() == {"n3-1": ["n3", "n3"]} and len(witness.spans) == 1


def test_tls_needs_no_certificate_of_the_client():
    with Cluster() as cluster:
        cluster.form(toml="[cluster]\ntls = true")
        context = ssl.create_default_context(cadata=cluster.running["n1"].certificate.root.decode())
        url = cluster.url("n2") + "/api/v1/certificates"
        assert ask(url, key=cluster.key, context=context)[1]["tlsEnabled"]


@pytest.mark.parametrize("release, version", [("rc2", "1.0.0-rc2"), ("1.1.0+two", "1.1.0")])
def test_the_manifest(tmp_path, release, version):
    with zipfile.ZipFile(packing.build_jar(tmp_path / "a.jar", lambda *_: None, release)) as jar:
        lines = jar.read("META-INF/MANIFEST.MF").decode().splitlines()
    assert dict(line.split(": ") for line in lines if line).get("Implementation-Version") == version


def test_processes_form_replace_refuse_and_halt(tmp_path):
    release = "rc4+time_factor=0.02,min_silence=1.2,streams=entity:orders/2"
    archive = packing.build_jar(tmp_path / "aether-node.jar", lambda *_: None, release)
    ports, started = {host: free_ports() for host in "abc"}, []
    urls = {host: "http://127.0.0.1:%d" % ports[host][1] for host in ports}
    environ = dict(os.environ, AETHER_CLUSTER_NAME="test", AETHER_CLUSTER_SECRET="secret")
    environ.update(AETHER_ROLE="core", AETHER_ADVERTISE_HOST="127.0.0.1")
    (tmp_path / SERVICE).parent.mkdir(parents=True)
    (tmp_path / SERVICE).write_text("OwnHosts\n")
    (tmp_path / CLASS).touch()
    (tmp_path / "members").write_text("a\nb\nc\n")
    (tmp_path / "aether.toml").write_text('[cloud]\nprovider = "own-hosts"\n')

    def start(node_id, *others):
        peers = ",".join("%s:127.0.0.1:%d" % (i, ports[i[0]][0]) for i in others)
        command = [sys.executable, archive, "-Daether.storage.defaultRoot=%s" % tmp_path]
        command += [f"-Dpragmatica.aether.members={tmp_path}/members", "-cp", str(tmp_path)]
        command += [f"--config={tmp_path}/aether.toml"]
        command += ["--node-id=" + node_id, "--peers=" + peers]
        command += [
            "--port=%d" % ports[node_id[0]][0],
            "--management-port=%d" % ports[node_id[0]][1],
        ]
        started.append(subprocess.Popen(command, env=environ, stdout=subprocess.DEVNULL))
        return started[-1]

    def holders():
        status, streams = ask(urls["b"] + "/sim/streams")
        return status == 200 and streams["entity:orders"][0]["copies"]

    try:
        a, b, c = (start(own, "a-1", "b-1", "c-1") for own in ("a-1", "b-1", "c-1"))
        wait_for(lambda: all(ask(url + "/health/ready")[0] == 200 for url in urls.values()))
        with Watcher(urls, KEY) as watcher:
            wait_for(lambda: holders() == ["a-1", "b-1", "c-1"])
            a.terminate()
            assert a.wait(30) == 143
            a = start("a-2", "b-1", "c-1")
            wait_for(lambda: holders() == ["a-2", "b-1", "c-1"])
        assert watcher.complaints() == []
        assert sorted(watcher.starts) == ["a-1", "a-2", "b-1", "c-1"]
        c.kill()
        c.wait()
        assert start("c-1", "a-2", "b-1").wait(30) == 78
        with socket.socket(type=socket.SOCK_DGRAM) as gossip:
            gossip.bind(("127.0.0.1", ports["c"][0] + 100))
            assert start("c-2", "a-2", "b-1").wait(30) == 2
        b.kill()
        assert a.wait(30) == 2
    finally:
        for process in started:
            process.kill()
            process.wait()
