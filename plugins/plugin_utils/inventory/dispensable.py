# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Settings that a playbook which only watches the cluster can do without.

Those who watch may lack the password of a vault, and a typing error must not hide the cluster.
"""

from __future__ import annotations

from collections.abc import Sequence

from ...module_utils.cluster.applications.count_rule import VARIABLE as COUNTS
from .variables import HostVariables, wrong_variables

WATCHING_PLAYBOOKS = ("status", "monitoring")
READING_PLAYBOOKS = (*WATCHING_PLAYBOOKS, "capacity", "verify")


def why_unusable(name: str, sources: Sequence[HostVariables]) -> str:
    """Say why the first value that ``sources`` have cannot be used. Empty if it can."""
    for variables in sources:
        if wrong := variables.wrong(name):
            return f"{name} {wrong}."
        if variables.get(name) is not None:
            break
    return ""


def why_counts_are_unusable(hosts: Sequence[HostVariables]) -> list[str]:
    """Say what is wrong with aether_slice_instances. Of unequal values, only one would count."""
    if wrong := wrong_variables(hosts, [COUNTS]):
        return wrong
    others = [host.host for host in hosts if host.get(COUNTS) != hosts[0].get(COUNTS)]
    if not others:
        return []
    return [f"{COUNTS} differs between {hosts[0].host} and {others[0]}. Set it for the group"]
