# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names the hosts whose certificates ``status`` or a plan could not compare."""

from __future__ import annotations

from collections.abc import Sequence

from ...basics.findings import Finding
from ...cluster.host import Host

NOT_COMPARED = "the certificates were not compared with the inventory."


def unread_certificates(hosts: Sequence[Host]) -> list[Finding]:
    return [
        Finding("certificate", f"{NOT_COMPARED} {host.wanted.unread_certificates}", node=host.id)
        for host in hosts
        if host.state.active and host.wanted.unread_certificates
    ]
