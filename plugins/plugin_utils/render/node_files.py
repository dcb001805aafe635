# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes a node's unit and files from the variables of its host, and finds what is wrong with them.

``variables``: a mapping such as HostVariables. Each function raises ValueError or AnsibleError for
a value that cannot be used at all.
"""

from __future__ import annotations

from base64 import b64decode, b64encode
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ansible.utils.vars import merge_hash

from ...module_utils.api.admin_key import admin_key
from ...module_utils.api.redaction import is_secret_setting
from ...module_utils.basics.errors import Data
from ...module_utils.cluster.members.member_step import MemberStep
from ...module_utils.generations.nodes import NODES, api_of
from ...module_utils.host.config.configuration import OF_VARIABLES, databases, values, variable
from ...module_utils.host.config.node import Membership
from ...module_utils.host.config.sections import Database
from ...module_utils.host.installed.key_files import DERIVED_KEY, KEY_FILES, KEYS, SECRET
from ...module_utils.host.installed.launcher_files import has_launcher
from ...module_utils.host.installed.running import SECRET_OPTIONS
from ...module_utils.host.system.shared_file import with_lines
from ...module_utils.host.system.systemd import environment_lines, option_lines, plain_value
from ..credentials.node_tls import has_tls_files, tls_texts
from ..inventory.app_access import has_keys
from ..inventory.cluster import SERVICE_OPTIONS, variable_of
from ..inventory.java_options import set_apart
from ..inventory.variables import Variables, value_of
from .launcher import launcher_files
from .runtimes import java_of, python_of
from .units import UNIT, unit

# Of a node that is not changed.
NO_STEP = MemberStep(node="n1", action="", entries=("n1:h:1",))


class NodeFiles:
    """``step``: has what the node starts with.

    ``kind``: what its generation says about it.
    """

    def __init__(
        self,
        variables: Variables,
        step: MemberStep = NO_STEP,
        running_settings: Collection[str] = (),
    ):
        self.variables, self.step = variables, step
        self.running_settings = running_settings
        self.kind = NODES[api_of("", step.api or self["api"])]
        self.node_id = step.node_id or step.node
        # The product takes no other numbers in its file.
        count, sizes = len(step.entries), self.kind.SIZES
        self.nodes = max([size for size in sizes if size <= count], default=sizes[0])
        # The node's id and its peers are arguments of the service. The secret of TLS is in the
        # environment, which no reader of the configuration is shown.
        own = {path: value_of(name, variables) for path, name in OF_VARIABLES.items()}
        own.update({"cluster.nodes": self.nodes, "app-http.enabled": True})
        own["slice.repositories"] = self["repositories"] or list(step.repositories or ())
        if self["tls"]:
            own["tls.auto_generate"] = True
        self.wanted = merge_hash(self["config"], self["host_config"])
        self.has_keys = has_keys(variables)
        if self.kind.HAS_KEY_FILES and self["app_access"] != "public":
            self.has_keys |= bool(self["cluster_secret"])
        self.configuration = self.kind.configuration(self, own)
        configured = {**self.configuration.environment, **self["extra_env"]}
        self.environment = self.kind.environment(self, configured)
        self.group = self["user_group"] or step.group
        self.unit_path = UNIT % self["service_name"]
        self.options_path = f"{self['config_dir']}/{SECRET_OPTIONS}"
        self.options, self.secret_options = set_apart(self["java_options"], self.options_path)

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
        if self.step.action == "stop":
            leaves = not self.step.stays_member
            found.update(enabled=False, absent=[], remove_secrets=leaves)
            return {**found, "purge": self["purge"] and leaves}
        fence = self.unit_path + ".d/replaced.conf"
        found.update(enabled=self.kind.RETURNS, files=self.files(), absent=[fence])
        if has_launcher(self.unit()):
            found["files"] += launcher_files(self.variables)
        return taking_over(found, self.step.adoption) if self.step.adoption else found

    def wanted_start(self) -> Data:
        """aether_node checks that the node has started with this."""
        return {"cluster_port": self["cluster_port"], "tls": self["tls"], "keys": self.has_keys}

    def files(self) -> list[Data]:
        return [*self.files_from_variables(), *self.certificate_files()]

    def certificate_files(self) -> list[Data]:
        """Only a node with the runbook's API has them."""
        if self.kind.HAS_CONFIG:
            return []
        return certificate_files(self.variables, self["user"], self.group)

    def files_from_variables(self) -> list[Data]:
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
        programs = self.kind.programs().items()
        return [
            {"path": self.unit_path, "content": self.unit()},
            *({"path": self["install_dir"] + "/" + n, "content": text} for n, text in programs),
            # The Maven repository that the product calls "local".
            {"path": self["data_dir"] + "/repository", "directory": True, "mode": "0750", **owner},
            *([toml] if content else []),
            *self.secret_files(),
            # Others may have written lines of their own.
            {**secret_file(folder + "/aether.env", lines), "shared": True},
            {**options, **owner, "shared": True},
        ]

    def secret_files(self) -> list[Data]:
        """With key files, secrets.env loses the lines that an earlier release has written."""
        if not self.kind.HAS_KEY_FILES:
            return [secrets_file(self.variables)]
        emptied = {**secret_file(self["config_dir"] + "/secrets.env", ""), "shared": True}
        return [*key_files(self.variables, self.group), emptied]

    def readable_passwords(self) -> list[str]:
        """Name the secrets in the node's settings that a caller without the role ADMIN can read."""
        has_weaker_key = any(entry.get("role") != "ADMIN" for entry in self["api_keys"])
        if not self.kind.HAS_KEY_FILES or (self.has_keys and not has_weaker_key):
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
        node, entries = self.node_id, self.step.entries
        more = ["--node-id=" + node, *self.kind.port_arguments(self)]
        if self.configuration.toml:
            more.insert(0, "--config=%s/aether.toml" % self["config_dir"])
        asked = zip(self.step.endpoints, entries) if self.kind.can_be_asked(self) else ()
        members = [among_hosts(endpoint, entry.split(":")[1]) for endpoint, entry in asked]
        return unit(
            self.kind.UNIT,
            self.variables,
            node_id=plain_value(node, "aether_node_id"),
            member=plain_value(self.step.node, "aether_node_id"),
            group=plain_value(self.group, "aether_user_group"),
            java=plain_value(java_of(self.variables), "aether_java"),
            python=python_of(self.variables),
            java_options=self.options,
            node_arguments=more,
            members=members,
            peers=self.kind.peers(self.step),
            # A node that is back within 12 s never joins again (docs/product.md 2).
            restart_sec=max(self["restart_sec"], 30),
            **self.kind.unit_fields(self, self.step),
        )


