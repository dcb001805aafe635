# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Other names for service, user, folders and ports; what role aether_install refuses; and an upgrade to releases that are downloaded."""

from __future__ import annotations

import hashlib
import http.server
import shutil
import threading
from functools import partial

import hosts as sandbox
import pytest

THREE = ["n1", "n2", "n3"]
PORT = 18080
NAMES = {
    "aether_service_name": "lattice", "aether_user": "weaver", "aether_user_group": "weavers", "aether_install_dir": "/srv/lattice/program",
    "aether_config_dir": "/etc/lattice", "aether_data_dir": "/srv/lattice/data",
    "aether_cluster_port": 9190, "aether_management_port": PORT, "aether_app_http_port": 9170,
}
DEFAULTS = "ls -d /opt/aether /etc/aether /var/lib/aether /etc/systemd/system/aether.service 2>/dev/null; getent passwd aether; getent group aether; true"
REMOVE = """
systemctl kill --signal=KILL lattice; systemctl disable --now --quiet lattice
rm -rf /etc/systemd/system/lattice.service* /srv/lattice /etc/lattice
systemctl daemon-reload; systemctl reset-failed; userdel weaver; groupdel weavers; true
"""
JAVA_17 = "#!/bin/sh\necho 'openjdk version \"17.0.1\" 2021-10-19' >&2\n"


@pytest.fixture
def bare(labs):
    """Hosts without anything of Aether, whose nodes will have another management port."""
    made = labs("v1")
    made.empty()
    for host in THREE:
        made.pool.exec(host, "userdel", "aether", check=False)
    made.port, made.results, made.verdicts = PORT, [], []
    yield made
    made.port = 8080
    for host in THREE:
        made.pool.exec(host, "sh", "-c", REMOVE)


def shown(lab, host, *properties):
    """What systemd says of the service."""
    return lab.pool.exec(host, "systemctl", "show", "lattice", "--value", *["--property=" + name for name in properties]).stdout.split()


def command_line(lab, host):
    (pid,) = shown(lab, host, "MainPID")
    return lab.pool.exec(host, "cat", "/proc/%s/cmdline" % pid).stdout.split("\0")


def test_everything_may_have_another_name(bare):
    lab = bare
    lab.play("site", THREE, **NAMES)
    lab.fill(THREE)
    for host in THREE:
        assert sorted(shown(lab, host, "User", "Group", "ActiveState", "UnitFileState")) == ["active", "enabled", "weaver", "weavers"]
        assert lab.pool.exec(host, "stat", "-c", "%U:%G %a", "/srv/lattice/data").stdout.strip() == "weaver:weavers 750"
        assert {"/srv/lattice/program/current/aether-node.jar", "--config=/etc/lattice/aether.toml"} <= set(command_line(lab, host))
        open_ports = lab.pool.exec(host, "ss", "-lntuH").stdout
        assert ":18080 " in open_ports and ":9190 " in open_ports and ":8080 " not in open_ports and ":8090 " not in open_ports
        assert lab.pool.exec(host, "sh", "-c", DEFAULTS).stdout == ""
    result = lab.play("site", THREE, **NAMES)
    assert result.changed == 0, result.changes
    with lab.witness() as witness:
        lab.play("rolling_restart", THREE, aether_heap="160m", **NAMES)
    lab.judge(witness)
    assert all("-Xmx160m" in command_line(lab, host) for host in THREE)
    assert "3 of 3 healthy, 2 needed; can lose 1" in lab.play("status", THREE, **NAMES).text and lab.active("n1") == 5


def state_of(lab):
    """When each node was started, and what is on its host."""
    files = "cat /etc/systemd/system/aether.service /etc/aether/aether.toml; ls -l /opt/aether /opt/aether/releases"
    return {host: (lab.started(host), lab.pool.exec(host, "sh", "-c", files).stdout) for host in THREE}


@pytest.fixture
def served(tmp_path):
    """A folder, and the address at which its files can be downloaded."""
    (tmp_path / "served").mkdir()
    handler = partial(http.server.SimpleHTTPRequestHandler, directory=str(tmp_path / "served"))
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield tmp_path / "served", "http://127.0.0.1:%d/" % server.server_port
        server.shutdown()


def releases(lab, host):
    """(the current one, all that are there)."""
    return lab.release(host), set(lab.pool.exec(host, "ls", "/opt/aether/releases").stdout.split())


@pytest.mark.fault("the preparation of the hosts", "Java is too old", play=0)
@pytest.mark.fault("the preparation of the hosts", "the downloaded JAR has another checksum", play=1)
def test_releases_are_downloaded_verified_and_upgraded_to(lab, served, tmp_path):
    folder, address = served
    shutil.copy(sandbox.jar("two"), folder / "two.jar")
    sums = {"one": hashlib.sha256(lab.jar.read_bytes()).hexdigest(), "two": hashlib.sha256((folder / "two.jar").read_bytes()).hexdigest()}
    told = {name: value[:12] for name, value in sums.items()}

    def given(name, **more):
        where = {"aether_jar": "", "aether_jar_url": "%s%s.jar" % (address, name), "aether_download_dir": str(tmp_path / "downloads")}
        return dict(where, **dict({"aether_jar_sha256": sums[name]}, **more))

    before = state_of(lab)
    for host in THREE:
        lab.pool.exec(host, "sh", "-c", "cat > /usr/local/bin/java17 && chmod 755 /usr/local/bin/java17", input=JAVA_17)
    result = lab.play("rolling_restart", THREE, ok=False, aether_java="/usr/local/bin/java17", aether_java_install=False)
    assert "n1 has Java 17. This Aether version needs Java 25" in result.text and state_of(lab) == before, result.tail()

    result = lab.play("upgrade", THREE, ok=False, **given("two", aether_jar_sha256="0" * 64))
    assert "The JAR cannot be downloaded from %stwo.jar" % address in result.text and "aether_jar_sha256" in result.text, result.tail()
    assert state_of(lab) == before and not list((tmp_path / "downloads").glob("*.jar"))

    for host in THREE:
        lab.pool.exec(host, "mkdir", "-p", "/opt/aether/releases/000000000000")
    with lab.witness() as witness:
        lab.play("upgrade", THREE, **given("two", aether_keep_releases=2))
    lab.judge(witness)
    assert all(releases(lab, host) == (told["two"], {told["one"], told["two"]}) for host in THREE)
    assert all(lab.has_state(host) for host in THREE) and lab.play("upgrade", THREE, **given("two")).changed == 0
