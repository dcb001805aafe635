# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who gets more than the health check from the keeper.

Load balancers need its port, so the packet filter leaves that open. But the filter's file of rules
lists the members and the monitoring hosts, and playbooks widen it before each change.
"""

from __future__ import annotations

import os
from ipaddress import ip_address

from aether.host.firewall.rules import RULES, Rules
from aether.host.system.machine import read_text


def is_local(client: str, own: str) -> bool:
    """Tell whether a connection from ``client`` to the address ``own`` stays on this host."""
    return client == own or ip_address(_plain(client)).is_loopback


def is_admitted(client: str, service: str) -> bool:
    """Tell whether the packet filter of this node lets the address use the management port.

    A host without a filter admits everybody, and one with damaged rules admits no other host.
    """
    if not os.path.lexists(RULES % service):
        return True
    rules = Rules.from_text(service, read_text(RULES % service))
    return rules is not None and rules.admits(_plain(client))


def _plain(address: str) -> str:
    """Return the address without what a socket for both IP versions adds to it."""
    return address.removeprefix("::ffff:").partition("%")[0]
