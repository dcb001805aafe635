# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A real HAProxy on loopback, with the configuration of the manual."""

from __future__ import annotations

import contextlib
import csv
import re
import shutil
import socket
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from hosts import wait_for
from hosts_rootfs import install_packages

CONFIG = Path(__file__).resolve().parents[2] / "docs" / "site" / "examples" / "haproxy-tls.cfg"
CA_FILE = "/etc/aether-ca.pem"  # in the manual
KEEPER_PORT = 9186
GREEN_PORT = ":8270"  # with aether_instance: green
GREEN_KEEPER_PORT = 9386
SERVER_HEADER = "X-Server"  # tells a client the address of the member that got its request
START_TIMEOUT = 60


def program(name: str) -> str:
    """Installs Debian's package of that name if the program is missing."""
    if not shutil.which(name):
        install_packages([name])
    return name


def has_keeper(member: str) -> bool:
    with socket.socket() as connection:
        connection.settimeout(1)
        return connection.connect_ex((member.partition(":")[0], KEEPER_PORT)) == 0


def has_checked_all(stats: Path) -> bool:
    """Until its first check has ended, a server counts as up."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(START_TIMEOUT)
        if connection.connect_ex(str(stats)):
            return False
        connection.sendall(b"show stat\n")
        with connection.makefile() as answer:
            servers = [row for row in csv.DictReader(answer) if row["check_status"]]
    return bool(servers) and all(server["check_duration"] for server in servers)


def configuration(members: Sequence[str], ca_file: Path) -> str:
    """Return the manual's configuration, with these members as its servers."""
    example = CONFIG.read_text(encoding="utf-8")
    tls = re.search(r"server n1 \S+ (.*)", example)[1].replace(CA_FILE, str(ca_file))
    text = re.sub(r"    server .*\n", "", example)
    text += f"    http-after-response set-header {SERVER_HEADER} %si\n"
    for number, member in enumerate(members):
        port = GREEN_KEEPER_PORT if member.endswith(GREEN_PORT) else KEEPER_PORT
        text += f"    server s{number} {member} {tls} port {port}\n"
    return text


@contextlib.contextmanager
def haproxy(members: Sequence[str], ca_file: Path) -> Iterator[str]:
    """Run HAProxy for the members' HOST:PORT, and yield its own."""
    text = configuration(members, ca_file)
    with socket.create_server(("127.0.0.1", 0)) as port, tempfile.TemporaryDirectory() as folder:
        stats = Path(folder, "stats")
        file = Path(folder, "haproxy.cfg")
        text = text.replace("bind :80", "bind fd@%d" % port.fileno())
        file.write_text(f"global\n    stats socket {stats}\n{text}", encoding="utf-8")
        command = [program("haproxy"), "-q", "-db", "-n", "500", "-f", str(file)]
        with subprocess.Popen(command, pass_fds=[port.fileno()]) as process:
            try:
                wait_for(
                    lambda: process.poll() is not None or has_checked_all(stats),
                    "HAProxy did not check its servers",
                    START_TIMEOUT,
                )
                assert process.poll() is None, "HAProxy refuses its configuration"
                yield "127.0.0.1:%d" % port.getsockname()[1]
            finally:
                process.kill()
