# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a node gets from the inventory, and why it could not run with that.

See docs/product.md 2 and 3. The launcher in the node's unit chooses the id and the peers of
each process (cluster/members/launch_rules.py).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any

from ...cluster.data.own_backup import enabled_backup
from ...cluster.members.ids import name_in
from .config_rules import port_findings, secret_findings
from .configuration import Configuration, Tree, configure, values
from .startup import CLOSE_API

Settings = Any  # settings["NAME"] is the variable aether_NAME

NAME = "AETHER_CLUSTER_NAME"
LABEL = re.compile(r"[a-z]([a-z0-9-]{0,61}[a-z0-9])?")
# The unit sets these, and aether.env would override it.
SET_BY_UNIT = ("AETHER_ROLE", "AETHER_ADVERTISE_HOST", "CORE_MAX")
# With the default of 2, a new copy of a partition fetches before its log is open, and is damaged.
RESHUFFLE = "streaming.reshuffle_concurrency"
ALL_AT_ONCE = 1024
# Variable of aether_extra_env -> what to use instead. Aether shows its variables to every API key.
KEY_VARIABLES = {
    "AETHER_CLUSTER_SECRET": "aether_cluster_secret",
    "AETHER_API_KEYS": "aether_api_keys",
    "AETHER_API_KEY": "aether_api_keys",
}


def node_configuration(own: Tree, wanted: Tree, access: str, has_keys: bool) -> Configuration:
    """Add what every node gets to the arguments of ``configure``."""
    # One security mode counts for both ports.
    mode = {"public": "none", "jwt": "jwt"}.get(access, "api-key") if has_keys else "none"
    settings = {**own, "app-http.security_mode": mode, "cloud.provider": "own-hosts"}
    if RESHUFFLE not in dict(values(wanted)):
        settings[RESHUFFLE] = ALL_AT_ONCE
    return configure(settings, wanted, access, has_keys)


def node_environment(settings: Settings, configured: Tree) -> Tree:
    """Return all of ``aether.env``. ``configured``: what the configuration and the user add."""
    kept = {name: value for name, value in configured.items() if name not in SET_BY_UNIT}
    return {NAME: _cluster_name(settings), **kept}


def setting_findings(
    settings: Settings, wanted: Tree, has_keys: bool, names: Sequence[str]
) -> Iterator[str]:
    """Say why the node could not run like this, in sentences without secrets.

    ``wanted``: its ``aether_config``. ``names``: of all members, also of those that leave.
    """
    yield from secret_findings(settings)
    yield from _of_access(settings, has_keys)
    yield from port_findings(settings)
    yield from _of_names(settings, names)
    if backup := enabled_backup(wanted.get("backup"), settings["extra_env"]):
        yield from backup.problems(settings["data_dir"])
    for name, _value in values(wanted):
        if name.startswith("storage.") and name.endswith("_path"):
            yield (
                f"aether_config: {name} would bring the files of a previous process into a new"
                " cluster. Remove it: each process gets a folder in aether_data_dir."
            )


def _cluster_name(settings: Settings) -> str:
    """The name of a group often has a '_', which Aether refuses."""
    of_group = settings["group"].lower().replace("_", "-")
    return str(settings["extra_env"].get(NAME) or settings["cluster_name"] or of_group)


def _of_access(settings: Settings, has_keys: bool) -> Iterator[str]:
    if settings["app_access"] == "public" and has_keys:
        yield f"aether_app_access: public would open the management API, too. {CLOSE_API}"
    for name in settings["extra_env"]:
        if instead := KEY_VARIABLES.get(name.removesuffix("_FILE")):
            yield (
                f"aether_extra_env has {name}, but the node gets its secret and its keys as files,"
                f" which no API key can read. Use {instead}."
            )


def _of_names(settings: Settings, names: Sequence[str]) -> Iterator[str]:
    if not LABEL.fullmatch(_cluster_name(settings)):
        yield (
            "The cluster's name is '%s', which Aether refuses. Set aether_cluster_name to at"
            " most 63 lower-case letters, digits and '-', with a letter first and no '-' last."
            % _cluster_name(settings)
        )
    for name in names:
        if name_in(name) != name and name_in(name) in names:
            yield (
                "The member %s has a name that a process of %s may get as its id. Set another"
                " aether_node_id for one of them." % (name, name_in(name))
            )
