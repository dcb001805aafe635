# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A real HAProxy on loopback, with the configuration of the manual."""

from __future__ import annotations

import contextlib
import re
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

from hosts_rootfs import install_packages

CONFIG = Path(__file__).resolve().parents[2] / "docs" / "site" / "examples" / "haproxy.cfg"
KEEPER_PORT = 9186
GREEN_PORT = ":8270"  # with aether_instance: green
GREEN_KEEPER_PORT = 9386
SERVER_HEADER = "X-Server"  # tells a client the address of the member that got its request
FIRST_CHECKS = 1.5  # seconds; until its first check, a server counts as up


def program(name: str) -> str:
    """Installs Debian's package of that name if the program is missing."""
    if not shutil.which(name):
        install_packages([name])
    return name


def has_keeper(member: str) -> bool:
    with socket.socket() as connection:
        connection.settimeout(1)
        return connection.connect_ex((member.partition(":")[0], KEEPER_PORT)) == 0


@contextlib.contextmanager
def haproxy(members: Sequence[str]) -> Iterator[str]:
    """Yields its HOST:PORT. Without keepers it checks what the nodes offer themselves."""
    green = [member for member in members if member.endswith(GREEN_PORT)]
    config = CONFIG.with_name("haproxy_blue_green.cfg") if green else CONFIG
    text = re.sub(r"    server .*\n", "", config.read_text(encoding="utf-8"))
    text += f"    http-after-response set-header {SERVER_HEADER} %si\n"
    text += "".join("    server s%d %s\n" % entry for entry in enumerate(members))
    text = text.replace(f"{GREEN_PORT}\n", f"{GREEN_PORT} port {GREEN_KEEPER_PORT}\n")
    if not green and not any(map(has_keeper, members)):
        text = text.replace("/ready", "/health/ready").replace(str(KEEPER_PORT), "8080")
    with socket.create_server(("127.0.0.1", 0)) as port, tempfile.NamedTemporaryFile("w") as file:
        file.write(text.replace("bind :80", "bind fd@%d" % port.fileno()))
        file.flush()
        command = [program("haproxy"), "-q", "-db", "-n", "500", "-f", file.name]
        with subprocess.Popen(command, pass_fds=[port.fileno()]) as process:
            try:
                time.sleep(FIRST_CHECKS)
                assert process.poll() is None, "HAProxy refuses its configuration"
                yield "127.0.0.1:%d" % port.getsockname()[1]
            finally:
                process.kill()
