# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes a node's unit and files from the variables of its host, and finds what is wrong with them.

``variables``: a mapping such as HostVariables. Each function raises ValueError or AnsibleError for
a value that cannot be used at all.
"""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.utils.vars import merge_hash

from ...module_utils.api.admin_key import admin_key, viewer_key
from ...module_utils.api.redaction import is_secret_setting
from ...module_utils.basics.errors import Data
from ...module_utils.cluster.members.launch_rules import SIZES
from ...module_utils.cluster.members.member_step import MemberStep
from ...module_utils.cluster.members.plan import Start, Step
from ...module_utils.host.config.configuration import OF_VARIABLES, databases, values, variable
from ...module_utils.host.config.node import node_configuration, node_environment, setting_findings
from ...module_utils.host.config.sections import Database
from ...module_utils.host.installed.key_files import DERIVED_KEYS, KEY_FILES, KEYS, SECRET
from ...module_utils.host.installed.running import SECRET_OPTIONS
from ...module_utils.host.system.systemd import environment_lines, option_lines, plain_value
from ..inventory.backup_option import backup_of, node_backup
from ..inventory.cluster import SERVICE_OPTIONS, variable_of
from ..inventory.java_options import set_apart
from ..inventory.variables import Variables, value_of
from .launcher import launcher_files
from .runtimes import java_of, python_of
from .units import UNIT, unit

TEMPLATE = "aether_service/templates/node.service.j2"
STOP_TIMEOUT = 40  # seconds; the node gives up its own stop after 35
# Of a node that is not changed.
NO_PEERS = ("n1:h:1",)
NO_STEP = MemberStep(Step("n1", "", start=Start(entries=NO_PEERS)))


class NodeFiles:
    """``step``: has what the node starts with."""

    def __init__(self, variables: Variables, step: MemberStep = NO_STEP):
        self.variables, self.step = variables, step
        self.node_id = step.planned.start.node_id or step.planned.node
        self.wanted = merge_hash(self["config"], self["host_config"])
        if not backup_of(variables):  # the archive's backup must not get an unused remote
            self.wanted.pop("backup", None)
        derives_key = self["app_access"] != "public" and bool(self["cluster_secret"])
        self.has_keys = derives_key or bool(self["api_keys"]) or KEYS in self["extra_env"]
        self.configuration = node_configuration(
            self._own_settings(), self.wanted, self["app_access"], self.has_keys
        )
        configured = {**self.configuration.environment, **self["extra_env"]}
        self.environment = node_environment(self, configured)
        self.group = self["user_group"] or step.group
        self.unit_path = UNIT % self["service_name"]
        self.options_path = f"{self['config_dir']}/{SECRET_OPTIONS}"
        self.options, self.secret_options = set_apart(self["java_options"], self.options_path)

    def _own_settings(self) -> Data:
        """Return the settings of ``aether.toml`` that follow from variables."""
        own = {path: value_of(name, self.variables) for path, name in OF_VARIABLES.items()}
        own["cluster.nodes"] = max(SIZES)  # so a growth changes no file
        own["app-http.enabled"] = True
        own["slice.repositories"] = self["repositories"] or list(self.step.repositories or ())
        if self["tls"]:
            own["tls.auto_generate"] = True
        return own

    def __getitem__(self, name: str) -> Any:
        """The variable ``aether_NAME``."""
        return value_of("aether_" + name, self.variables)

    def service(self) -> Data:
        """The options of _aether_service."""
        found = {o: value_of(variable_of(o), self.variables) for o in SERVICE_OPTIONS}
        found["timeout"] = self["ready_timeout"]
        if self.step.lock:
            more = {"seconds": self["lock_seconds"], "path": self["lock_path"]}
            found["lock"] = {**self.step.lock, **more}
        if self.step.planned.action == "stop":
            leaves = not self.step.stays_member
            found.update(enabled=False, absent=[], remove_secrets=leaves)
            return {**found, "purge": self["purge"] and leaves}
        fence = self.unit_path + ".d/replaced.conf"
        files = [*self.files(), *launcher_files(self.variables)]
        return {**found, "enabled": True, "files": files, "absent": [fence]}

    def wanted_start(self) -> Data:
        """aether_node checks that the node has started with this."""
        return {"keys": self.has_keys}

    def files(self) -> list[Data]:
        if self.configuration.errors:
            raise ValueError(" ".join(self.configuration.errors))
        folder, owner = self["config_dir"], {"owner": self["user"], "group": self.group}
        path = folder + "/aether.toml"
        content = self.configuration.toml
        toml = {"path": path, "content": content, "group": self.group, "mode": "0640"}
        if self.configuration.private:  # for the node alone, and without a diff
            toml = {**secret_file(path, content), **owner}
        elif self._has_secret_in_toml():  # its name does not tell the product
            toml = {**secret_file(path, content), "group": self.group, "mode": "0640"}
        options = secret_file(self.options_path, option_lines(self.secret_options))
        lines = environment_lines(dict(sorted(self.environment.items())))
        return [
            {"path": self.unit_path, "content": self.unit()},
            # The Maven repository that the product calls "local".
            {"path": self["data_dir"] + "/repository", "directory": True, "mode": "0750", **owner},
            toml,
            *key_files(self.variables, self.group),
            # It loses the secrets that collection 0.15.0 has written there.
            {**secret_file(folder + "/secrets.env", ""), "shared": True},
            # Others may have written lines of their own.
            {**secret_file(folder + "/aether.env", lines), "shared": True},
            {**options, **owner, "shared": True},
        ]

    def readable_passwords(self) -> list[str]:
        """Name the secrets in the node's settings that a caller without the role ADMIN can read."""
        has_weaker_key = any(entry.get("role") != "ADMIN" for entry in self["api_keys"])
        if self.has_keys and not has_weaker_key:
            return []
        variables = [item for item in self["extra_env"].items() if item[0].startswith("AETHER_")]
        settings = [*values(self.wanted), *variables]
        return [name for name, value in settings if is_secret_setting(name, str(value))]

    def _has_secret_in_toml(self) -> bool:
        settings = [*values(self.wanted), ("", self["repositories"] or self.step.repositories)]
        return any(
            is_secret_setting(name, str(value))
            for name, value in settings
            if variable(name) not in self.configuration.environment
        )

    def unit(self) -> str:
        addresses = dict(entry.split(":")[:2] for entry in self.step.planned.start.entries)
        backup = node_backup(self.variables)
        return unit(
            TEMPLATE,
            self.variables,
            member=plain_value(self.step.planned.node, "aether_node_id"),
            address=addresses.get(self.node_id, ""),
            group=plain_value(self.group, "aether_user_group"),
            java=plain_value(java_of(self.variables), "aether_java"),
            python=python_of(self.variables),
            java_options=self.options,
            node_arguments=[
                f"--config={self['config_dir']}/aether.toml",
                f"--port={self['cluster_port']}",
                f"--management-port={self['management_port']}",
            ],
            most_seats=max(SIZES),
            backup_dir=backup and plain_value(backup.folder(self["data_dir"]), "backup.path"),
            backup_restore=backup and (backup.restore or "auto"),
            stop_timeout=max(self["stop_timeout"], STOP_TIMEOUT),
        )


