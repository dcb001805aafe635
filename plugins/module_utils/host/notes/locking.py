# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who may change the cluster now? The lock of one host.

Each host has a file that names the run which changes the cluster::

    {"format": 1, "run": "host/0a1b2c3d-4026531836/4711/123", "owner": "ann@host",
     "doing": "remove_node.yml", "since": "2026-01-31T12:00:00Z", "until": 1769860800.0,
     "heartbeat": 90.0, "leaving": ["n5", "n4"]}

Other runs wait ``until`` these seconds since the epoch, by that host's clock. The keeper and the
node's service stand back while the run lives: it touches the file within ``heartbeat`` seconds.
The file is in memory, and gone after a reboot. Then they know that no play takes care of this host.

Two runs never have the lock at once: each needs a majority of the hosts, and no host that shows
another run. Needs nothing but Python: it is shipped to the hosts.
"""

from __future__ import annotations

import fcntl
import json
import os
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ...basics.errors import Data, with_code
from ...basics.files import read_json, replacing
from ...basics.times import utc
from .maintenance import EXPIRES_AFTER

Record = Data

FORMAT = 1
DEFAULT_PATH = "/run/aether.lock"


def decide(record: Record, state: str, lock: Mapping[str, Any], boot: str, now: float) -> Record:
    """What the file says after a request. It names the run if that has the lock.

    ``record``: what it says now, empty without a lock. ``lock``: options of _aether_lock.
    ``boot``: the present one of the host.
    """
    run = lock["run"]
    if record.get("run") != run:
        is_dead = record.get("run") in lock.get("instead_of", ())
        is_free = is_dead or record.get("until", 0.0) <= now
        # A host that was unreachable or has rebooted does not show the run that goes on.
        joins = state == "taken" or state == "kept" and lock["boot"] not in ("", boot)
        if not (is_free and joins):
            return record
        record = {
            "run": run,
            "owner": lock.get("owner") or "unknown",
            "doing": lock.get("doing") or "a change",
            "since": utc(now),
            "until": 0.0,
            "heartbeat": EXPIRES_AFTER,
        }
    if state == "freed":
        return {}
    if lock.get("leaving"):  # the keeper tells the exporter, so that their stop raises no alert
        record = {**record, "leaving": lock["leaving"]}
    return {**record, "format": FORMAT, "until": max(record["until"], now + lock["seconds"])}


def holder_of(record: Record, now: float) -> Data:
    names = {name: record.get(name, "") for name in ("run", "owner", "doing", "since")}
    return {**names, "left": round(max(0.0, record.get("until", 0.0) - now), 1)}


def is_locked(path: str) -> bool:
    """Tell whether a run that lives holds this host's lock. The keeper asks this, too."""
    try:
        with open(path, encoding="utf-8") as file:
            touched = os.fstat(file.fileno()).st_mtime
            lock = json.load(file)
        # Runs of collection 0.8.0 and earlier have no heartbeat.
        end = touched + lock["heartbeat"] if "heartbeat" in lock else lock["until"]
        # Not for ever if the clock was ahead, and was set back.
        return bool(end > time.time() > touched - 60)
    except (OSError, ValueError, KeyError, TypeError, RecursionError):
        return False


@contextmanager
def alone(path: str) -> Iterator[str]:
    """Keeps other modules on this host from reading and writing at the same time.

    The system releases it when the process ends. Only root can open the file, and thus hold it.
    Returns a text that changes with each boot: the file is made after it, and never written.
    """
    with open(path + ".guard", "a", encoding="utf-8") as guard:
        os.fchmod(guard.fileno(), 0o600)
        fcntl.flock(guard, fcntl.LOCK_EX)
        yield str(os.fstat(guard.fileno()).st_mtime_ns)


def change_lock(module: Any, state: str, **lock: Any) -> Data:
    """Take, renew or return the lock of this host. Returns what _aether_lock returns.

    ``lock``: options of _aether_lock. Ends the module if the lock is lost, or the file cannot be
    read or written.
    """
    path, now = lock["path"], time.time()
    try:
        with alone(path) as boot:
            former = read_json(path)
            if former.get("format", FORMAT) > FORMAT:
                text = (
                    "The lock in %s was made by a newer version of this collection. Use that"
                    " version. If no playbook of it runs any more, remove the file."
                )
                module.fail_json(msg=with_code(text % path, "newer_lock"))
            record = decide(former, state, lock, boot, now)
            if record != former and not module.check_mode:
                if record:
                    with replacing(path, durable=False) as file:
                        os.fchmod(file.fileno(), 0o644)  # the keeper reads it, as another user
                        file.write(json.dumps(record).encode())
                else:
                    os.unlink(path)
    except OSError as error:
        text = "The lock cannot be read or written in %s: %s"
        module.fail_json(msg=with_code(text % (os.path.dirname(path), error), "lock_file"))
    holder, text = {}, "The lock is free."
    if record:
        holder = holder_of(record, now)
        text = (
            "%(owner)s, run %(run)s, has the lock since %(since)s for %(doing)s; it expires in"
            " %(left)d s." % holder
        )
    is_held = record.get("run") == lock["run"]
    answer = {"held": is_held, "holder": holder, "boot": boot}
    if state == "kept" and not is_held:
        text = (
            "This run has lost the lock of the cluster: %s Another run broke it, or it expired"
            " during a pause. No further changes are made. Run status, and then run this playbook"
            " again." % text
        )
        module.fail_json(msg=with_code(text, "lock_lost"), **answer)
    return {**answer, "msg": text}
