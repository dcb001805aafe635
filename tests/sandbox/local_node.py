# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts or restarts a simulated node on loopback: local_node.py LOCK FOLDER [NODE'S ARGUMENT...].

The node runs in the background, and ends with the process that has locked the file LOCK.
"""

from __future__ import annotations

import asyncio
import fcntl
import functools
import os
import signal
import sys
import threading
from pathlib import Path
from typing import TextIO

sys.path.insert(0, str(Path(__file__).resolve().parent / "node"))
from simnode import settings, switches
from simnode.node import Node

ADDRESS = "127.0.0.1"


def stop_previous(pid_file: TextIO) -> None:
    """Take over the lock that a node holds while it runs. So a stale pid gets no signal."""
    try:
        fcntl.flock(pid_file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        pid_file.seek(0)
        os.kill(int(pid_file.read()), signal.SIGTERM)
        fcntl.flock(pid_file, fcntl.LOCK_EX)
    pid_file.truncate(0)


def detach(log: Path) -> None:
    """Release the caller's streams, because it waits until they are closed."""
    os.setsid()
    with log.open("a") as file:
        for stream in range(3):
            os.dup2(file.fileno(), stream)


def end_when_released(lock: TextIO) -> None:
    fcntl.flock(lock, fcntl.LOCK_SH)
    os._exit(0)


async def run_node(arguments: list[str]) -> int:
    say = functools.partial(print, flush=True)
    faults = switches.load()
    faults.count_start()
    node = Node(settings.read(arguments), faults, say, bind=ADDRESS)
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, node.terminate)
    return await node.run()


def main(lock_path: Path, folder: Path, arguments: list[str]) -> int:
    with (folder / "pid").open("a+") as pid_file, lock_path.open() as lock:
        stop_previous(pid_file)
        if child := os.fork():
            pid_file.write(str(child))
            return 0
        detach(folder / "node.log")
        threading.Thread(target=end_when_released, args=(lock,), daemon=True).start()
        return asyncio.run(run_node(arguments))


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:]))
