# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Downloads in real plays: the reason of a failure is shown, the password is not."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from functools import partial
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, HTTPServer, SimpleHTTPRequestHandler
from pathlib import Path
from threading import Thread

import pytest
from support.files.node_jars import node_jar

pytestmark = pytest.mark.processes

PASSWORD = "Winter-2026-pw"


class Missing(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_error(404)

    def log_message(self, *unused):
        pass


@pytest.mark.parametrize("options", [[], ["--check"]])
def test_password_in_url(tmp_path, options):
    server = HTTPServer(("127.0.0.1", 0), Missing)
    Thread(target=server.serve_forever, daemon=True).start()
    address = "127.0.0.1:%d" % server.server_address[1]
    variables = dict(
        aether_jar_url="http://deploy:%s@%s/missing.jar" % (PASSWORD, address),
        aether_jar_sha256="0" * 64,
        aether_download_dir=str(tmp_path / "downloads"),
        # The controller has no sudo.
        ansible_become=True,
        ansible_become_user="nobody",
        ansible_become_exe="/missing/sudo",
    )
    inventory = {"aether_nodes": {"hosts": {"n1": {}}, "vars": variables}}
    role = {"name": "pragmatica.aether.aether_install", "tasks_from": "verify.yml"}
    play = dict(hosts="aether_nodes", gather_facts=False)
    play["tasks"] = [{"ansible.builtin.include_role": role}]
    (tmp_path / "play.yml").write_text(json.dumps([play]), encoding="utf-8")
    (tmp_path / "hosts.yml").write_text(json.dumps(inventory), encoding="utf-8")
    settings = dict(
        ANSIBLE_STDOUT_CALLBACK="pragmatica.aether.progress",
        ANSIBLE_NOCOLOR="1",
        ANSIBLE_LOG_PATH=str(tmp_path / "log"),
    )
    program = str(Path(sys.executable).with_name("ansible-playbook"))
    done = subprocess.run(
        [program, "-i", str(tmp_path / "hosts.yml"), str(tmp_path / "play.yml"), *options],
        env=dict(os.environ, **settings),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    server.shutdown()
    log = (tmp_path / "log").read_text(encoding="utf-8")
    assert "@%s/missing.jar: HTTP Error 404: Not Found. Correct" % address in done.stdout
    assert "TASK [" in log
    assert PASSWORD not in done.stdout + log


@pytest.mark.parametrize("play", ["site", "preflight"])
def test_a_downloaded_release_is_refused_without_a_host(tmp_path, play):
    jar = Path(node_jar(tmp_path / "a.jar", manifest="1.0.0-rc3"))
    server = HTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path))
    Thread(target=server.serve_forever, daemon=True).start()
    variables = dict(
        aether_jar_url="http://127.0.0.1:%d/a.jar" % server.server_address[1],
        aether_jar_sha256=sha256(jar.read_bytes()).hexdigest(),
        aether_download_dir=str(tmp_path / "downloads"),
    )
    ssh = tmp_path / "ssh"  # it reaches no host
    ssh.write_text("#!/bin/sh\nexit 255\n", encoding="utf-8")
    ssh.chmod(0o755)
    hosts = {"n1": {"aether_address": "127.0.0.11", "ansible_ssh_executable": str(ssh)}}
    inventory = {"aether_nodes": {"hosts": hosts, "vars": variables}}
    (tmp_path / "hosts.yml").write_text(json.dumps(inventory), encoding="utf-8")
    program = str(Path(sys.executable).with_name("ansible-playbook"))
    done = subprocess.run(
        [program, "-i", str(tmp_path / "hosts.yml"), "pragmatica.aether." + play],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
    )
    server.shutdown()
    assert done.returncode and "The JAR of the inventory is Aether 1.0.0-rc3" in done.stdout
