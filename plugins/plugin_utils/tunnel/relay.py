# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The controller's end of a session in which a host makes connections (host/relay.py).

The host makes them with a few lines of Python, because many sshd forward no ports.
"""

from __future__ import annotations

import inspect
import itertools
import json
import queue
import shlex
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress

from ansible.errors import AnsibleError

from ...module_utils.host import relay
from ...module_utils.host.relay import FAILED, GREETING, OPEN, OPENED, Channel, in_background

SILENCE = 4.0  # seconds without a beat until a host is lost; less than a member has for an answer
LOOK_EVERY = 0.1  # seconds
REASON = 200  # characters
# Nothing is left to flush at the end, and a thread may hold the lock of the output.
PROGRAM = (inspect.getsource(relay) + "\nserve()\nimport os\nos._exit(0)\n").encode()
START = "import sys; exec(sys.stdin.buffer.read(%d))" % len(PROGRAM)


class Lost(Exception):
    """The session has ended. That says nothing about the port that was asked for."""


def script_for(pythons: Sequence[str]) -> str:
    """Starts the relay with the first of these commands that the host has."""
    start = "command -v %s >/dev/null && exec %s -I -S -c %s"
    tries = [start % (python.split()[0], python, shlex.quote(START)) for python in pythons]
    return "; ".join([*tries, "echo 'the host has no %s' >&2" % pythons[0]])


class Relay:
    """It starts in the background. ``failure``: why it has ended, empty until then.

    ``command``: returns the words that start the relay on the host. ``patience``: seconds for that.
    """

    def __init__(self, command: Callable[[], Sequence[str | bytes]], patience: float):
        self.began, self.ended, self.failure = time.monotonic(), 0.0, ""
        self._silent_from = self.began + patience
        self._process: subprocess.Popen[bytes] | None = None
        self._channel: Channel | None = None
        self._numbers = itertools.count(1)
        self._answers: dict[int, queue.SimpleQueue[tuple[int, bytes]]] = {}
        self._ending = threading.Lock()
        in_background(self._run, command)
        in_background(self._watch)

    @property
    def is_ready(self) -> bool:
        return self._channel is not None and not self.failure

    def connect(self, address: str, port: int, timeout: float, is_own: bool) -> socket.socket:
        """A connection that the host has made. Raises its OSError, or Lost.

        ``is_own``: the address is that of the host.
        """
        channel, number = self._channel, next(self._numbers)
        answers = self._answers[number] = queue.SimpleQueue()
        if channel is None or self.failure:
            raise Lost
        waiting = channel.expect(number)
        channel.send(OPEN, number, json.dumps([address, port, timeout, is_own]).encode())
        try:
            kind, data = answers.get(timeout=timeout + SILENCE)
        except queue.Empty:  # the host still looks for the address
            channel.send(relay.CLOSE, number)
            kind, data = FAILED, b'[false, "timed out"]'
        finally:
            del self._answers[number]
        if kind == OPENED:
            ours, theirs = socket.socketpair()
            channel.carry(number, theirs, waiting)
            return ours
        channel.close(number)
        try:
            is_refused, text = json.loads(data)
        except (ValueError, TypeError):
            raise Lost from None
        raise (ConnectionRefusedError if is_refused else OSError)(str(text)[:REASON])

    def end(self, why: str = "the task has ended") -> None:
        with self._ending:
            if not self.failure:
                self.ended, self.failure = time.monotonic(), why
            if self._process:
                self._process.kill()  # it may have inherited a mask that blocks other signals
        if self._channel:
            self._channel.close_all()
        for answers in list(self._answers.values()):
            answers.put((FAILED, b""))

    def _run(self, command: Callable[[], Sequence[str | bytes]]) -> None:
        # A file, because a shared connection of ssh may keep a pipe open long after the session.
        with tempfile.TemporaryFile() as errors:
            try:
                words, pipe = command(), subprocess.PIPE
                with self._ending:
                    if self.failure:
                        return
                    # Ctrl-C must not end it: the task may have to start a member again.
                    process = self._process = subprocess.Popen(
                        words, stdin=pipe, stdout=pipe, stderr=errors, start_new_session=True
                    )
            except (AnsibleError, OSError) as error:
                self.end(_reason_in(str(error)))
                return
            with suppress(OSError), process:
                self._listen(process)
                process.kill()
            errors.seek(0)
            self.end(_reason_in(errors.read().decode("utf-8", "replace")))

    def _listen(self, process: subprocess.Popen[bytes]) -> None:
        source, sink = process.stdout, process.stdin
        if source is None or sink is None:
            return
        sink.write(PROGRAM)
        sink.flush()
        if GREETING not in iter(lambda: source.readline(relay.CHUNK), b""):
            return
        self._channel = Channel(source, sink, relay.MOST_WAITING)
        for kind, number, data in self._channel.messages():
            self._silent_from = time.monotonic() + SILENCE
            answers = self._answers.get(number)
            if answers and kind in (OPENED, FAILED):
                answers.put((kind, data))

    def _watch(self) -> None:
        while not self.failure:
            # After a pause of this process, the beats that wait are read first.
            is_silent = time.monotonic() > self._silent_from
            time.sleep(LOOK_EVERY)
            if is_silent and time.monotonic() > self._silent_from:
                self.end("it does not answer")


def _reason_in(text: str) -> str:
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    said = [line for line in lines if not line.startswith("debug")] or ["the session has ended"]
    return " ".join(said[-2:])[-REASON:].rstrip(".")
