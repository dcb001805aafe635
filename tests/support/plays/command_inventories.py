# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Inventories for the checks of a command line."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory

from support.plays.hostvars import HostVars

THREE = ["n1", "n2", "n3"]


def inventory_of(variables=None, **of_hosts):
    hosts = {h: {"ansible_host": "192.0.2." + h[1], **of_hosts.get(h, {})} for h in THREE}
    hostvars = HostVars({host: {**own, **(variables or {})} for host, own in hosts.items()})
    groups = {"all": THREE, "aether_nodes": THREE}
    return Inventory(
        {**hostvars["n1"], "inventory_hostname": "n1", "hostvars": hostvars, "groups": groups}
    )