def secrets_file(variables: Variables) -> Data:
    path = value_of("aether_config_dir", variables) + "/secrets.env"
    secret = value_of("aether_cluster_secret", variables)
    lines = node_secrets(secret, value_of("aether_api_keys", variables))
    return {**secret_file(path, lines), "shared": True}


def key_files(variables: Variables, group: str) -> list[Data]:
    """The derived key is among the keys, so a node accepts it before it is in a cluster."""
    folder = value_of("aether_config_dir", variables)
    secret = value_of("aether_cluster_secret", variables)
    derived = {"key": admin_key(secret), "name": DERIVED_KEY, "role": "ADMIN"}
    texts = {SECRET: secret, KEYS: key_list([derived, *value_of("aether_api_keys", variables)])}
    readable = {"group": group, "mode": "0640"}
    return [{**secret_file(f"{folder}/{KEY_FILES[n]}", texts[n]), **readable} for n in texts]


def certificate_files(variables: Variables, user: str, group: str) -> list[Data]:
    if not has_tls_files(variables):
        return []
    folder = value_of("aether_config_dir", variables)
    private = {"owner": user, "group": group, "mode": "0400"}
    public = {
        "group": "root" if value_of("aether_tls_own_ca", variables) else group,
        "mode": "0644",
    }
    return [
        {**secret_file(f"{folder}/{name}", text), **(private if name == "node.key" else public)}
        for name, text in tls_texts(variables).items()
    ]


def taking_over(service: Data, runs: Variables) -> Data:
    """The options of _aether_service for a node that was installed by hand.

    Its environment is in the inventory now. So no former line stays in a shared file, and no
    drop-in that would overrule the inventory.
    """
    files, absent = [], [*service["absent"], *runs["leaving"]]
    for file in service["files"]:
        if not file.get("shared"):
            files.append(file)
        elif file["secret_content"]:
            lines = b64decode(file["secret_content"]).decode("utf-8")
            whole = secret_file(file["path"], with_lines("", lines))
            files.append({**{name: file[name] for name in file if name != "shared"}, **whole})
        else:
            absent.append(file["path"])
    process = {"process": runs["process"]} if runs["process"] else {}
    return {**service, "files": files, "absent": absent, "replace_foreign": True, **process}


def node_findings(variables: Variables, api: str, members: Membership) -> list[str]:
    """Why a node could not run with these variables, as sentences without secrets.

    They are found on the controller, so that no module and no cache gets the secrets.
    """
    entries = NO_STEP.entries * len(members.names)
    node = NodeFiles(variables, replace(NO_STEP, api=api, entries=entries))
    found = list(node.kind.findings(node, members))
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


def databases_of(variables: Variables, generation: str = "") -> list[Database]:
    """Each with the password that the node gets. Empty if one of them has an error."""
    names = ("aether_config", "aether_host_config", "aether_extra_env", "aether_api")
    config, of_host, environment, api = (value_of(name, variables) for name in names)
    api = api_of(generation, api)
    wanted = merge_hash(config, of_host) if NODES[api].HAS_CONFIG else {}
    return databases(wanted, environment, api == "rc4")


def among_hosts(endpoint: str, address: str) -> str:
    """The endpoint with the address that the peer list has."""
    name, _slashes, place = endpoint.partition("://")
    return "%s://%s:%s" % (name, address, place.rpartition(":")[2])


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


def node_secrets(cluster_secret: str, api_keys: Sequence[Mapping[str, Any]]) -> str:
    """The lines of secrets.env."""
    return secrets(AETHER_CLUSTER_SECRET=cluster_secret, AETHER_API_KEYS=key_list(api_keys))


def secrets(**given: str) -> str:
    """The lines of an environment file, without empty values."""
    return environment_lines({name: value for name, value in given.items() if value})


def secret_file(path: str, text: str) -> Data:
    content = b64encode(text.encode("utf-8")).decode("ascii")
    return {"path": path, "mode": "0600", "secret_content": content}
