# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the folder of the saved states, if systemd does not (host/states/state_folder.py).

    make_folder.py FOLDER OWNED

OWNED is a folder that systemd has already given to the keeper's user. Standard library only.
"""

from __future__ import annotations

import os
import re
import sys

# What may be in a folder in which no keeper has saved a state yet.
HARMLESS = {"balancers.json", "full-restart", "lost+found", "of-jobs", "uninstalled"}
OF_ARCHIVE = re.compile(r"archive(-previous)?\.sqlite(-wal|-shm)?|archive-seed-.*")
MARK = "confirmed.json"  # each keeper writes it


def make(folder: str, owned: str) -> None:
    """Give the folder to the owner of ``owned``. Raises OSError and ValueError."""
    os.umask(0o022)  # the keeper must get through the folders above
    os.makedirs(folder, exist_ok=True)
    present = {name for name in os.listdir(folder) if not OF_ARCHIVE.fullmatch(name)}
    if MARK not in present and present - HARMLESS:
        raise ValueError(
            "%s has files of something else. Give the keeper a folder of its own"
            " (aether_keeper_dir)." % folder
        )
    owner = os.stat(owned)
    for above, folders, files in os.walk(folder):
        for name in (".", *folders, *files):
            path = os.path.join(above, name)
            os.chown(path, owner.st_uid, owner.st_gid, follow_symlinks=False)
    os.chmod(folder, 0o700)


if __name__ == "__main__":
    try:
        make(*sys.argv[1:])
    except (OSError, ValueError) as problem:
        sys.exit(str(problem))
