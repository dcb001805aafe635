# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Does the node on a host belong to this cluster? Two clusters often use the same ids: n1, n2, n3.

So the addresses in the peer list of the node's unit decide.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from .launcher_files import FOLDER, MEMBERS, NUMBER, LauncherFiles, has_launcher, sockets_of

NODE_ID = re.compile(r"^.*\s[\"']?--node-id=([^\s\"']*)", re.M)
PEERS = re.compile(r"^.*\s--peers=(\S*)", re.M)
INSTALL_DIR = re.compile(rf"-Dpragmatica\.aether\.members=(\S*)/{FOLDER}/{MEMBERS}\b")
ADVERTISED = re.compile(r"\s--port=(\d+) .*--advertise-host=(\S+)")


def node_id_of(command: str) -> str:
    """The id in the command line of a node. Empty without one, or if a variable has it.

    A unit with a launcher has the name of the member instead.
    """
    found = NODE_ID.search(command.replace(f"-{NUMBER}", ""))
    return found[1] if found and "$" not in found[1] else ""


def peers_of(command: str) -> list[str]:
    """The peer list in the command line of a node. One that advertises its address adds itself.

    A unit with a launcher has its list of members instead, which is read from this host.
    """
    install_dir = INSTALL_DIR.search(command)
    if install_dir and has_launcher(command):
        sockets = sockets_of(LauncherFiles(install_dir[1]).members())
        return [f"{name}:{socket}" for name, socket in sockets.items()]
    found, advertised, own = PEERS.search(command), ADVERTISED.search(command), node_id_of(command)
    peers = re.findall("[^,]+", found[1]) if found else []
    if advertised and peers and not any(peer.startswith(own + ":") for peer in peers):
        peers.append("%s:%s:%s" % (own, advertised[2], advertised[1]))
    return peers


def has_fresh_ids(unit: str) -> bool:
    """Tell whether this is a unit without a launcher, whose ids have a number."""
    return "/note-id.sh " in unit


def with_identity(unit: str, node_id: str, peers: Sequence[str]) -> str:
    """The text of a node's unit or command line with another id and peer list."""
    former = re.escape(node_id_of(unit))
    unit = re.sub(r"(?<=--node-id=)\S+|(?<= )%s$" % former, node_id, unit, flags=re.M)
    unit = re.sub(r"(?<=/storage/ids/)%s(?=/)" % former, node_id, unit)
    unit = re.sub(r"(?<=^Environment=CORE_MAX=)\d+", str(len(peers)), unit, flags=re.M)
    voters = ",".join(peer.partition(":")[0] for peer in peers)
    unit = re.sub(r"(?<=\.genesis_voters=)\S*", voters, unit)
    return re.sub(r"(?<= --peers=)\S*", ",".join(peers), unit)


def names_one_of(peers: Sequence[str], sockets: Sequence[str]) -> bool:
    """Whether a peer list, of ID:ADDRESS:PORT, has one of these hosts."""
    return any(peer.partition(":")[2] in sockets for peer in peers)
