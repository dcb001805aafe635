# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scales a slice with the program of the runbook, for an API that cannot do it."""

from __future__ import annotations

import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from urllib.parse import urlsplit

from ...api.endpoints import EndpointTrouble
from ...api.routing import Way
from ...basics.errors import AetherError
from ...basics.names import is_artifact
from ...basics.option_names import named
from ...basics.waiting import SOON, Polled
from ...cluster.slice_plan import SlicePlan
from ...host.relay import CHUNK, in_background
from ...operations.applications.executor import Executor
from ...operations.applications.slices import PlainSlices
from ...operations.session import Session
from ...operations.via_leader import able

ENDS_WITHIN = 30.0  # seconds
SHOWS_AFTER = 3.0  # seconds to find out whether a command that failed was applied anyway


class ProgramExecutor(Executor):
    _said = ""

    def _scale(self, artifact: str, count: int) -> None:
        self._said = scale_with_program(self.session, self.plan.policy.cli, artifact, count)

    def _obstacles(self, goal: SlicePlan) -> Iterator[str]:
        if self._said:
            yield f"The program said: {self._said.rstrip('.')}."


class RunbookSlices(PlainSlices):
    """See operations/generation.py. This API shows neither routes nor events."""

    EXECUTOR = ProgramExecutor


def scale_with_program(session: Session, program: str, artifact: str, instances: int) -> str:
    """Returns what the program says. Its exit code is unreliable, so the members' views decide.

    It is never repeated: it may have been applied although it failed.
    """
    lack = "shows no GROUP:NAME:VERSION in /slices, so a new count cannot be checked."
    session.require(all(map(is_artifact, session.last.layout.hosts)), f"{lack} Nothing was sent.")
    member, line = able(session)[0], "blueprint update %s --instances=%d" % (artifact, instances)
    action = {"method": "CLI", "path": line, "node": member, "why": "scale " + artifact}
    session.actions.append(dict(action, sent=not session.check_mode))
    if session.check_mode:
        return ""
    try:
        with _reached_at(session.client.way, session.endpoint_of(member).url) as place:
            words = [program, "--host", place, "-c", line]
            # AnsibleModule.run_command does not exist in Ansible's own process.
            done = subprocess.run(  # pylint: disable=ansible-bad-function
                words,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                timeout=ENDS_WITHIN,
                check=False,
            )
    except subprocess.TimeoutExpired as error:
        return str(error)  # it may have been applied
    except OSError as error:
        text = (
            "The program '%s' cannot be started where the task runs (%s). Install it there, or set"
            " its path with %s."
        )
        raise AetherError("no_cli", text % (program, error, named("cli"))) from error
    said = " ".join(done.stdout.decode("utf-8", "replace").split())[-300:]
    before = session.last.layout.hosts.get(artifact)

    def changed() -> Polled:
        look = session.observe()
        return bool(look.reliable) and look.layout.hosts.get(artifact) != before, said

    is_bad = done.returncode or said.lower().startswith("error")
    if is_bad and not session.wait(changed, SHOWS_AFTER, longest_pause=SOON).met:
        text = "%s says (exit code %d): %s" % (" ".join(words), done.returncode, said)
        raise AetherError("write_failed", text, node=member)
    return said


@contextmanager
def _reached_at(way: Way | None, url: str) -> Iterator[str]:
    """HOST:PORT for a program on this machine. It is on the loopback, unless the way is direct."""
    place = urlsplit(url)
    if way is None or way.is_direct:
        yield place.netloc
        return
    with socket.create_server(("127.0.0.1", 0)) as server:
        in_background(_forward, server, way, place.hostname, place.port or 80)
        try:
            yield "%s:%d" % server.getsockname()
        finally:
            with suppress(OSError):
                server.shutdown(socket.SHUT_RDWR)


def _forward(server: socket.socket, way: Way, address: str, port: int) -> None:
    with suppress(OSError):
        while True:
            near = server.accept()[0]
            try:
                far = way.connect(address, port, SHOWS_AFTER)
            except (OSError, EndpointTrouble):
                near.close()
                continue
            far.settimeout(None)
            in_background(_copy, near, far)
            in_background(_copy, far, near)


def _copy(source: socket.socket, sink: socket.socket) -> None:
    with source, suppress(OSError):
        for data in iter(lambda: source.recv(CHUNK), b""):
            sink.sendall(data)
        sink.shutdown(socket.SHUT_RDWR)
