# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's HAProxy, as a process that outlives the command. It lists every host."""

from __future__ import annotations

import contextlib
import os
import re
import signal
import socket
import subprocess
from pathlib import Path

from balancer import CONFIG, SERVER_HEADER, program

from . import plays
from .bed import HOSTS, Bed, RowFailed

APPLICATION_PORT = 8070
CA_FILE = "/etc/aether-ca.pem"


def start(bed: Bed) -> None:
    stop(bed)
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    access = bed.folder / f"access/secret-{bed.state.secret_number}"
    authority = access / "aether_nodes/ca.pem"
    if not authority.exists():
        folder = ["-e", f"aether_access_dir={access}"]
        if plays.play(bed, "authority", folder, bed.new_log("authority")):
            raise RowFailed(f"The playbook authority has failed; see {bed.logs}")
    example = CONFIG.with_name("haproxy-tls.cfg").read_text()
    options = re.search(r"server n1 \S+ (.*)", example)[1].replace(CA_FILE, str(authority))
    text = re.sub(r"    server .*\n", "", example)
    text = text.replace("bind :80", f"bind 127.0.0.1:{port}")
    text += f"    http-after-response set-header {SERVER_HEADER} %s\n"
    for host in HOSTS:
        text += f"    server {host} {bed.pool.ip(host)}:{APPLICATION_PORT} {options}\n"
    config = bed.folder / "haproxy.cfg"
    config.write_text(text)
    command = [program("haproxy"), "-D", "-n", "500", "-f", config, "-p", pid_file(bed)]
    with open(bed.logs / "haproxy.log", "w") as log:
        started = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    if started.returncode:
        raise RowFailed(f"HAProxy did not start; see {log.name}")


def stop(bed: Bed) -> None:
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        pid = int(pid_file(bed).read_text())
        pid_file(bed).unlink()
        if str(pid_file(bed)) in Path(f"/proc/{pid}/cmdline").read_text():
            os.kill(pid, signal.SIGKILL)


def address(bed: Bed) -> str:
    return re.search(r"bind (\S+)", (bed.folder / "haproxy.cfg").read_text())[1]


def pid_file(bed: Bed) -> Path:
    return bed.folder / "haproxy.pid"