def key_files(variables: Variables, group: str) -> list[Data]:
    """The derived keys are among the keys, so a node accepts them before it is in a cluster."""
    folder = value_of("aether_config_dir", variables)
    secret = value_of("aether_cluster_secret", variables)
    admin = {"key": admin_key(secret), "name": DERIVED_KEYS["ADMIN"], "role": "ADMIN"}
    viewer = {"key": viewer_key(secret), "name": DERIVED_KEYS["VIEWER"], "role": "VIEWER"}
    keys = [admin, viewer, *value_of("aether_api_keys", variables)]
    texts = {SECRET: secret, KEYS: key_list(keys)}
    readable = {"group": group, "mode": "0640"}
    return [{**secret_file(f"{folder}/{KEY_FILES[n]}", texts[n]), **readable} for n in texts]


def node_findings(variables: Variables, names: Sequence[str]) -> list[str]:
    """Why a node could not run with these variables, as sentences without secrets.

    They are found on the controller, so that no module and no cache gets the secrets.
    ``names``: of all members.
    """
    node = NodeFiles(variables)
    found = list(setting_findings(node, node.wanted, node.has_keys, names))
    text = (
        "aether_config: %s.password has a character that is not ASCII, and the node could never"
        " sign in to its database. Choose another password."
    )
    found += [text % d.section for d in databases_of(variables) if not d.password.isascii()]
    try:
        node.files()
    except ValueError as error:
        found.append(str(error))
    return found


def databases_of(variables: Variables) -> list[Database]:
    """List the databases of a node, each with the password that the node gets."""
    names = ("aether_config", "aether_host_config", "aether_extra_env")
    config, of_host, environment = (value_of(name, variables) for name in names)
    return databases(merge_hash(config, of_host), environment)


def app_roles(api_key: Mapping[str, Any]) -> str:
    """As the node reads them. It fails on a role that is named twice."""
    roles = api_key.get("app_roles") or ["service"]
    return ",".join(dict.fromkeys(map(str, roles if isinstance(roles, list) else [roles])))


def key_list(api_keys: Sequence[Mapping[str, Any]]) -> str:
    """Write the keys as a node reads them."""
    return ";".join(
        f"{entry['key']}:{entry['name']}:{app_roles(entry)}:{entry.get('role', 'VIEWER')}"
        for entry in api_keys
    )


def secrets(**given: str) -> str:
    """The lines of an environment file, without empty values."""
    return environment_lines({name: value for name, value in given.items() if value})


def secret_file(path: str, text: str) -> Data:
    content = b64encode(text.encode("utf-8")).decode("ascii")
    return {"path": path, "mode": "0600", "secret_content": content}
