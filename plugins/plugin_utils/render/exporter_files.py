# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of the exporter: its program, configuration, secrets and unit."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ansible.plugins.loader import lookup_loader
from ansible.utils.display import Display

from ...module_utils.api.admin_key import viewer_key
from ...module_utils.api.application import checked_headers
from ...module_utils.basics.errors import AetherError, Data
from ...module_utils.host.installed.written_files import pack
from ...module_utils.host.system.systemd import environment_lines
from ..ansible_compat.variables import loader_of
from ..inventory.cluster import Inventory, members
from ..inventory.default_key import least_key
from ..inventory.dispensable import why_unusable
from ..inventory.monitoring import secret_suffix, watched_elsewhere
from ..inventory.variables import EMPTY, HostVariables, Variables, options, value_of
from .launcher import authority_file
from .node_files import secret_file, secrets
from .program_files import EXPORTER, JSON, options_of, program_files
from .units import UNIT, unit

EXPORTER_UNIT = "aether_monitoring/templates/exporter.service.j2"
CERTIFICATES = {"ca_path": "ca.pem", "client_cert": "client.pem", "client_key": "client.key"}
# By default they follow from each cluster's own variables.
ACCESS = ("api_key", "cluster_secret", "keeper_port", *CERTIFICATES)


@dataclass(frozen=True)
class Side:
    """What the exporter needs for one cluster."""

    config: Data
    secret_lines: str
    certificates: Mapping[str, str]  # path on the host -> path on the controller
    authority: Sequence[Data] = ()  # the file of the CA that follows from the secret


def exporter_files(
    variables: Variables,
    hostvars: Any,
    groups: Mapping[str, Sequence[str]],
    group: str,
    certificates: Sequence[str] | None = None,
    other_sides: Sequence[str] = (),
    host: str = "",
) -> list[Data]:
    """``group``: that of the cluster. What ``variables`` lack is as for the plays.

    ``certificates``: the texts of aether_monitoring_ca_path, aether_monitoring_client_cert and
    aether_monitoring_client_key, without those that are not set. By default they are read here.
    """

    def of(name: str) -> Any:
        return value_of("aether_monitoring_" + name, variables)

    inventories = [
        Inventory({"hostvars": hostvars, "groups": groups, "aether_group": name})
        for name in (group, *other_sides)
    ]
    overrides = _overrides({name: of(name) for name in ACCESS}, inventories[0])
    folder = of("config_dir")
    sides = [
        _side(inventory, overrides, folder, host, is_alone=not other_sides)
        for inventory in inventories
    ]
    config = {name: of(name) for name in ("cluster", "listen", "port", "timeout")}
    config.update(sides[0].config, other_sides=[side.config for side in sides[1:]])
    config["watched_elsewhere"] = watched_elsewhere(hostvars, host) if host else []
    sources = {path: source for side in sides for path, source in side.certificates.items()}
    if certificates is None:
        certificates = texts_of(sources.values(), hostvars)
    owner = {"owner": of("user"), "group": of("user")}
    python = of("venv") + "/bin/python" if of("venv") else of("python")
    unit_text = unit(EXPORTER_UNIT, {**variables, "aether_monitoring_python": python})
    return [
        {"path": of("dir"), "archive": pack(program_files(EXPORTER)), "exclusive": True},
        {"path": folder + "/exporter.json", "content": json.dumps(config, **JSON)},
        {"path": UNIT % of("service_name"), "content": unit_text},
        secret_file(folder + "/secrets.env", "".join(side.secret_lines for side in sides)),
        *({**secret_file(path, text), **owner} for path, text in zip(sources, certificates)),
        *({**file, **owner} for side in sides for file in side.authority),
    ]


def _access_of(inventory: Inventory) -> Data:
    """Return how the exporter reaches a cluster and its keepers, unless the user says otherwise."""
    members(inventory.hostvars, inventory.hosts)  # refuses a group without hosts
    node = inventory.nodes[0]
    keeper_port = value_of("aether_keeper_port", node) if value_of("aether_keeper", node) else 0
    of_playbooks = inventory.access()
    usual_key = of_playbooks.get("api_key") or os.environ.get("AETHER_API_KEY", "")
    return {
        **dict.fromkeys(ACCESS, ""),
        **of_playbooks,
        "api_key": least_key(inventory.nodes, usual_key, bool(of_playbooks.get("cluster_secret"))),
        "keeper_port": keeper_port,
    }


