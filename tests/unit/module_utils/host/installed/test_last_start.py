# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host knows of its node's last start."""

import os
import socket
import subprocess
import threading
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import service
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import liveness


def unit(**differs):
    return dict(
        {
            "ActiveState": "active",
            "SubState": "running",
            "MainPID": str(os.getpid()),
            "ExecMainCode": "0",
            "ExecMainStatus": "0",
            "ControlGroup": "",
            "ExecStart": "",
            "WorkingDirectory": "/",
        },
        **differs,
    )


@pytest.mark.parametrize(
    "differs, ended, code",
    [
        ({}, False, None),
        ({"ActiveState": "activating", "SubState": "start-pre"}, False, None),
        (
            {
                "ActiveState": "activating",
                "SubState": "auto-restart",
                "ExecMainCode": "1",
                "ExecMainStatus": "1",
            },
            True,
            1,
        ),
        (
            {
                "ActiveState": "failed",
                "SubState": "failed",
                "ExecMainCode": "2",
                "ExecMainStatus": "9",
            },
            True,
            137,
        ),
        (
            {
                "ActiveState": "inactive",
                "SubState": "dead",
                "ExecMainCode": "1",
                "ExecMainStatus": "143",
            },
            True,
            143,
        ),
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
    module = SimpleNamespace(
        sha256=lambda path: Path(path).read_text(encoding="utf-8")
    )  # its content is enough
    link = tmp_path / "current"
    link.symlink_to("old")
    command = ["java", "-jar", str(link / "aether-node.jar")]
    with open(link / "aether-node.jar", "rb"):
        link.unlink()
        link.symlink_to("new")
        assert service.jar_of(module, unit(), command) == (
            str(tmp_path / "old" / "aether-node.jar"),
            "old",
        )
    assert service.jar_of(module, unit(MainPID="0"), command) == (
        str(tmp_path / "new" / "aether-node.jar"),
        "new",
    )
    assert service.jar_of(module, unit(), ["java", "-jar"]) == ("", "")


def test_the_command_of_a_service_that_ended_is_the_units():
    shown = "{ path=/usr/bin/java ; argv[]=java -Xmx1g -jar a.jar --port=1 ; ignore_errors=no }"
    assert service.command_of(unit(MainPID="0", ExecStart=shown)) == [
        "java",
        "-Xmx1g",
        "-jar",
        "a.jar",
        "--port=1",
    ]
    assert service.command_of(unit())[0].endswith(("python", "python3")) or "pytest" in " ".join(
        service.command_of(unit())
    )


def test_secrets_are_known_also_in_a_file_that_is_broken():
    text = '[app-http.api-keys.sesame-1\nname = "x"\n[app-http.api-keys."sesame-2"]\n'
    text += '[tls]\ncluster_secret = "hush-hush\n'
    environment = {
        "AETHER_API_KEYS": "sesame-3:ops:role:ADMIN;sesame-4:view:role:VIEWER",
        "AETHER_CLUSTER_SECRET": "psst-psst",
        "HOME": "/var/lib/aether",
    }
    assert service.secrets(text, environment) == {
        "sesame-1",
        "sesame-2",
        "sesame-3",
        "sesame-4",
        "hush-hush",
        "psst-psst",
    }
    assert service.secrets('[tls]\ncluster_secret = "${env:X_Y_Z}"\n', {}) == set()


class Commands:
    """Runs commands as AnsibleModule.run_command does."""

    def run_command(self, command, use_unsafe_shell, errors):
        done = subprocess.run(
            command, shell=use_unsafe_shell, capture_output=True, text=True, errors=errors
        )
        return done.returncode, done.stdout, done.stderr


def test_of_a_long_journal_the_beginning_and_the_end_are_read(tmp_path, monkeypatch):
    lines = ["line %06d %s" % (n, "x" * 90) for n in range(4000)]
    (tmp_path / "journal").write_text("\n".join(lines) + "\n", encoding="utf-8")
    (tmp_path / "journalctl").write_text(
        '#!/bin/sh\ncase "$*" in *--lines*) tail -n 200 %s/journal;; *) cat %s/journal;; esac\n'
        % (tmp_path, tmp_path),
        encoding="utf-8",
    )
    (tmp_path / "journalctl").chmod(0o755)
    monkeypatch.setenv("PATH", "%s:%s" % (tmp_path, os.environ["PATH"]))
    read = service.journal(Commands(), "0123")
    assert read[0] == lines[0] and read[-1] == lines[-1] and set(read) <= set(lines)
    assert service.HEAD // 2 < sum(map(len, read)) < 2 * service.HEAD
    (tmp_path / "journal").write_text("one\ntwo\n", encoding="utf-8")
    assert service.journal(Commands(), "0123") == ["one", "two"]
    assert service.journal(Commands(), "") == []
