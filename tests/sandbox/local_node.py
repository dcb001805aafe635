# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts a simulated node on loopback: local_node.py LOCK FOLDER [NODE'S ARGUMENT...].

The node runs in the background, and ends with the process that has locked the file LOCK.
"""

from __future__ import annotations

import fcntl
import os
import sys
import threading
from pathlib import Path
from typing import TextIO

sys.path.insert(0, str(Path(__file__).resolve().parent / "node"))
from simrc4 import process


def detach(log: Path) -> None:
    """Release the caller's streams, because it waits until they are closed."""
    os.setsid()
    with log.open("a") as file:
        for stream in range(3):
            os.dup2(file.fileno(), stream)


def end_when_released(lock: TextIO) -> None:
    fcntl.flock(lock, fcntl.LOCK_SH)
    os._exit(0)


def main(lock_path: Path, folder: Path, arguments: list[str]) -> int:
    with (folder / "pid").open("w") as pid_file, lock_path.open() as lock:
        fcntl.flock(pid_file, fcntl.LOCK_EX)  # for as long as the node runs
        if child := os.fork():
            pid_file.write(str(child))
            return 0
        detach(folder / "node.log")
        threading.Thread(target=end_when_released, args=(lock,), daemon=True).start()
        process.EVERYWHERE = "127.0.0.1"  # no other machine may reach it
        return process.main(arguments, {})


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), Path(sys.argv[2]), sys.argv[3:]))