def _overrides(given: Data, first: Inventory) -> Data:
    """Return what the user has set for all sides, such as aether_monitoring_api_key.

    The defaults of the role repeat the settings of the first side, but know no aether_instance.
    """
    inherited = _access_of(first)
    if "aether_keeper_port" in first.nodes[0].of_instance and inherited["keeper_port"]:
        is_default = given["keeper_port"] == options()["aether_keeper_port"]["default"]
        given = {**given, "keeper_port": None} if is_default else given
    return {name: value for name, value in given.items() if value not in (*EMPTY, inherited[name])}


def _probe_of(inventory: Inventory, host: str) -> Data:
    """Return the request to a cluster's application. Empty without a usable aether_check_path.

    The members' variables come before those of the monitoring ``host``.
    """
    sources = [*inventory.nodes, inventory.variables_of(host)] if host else inventory.nodes
    try:
        return _usable_probe(inventory, sources)
    except ValueError as error:
        Display().warning(
            f"The application of {inventory.group} is not checked by the exporter, so no alert"
            f" reports its failure: {error} Correct that, and run monitoring again."
        )
        return {}


def _usable_probe(inventory: Inventory, sources: Sequence[HostVariables]) -> Data:
    """Raises ValueError with the reason if the variables give no request."""
    if reason := why_unusable("aether_check_path", sources):
        raise ValueError(reason)
    path = inventory.options_of(["check_path"], *sources).get("check_path")
    if not path:
        return {}
    if reason := why_unusable("aether_check_headers", sources):
        raise ValueError(reason)
    headers = inventory.options_of(["check_headers"], *sources).get("check_headers", {})
    try:
        return {"path": path, "headers": checked_headers(path, headers)}
    except AetherError as error:
        raise ValueError(error.message) from None


def _side(inventory: Inventory, overrides: Data, folder: str, host: str, is_alone: bool) -> Side:
    access = {**_access_of(inventory), **overrides}
    suffix = "" if is_alone else secret_suffix(inventory.group)
    prefix = "" if is_alone else f"side{suffix.lower()}-"
    paths = {
        option: f"{folder}/{prefix}{name}" if access[option] else ""
        for option, name in CERTIFICATES.items()
    }
    sources = {path: access[option] for option, path in paths.items() if path}
    # The exporter never gets the secret, with which it could join the cluster.
    secret = access["cluster_secret"]
    authority = []
    if secret and not paths["ca_path"]:
        paths["ca_path"] = f"{folder}/{prefix}{CERTIFICATES['ca_path']}"
        authority.append(authority_file(paths["ca_path"], secret))
    cluster = members(inventory.hostvars, inventory.hosts)
    config = {
        "group": inventory.group,
        "keeper_port": access["keeper_port"],
        "options": {**options_of(cluster), **paths},
        "secret_suffix": suffix,
    }
    key = access["api_key"] or (viewer_key(secret) if secret else "")
    values = {"AETHER_API_KEY" + suffix: key}
    if probe := _probe_of(inventory, host):
        # The path is a secret, too: its query may have a token.
        values["AETHER_PROBE" + suffix] = json.dumps(probe, sort_keys=True)
        config["application_ports"] = {
            member["id"]: value_of("aether_app_http_port", node)
            for member, node in zip(cluster, inventory.nodes)
        }
    # In a pair, an empty line tells the check of new keys that the side is watched without one.
    lines = secrets(**values) if is_alone else environment_lines(values)
    return Side(config, lines, sources, authority)


def texts_of(paths: Iterable[str], hostvars: Any) -> list[str]:
    """Those of files on the controller. Files of ansible-vault are decrypted in memory.

    A path is relative to the working folder, as for the other plays, or to the playbook.
    """
    paths = [os.path.realpath(path) if os.path.isfile(path) else path for path in paths]
    lookup = lookup_loader.get("ansible.builtin.file", loader=loader_of(hostvars))
    return list(lookup.run(paths, {}, rstrip=False))
