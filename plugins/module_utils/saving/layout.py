# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names the files in a keeper's folder. It imports little, because every inspection needs it.

FOLDER/
    CLUSTER-20261220T181500Z-12/    a saved state (saved.py) with its date and number
        discarded/                  a person has given this state up
    confirmed.json                  when the cluster last showed the newest one
    archive*                        entities, streams and topics (archive/follower.py)
    uninstalled/                    states of a cluster that was removed; no keeper reads them
"""

from __future__ import annotations

import re

from .lineage import Version

MANIFEST = "manifest.json"
STATE = "state.json"
DATA = "data.sqlite.gz"  # only in the states of save_state and of another site
DISCARDED = "discarded"
CONFIRMED = "confirmed.json"
SET_ASIDE = "uninstalled"
OF_ARCHIVE = ("archive.sqlite*", "archive-previous.sqlite", "archive-seed-*")  # patterns
STATE_FOLDER = re.compile(r"(?P<cluster>.*)-[0-9]{8}T[0-9]{6}Z-(?P<number>[0-9]{1,15})")


def folder_name(cluster: str) -> str:
    """Return how the folders of a cluster's states begin."""
    return re.sub(r"[^A-Za-z0-9_.-]", "_", cluster)


def folder_ending(version: Version) -> str:
    """Return what follows the cluster's name in the folder of a state."""
    return f"-{re.sub(r'[^0-9TZ]', '', version.at)}-{version.number}"
