# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The row with a partition from whose log Aether has deleted records.

It deletes them after a day. So the founders of one cluster start with a log that is made older.
"""

from __future__ import annotations

import time

from ..bed import Bed
from ..row import Row
from .outages import cut_and_wait, fault_of_cut_logs, require_entities
from .trial import trial_of

DROP_IN = "etc/systemd/system/aether.service.d/older.conf"
SCRIPT = "opt/older.py"
TWO_DAYS = 2 * 86400
DELETES_WITHIN = 420  # seconds; Aether looks for old records every five minutes
# It gives the first partition's entities an old date, and then changes another key 10,200 times.
OLDER = """
import glob, struct, sys, zlib
node_id = open("used-ids").read().split()[-1]
(path,) = glob.glob(f"storage/ids/{node_id}/data/stream-segments/*/wal/entity:*/0.wal")
data, position, payloads = open(path, "rb").read(), 0, []
while position < len(data):
    end = position + 24 + struct.unpack_from(">I", data, position)[0]
    payloads.append(data[position + 24 : end])
    position = end
payloads += [struct.pack(">BBI", 1, 0, 6) + b"filler" + bytes(1000)] * 10_200
with open(path, "wb") as log:
    for offset, payload in enumerate(payloads):
        place = struct.pack(">QQ", offset, int(sys.argv[1]))
        crc = struct.pack(">I", zlib.crc32(place + payload))
        log.write(struct.pack(">I", len(payload)) + place + crc + payload)
"""
HAS_FLOOR = (
    "cd /var/lib/aether; cd storage/ids/$(tail -n 1 used-ids)/data/stream-segments/*/snapshots"
    " && grep -o '^stream-floors/entity:[^|]*' $(cat LATEST)"
)
WITHOUT_ARCHIVE = (
    "systemctl stop aether-keeper; rm /var/lib/aether-state/archive*; systemctl start aether-keeper"
)


def make_old(row: Row) -> None:
    """Start the cluster with an old log, and wait until Aether has deleted its beginning."""
    require_entities(row)
    bed = row.bed
    with trial_of(row) as trial:
        milliseconds = int(time.time() - TWO_DAYS) * 1000
        setting = f"[Service]\nExecStartPre=python3 /{SCRIPT} {milliseconds}\n"
        trial.write_for()
        trial.cut_power()
        for root in map(bed.disk, trial.hosts):
            (root / SCRIPT).write_text(OLDER)
            (root / DROP_IN).parent.mkdir(exist_ok=True)
            (root / DROP_IN).write_text(setting)
        trial.wait_until_back("back_after", trial.boot(trial.hosts))
        for host in trial.hosts:
            (bed.disk(host) / DROP_IN).unlink()
            bed.pool.exec(host, "systemctl", "daemon-reload")
    row.options.patience = max(row.options.patience, DELETES_WITHIN)
    with row.timed("deleted_after"):
        row.wait_for(lambda: fault_of_cut_logs(bed) or _fault_of_floors(bed), pause=5)


def power_cut_with_old_log(row: Row) -> None:
    """The keepers first lose their archives, and so read sealed records or a checkpoint."""
    bed = row.bed
    row.wait_for(lambda: _fault_of_floors(bed))
    for host in bed.state.members.values():
        bed.pool.exec(host, "sh", "-c", WITHOUT_ARCHIVE)
    with trial_of(row) as trial:
        cut_and_wait(trial)


def _fault_of_floors(bed: Bed) -> str:
    hosts = bed.state.members.values()
    floors = [bed.pool.exec(host, "sh", "-c", HAS_FLOOR, check=False).stdout for host in hosts]
    return "" if any(floors) else "the owner has deleted nothing from its log"
