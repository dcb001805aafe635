# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives the variables of the inventory their types, in one place for plugins and templates.

Ansible checks a role's variables against its spec, and goes on with what the user wrote. So a list
may be a text and a port ``08080``. Before ansible-core 2.19, results of templates are texts anyway.
"""

from __future__ import annotations

import re
import shlex
from collections import UserDict
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from functools import cache, cached_property, wraps
from ipaddress import ip_interface
from itertools import product
from typing import Any, Callable

from ansible.errors import AnsibleError, AnsibleFilterError
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.module_utils.common.yaml import yaml_load
from ansible.template import Templar
from yaml import YAMLError

from ...module_utils.api.redaction import is_secret_option
from ...module_utils.basics.errors import Data, with_code
from ...module_utils.cluster.applications.count_rule import read_rule
from ...module_utils.host.config.configuration import values
from ...module_utils.host.states.state_folder import checked_folder
from ...module_utils.host.system.systemd import PLAIN, PLAIN_FORM
from ..ansible_compat.variables import is_from_ansible, loader_of, raw_variables
from ..plain import plain
from .instance import instance_settings
from .java_options import java_options
from .normalize import checksum, strings, without_additions
from .paths import OUTPUTS, ROOT, checked_output, path_list, with_located_files
from .sources import set_by_user, visible_on
from .window import checked_pause, checked_window

Specs = dict[str, Data]
Variables = Mapping[str, Any]

ADDRESSES = ("ansible_host", "ansible_ssh_host")
FACTS = re.compile(
    r"\bansible_(facts|default_ipv[46]|all_ipv[46]_addresses|mem\w+_mb|processor|hostname|fqdn"
    r"|nodename|(eth|en|bond|br|vlan|team)\w*)"
)
NOT_GATHERED = "uses facts of the host, which were not gathered"
BROKEN_TEMPLATE = (
    "It may name a variable that is not set, or a lookup may fail: begin a relative path with"
    " inventory_dir. If it is no template, as in a password with braces, write: !unsafe 'VALUE'"
)
# Variables that are, or may have, a secret. No message shows a value of theirs.
SECRET = re.compile(
    r"secret|key|pass|token|_env|overrides|config|header|options|url|copy|cert|check_path"
)
# Lists of names that the roles split at the commas.
NAMES = ("aether_confirm_dead", "aether_remove")
# An empty text means "none" for these, and the default for all others.
MAY_BE_NONE = (
    "aether_monitoring_packages",
    "aether_monitoring_prometheus_service",
    "aether_monitoring_promtool",
)
# Nothing uses these variables if the one on the left is false.
SWITCHES = {
    "aether_keeper": re.compile(r"aether_(keeper_\w+|state_copy)"),
    "aether_tls": re.compile(r"aether_(ca_path|client_\w+|cluster_secret|tls_\w+)"),
}


@cache
def of_role(role: str) -> Specs:
    """The variables in the argument spec of a role."""
    path = ROOT / "roles" / role / "meta" / "argument_specs.yml"
    entries = yaml_load(path.read_text("utf-8"))["argument_specs"].values()
    return {name: option for entry in entries for name, option in entry.get("options", {}).items()}


@cache
def options() -> Specs:
    """Every variable with its entry in a role's argument spec or in meta/variables.yml.

    An entry of the latter has the play as ``play``.
    """
    found: Specs = {name: {"type": "str", "play": ""} for name in ADDRESSES}
    for path in sorted(ROOT.glob("roles/*/meta/argument_specs.yml")):
        for name, option in of_role(path.parents[1].name).items():
            if option["type"] != "raw" or name not in found:  # else another role has its type
                found[name] = option
    of_plays = yaml_load((ROOT / "meta" / "variables.yml").read_text("utf-8"))
    for play, entries in of_plays.items():
        for name, option in entries.items():
            found[name] = {**option, "play": play}
    for option in found.values():
        if option["type"] in ("path", "str"):
            option["type"] = "str"  # Ansible would expand a path, but most are paths on the hosts
            option.setdefault("default", "")
    return found


options()  # read once here: Ansible forks a process from this one for each host of a task


@cache
def of_nodes() -> list[str]:
    """The variables that a change of a member may need: those of every role but the exporter's."""
    known = sorted(options().items())
    return [n for n, o in known if "play" not in o and not n.startswith("aether_monitoring_")]


def typed(name: str, value: Any) -> Any:
    """The value in the type of the variable ``name``. Raises ValueError with what is wrong.

    None for an empty value, which means that the variable is not set. Others stay as they are.
    """
    if name not in options():
        return value
    value, option = without_additions(name, plain(value)), options()[name]
    if value in EMPTY:
        return None
    if name in ("aether_java_options", "aether_rehearsal_java_options"):
        return java_options(_from_yaml(value))
    if name in NAMES:
        value = ",".join(map(str, as_list(value)))
    elif option.get("elements") == "path":
        value = path_list(_from_yaml(value))
    elif option["type"] == "list":
        value = as_list(value)
    checked = ArgumentSpecValidator({name: option}).validate({name: value})
    if checked.error_messages:
        if "options" in option:
            raise ValueError("Use a list, with %s in each entry" % ", ".join(option["options"]))
        right = option.get("choices") or [TYPES[option["type"]]]
        raise ValueError("Use %s" % " or ".join(map(str, right)))
    found = checked.validated_parameters[name]
    for names, pattern, words in PATTERNS:
        if re.fullmatch(names, name) and not pattern.fullmatch(str(found)):
            raise ValueError(words)
    return with_located_files(name, FORMS.get(name, plain)(found))


def value_of(name: str, variables: Variables) -> Any:
    """The variable ``name`` in its type, or its default if it is empty."""
    value = variables.get(name)
    try:
        value = plain(value) if isinstance(variables, HostVariables) else typed(name, value)
    except ValueError as error:
        raise ValueError("%s is not usable. %s" % (name, error)) from None
    if value is None and name == "aether_tls":
        return _has_secret(variables)
    return options()[name].get("default") if value is None else value


def _has_secret(variables: Variables) -> bool:
    if isinstance(variables, HostVariables):
        return variables.has_secret
    return bool(variables.get("aether_cluster_secret"))


def correct_answers(given: Data, names: Collection[str], hostvars: Any) -> None:
    """Change the variables ``names`` of the command to what roles understand.

    An empty one is not set. Where the inventory has a value, it stands for the default.
    """
    for name in set(given) & set(names):
        value = given.pop(name)  # else each host has this value
        of_hosts = (raw_variables(hostvars, host).get(name) for host in hostvars)
        is_set = value not in EMPTY or (value == "" and name in MAY_BE_NONE)
        if is_set or any(own not in EMPTY for own in of_hosts):
            given[name] = _understood(name, value)


def corrected(given: Variables) -> Data:
    """Those variables that have another form than roles understand, in the right form.

    The play shows what it sets. Options of Java with a secret stay a text, which plugins read.
    """
    found = {}
    for name in set(given) & set(options()):
        with suppress(AnsibleError):  # it is encrypted, and the check names it where it is needed
            found[name] = _understood(name, given[name])
    java = found.get("aether_java_options")
    if isinstance(java, list) and any(is_secret_option(str(option)) for option in java):
        del found["aether_java_options"]
    return {name: value for name, value in found.items() if value not in (*EMPTY, given[name])}


def _understood(name: str, value: Any) -> Any:
    """A list may be a text, and the other way round. An empty value stands for the default."""
    option = options()[name]
    if value == "" and name in MAY_BE_NONE:
        return [] if option["type"] == "list" else ""
    if value in EMPTY:
        return option.get("default", "")
    other = str if option["type"] == "list" else list
    has_other_form = name in NAMES or isinstance(value, other) or has_additions(name, value)
    if has_other_form and "{{" not in str(value):
        with suppress(ValueError):  # the check says what is wrong
            found = typed(name, value)
            return option.get("default", "") if found is None else found
    return value


def is_secret(name: str) -> bool:
    return bool(SECRET.search(name)) and not name.endswith("_dir")


def has_additions(name: str, value: Any) -> bool:
    """Whether a task that reads this text itself would get more than its value.

    Only plugins read secrets, and no play shows them by setting them anew.
    """
    if not isinstance(value, str) or is_secret(name):
        return False
    is_checksum = name == "aether_jar_sha256" and len(value) != 64
    return is_checksum or without_additions(name, value) != value


def as_list(value: Any) -> list[Any]:
    """From a text, too: in YAML, or with commas or blanks between the entries."""
    value = _from_yaml(value)
    if isinstance(value, str):
        return [entry for entry in re.split(r"[,\s]+", value) if entry]
    return value if isinstance(value, list) else [value]


def _from_yaml(value: Any) -> Any:
    """The list that a text has in YAML. Other values stay as they are."""
    if isinstance(value, str) and value.lstrip().startswith("["):
        with suppress(YAMLError):
            return yaml_load(value)
    return value


def _checked_counts(value: Any) -> Any:
    """Check aether_slice_instances. A form, or -e NAME=VALUE, gives a dictionary as a string."""
    if isinstance(value, str) and ":" in value:
        with suppress(YAMLError):
            value = yaml_load(value)
    return value if read_rule(value) else None


def _checked_command(command: str) -> str:
    """Raises ValueError for an open quote, or a path that a keeper cannot see."""
    if re.match(r"~|/(home|root|tmp|var/tmp)(/|$)", command):
        raise ValueError("A keeper cannot see home folders, /tmp and /var/tmp. Use another place")
    words = shlex.split(command)
    return command if words else ""


def _checked_networks(entries: list[str]) -> list[str]:
    """Write addresses and networks in one form. A host name could stand for others tomorrow."""
    networks = []
    for entry in map(str, entries):
        try:
            interface = ip_interface(entry.strip())
            if "%" in entry:  # nftables knows no zones
                raise ValueError(entry)
        except ValueError:
            raise ValueError(
                f"Use addresses such as 192.0.2.7, or networks such as 192.0.2.0/24: '{entry}' is"
                " neither"
            ) from None
        network = interface.network
        if interface.ip != network.network_address:
            raise ValueError(
                f"Use {interface.ip} for one host, or {network} for its network: '{entry}' has bits"
                " of a host behind its prefix"
            )
        networks.append(str(network.network_address if network.num_addresses == 1 else network))
    return networks


def _checked_keeper_dir(folder: str) -> str:
    """Keep the user's spelling, which the files of running keepers have."""
    checked_folder(folder)
    return folder


TYPES = {
    "bool": "true or false",
    "dict": "a dictionary",
    "float": "a number",
    "int": "a whole number",
    "list": "a list",
    "raw": "a number, a text or a dictionary",
    "str": "a text",
}
EMPTY = (None, "")


# Variable, what its values must look like, and the same in words.
PATTERNS = (
    ("aether_(config|data|install|keeper)_dir|aether_java|aether_user(_group)?", PLAIN, PLAIN_FORM),
    ("aether_(keeper_python|lock_path|monitoring_(config_dir|dir|python|user))", PLAIN, PLAIN_FORM),
    (
        "aether_(keeper_|monitoring_)?service_name",
        re.compile("[A-Za-z0-9_][A-Za-z0-9_.:@-]*"),
        "Use letters, digits and the characters _ . : @ - only",
    ),
    ("aether_heap", re.compile("[1-9][0-9]*[mgMG]"), "Write it like 512m or 4g"),
    (
        "aether_(app_http|cluster|management)_port",
        re.compile("[1-9][0-9]{0,4}"),
        "It must be a port from 1 to 65535",
    ),
)
# The product takes several spellings of some, which the plan compares.
FORMS: dict[str, Callable[[Any], Any]] = {
    **dict.fromkeys(OUTPUTS, checked_output),
    "aether_check_headers": strings,
    "aether_extra_env": strings,
    "aether_environment": lambda name: name.replace("k8s", "kubernetes"),
    "aether_gc": str.lower,
    "aether_heap": str.lower,
    "aether_jar_sha256": checksum,
    "aether_keeper_dir": _checked_keeper_dir,
    "aether_management_from": _checked_networks,
    "aether_pause": checked_pause,
    "aether_slice_instances": _checked_counts,
    "aether_state_copy": _checked_command,
    "aether_window": checked_window,
}


class BadInventory(AnsibleError):  # type: ignore[misc,unused-ignore]
    """A variable of the user has a value that cannot be used."""


def refusing(function: Callable[..., Any]) -> Callable[..., Any]:
    """The function, with ValueError turned into an error of Ansible."""

    @wraps(function)
    def call(*given: Any, **named: Any) -> Any:
        try:
            return function(*given, **named)
        except ValueError as error:
            text = "Refused, nothing was written: %s" % error
            raise AnsibleFilterError(with_code(text, "bad_config")) from None

    return call


class HostVariables(UserDict[str, Any]):
    """The variables that the running task has, or would have, on one host, each in its type.

    Reading one that cannot be used raises AnsibleError. ``lacks_facts``: whether one that was read
    needs facts of the host that were not gathered. Without ``facts``, none were.
    ``of_instance``: those that are not set, and follow from aether_instance.
    """

    lacks_facts = False

    def __init__(
        self, hostvars: Any, host: str, template: Callable[[Any], Any] = plain, facts: bool = True
    ):
        self.host, self._template = host, template
        self._typed: Data = {}
        if is_from_ansible(hostvars):
            visible = visible_on(hostvars, host)
            if not facts:
                known = visible.get("ansible_facts") or {}
                for name in ("ansible_facts", *("ansible_" + fact for fact in known)):
                    visible.pop(name, None)
            self.data = set_by_user(visible)
            self._template = Templar(loader=loader_of(hostvars), variables=visible).template
        else:
            self.data = hostvars.get(host) or {}
        self.of_instance: Data = {}
        if "aether_instance" in self.data and not self.wrong("aether_instance"):
            self.of_instance = instance_settings(self["aether_instance"], self.data)
            self.data = {**self.data, **self.of_instance}

    def __getitem__(self, name: str) -> Any:
        wrong = self.wrong(name)
        if wrong:
            text = "%s of %s %s." % (name, self.host, wrong)
            raise BadInventory(with_code(text, "bad_inventory"))
        return self._typed[name]

    def wrong(self, name: str) -> str | None:
        """Why the value cannot be used. None if it can, or if there is none."""
        if name not in self.data or name in self._typed:
            return None
        value = self.data[name]
        try:
            value = self.rendered(name)
            self._typed[name] = typed(name, value)
        except ValueError as error:
            shown = "not usable" if is_secret(name) else repr(plain(value))
            return "is %s. %s" % (shown, str(error).rstrip("."))
        except AnsibleError:
            why = self._unreadable(name) if self._is_used(name) else None
            self.lacks_facts = self.lacks_facts or why == NOT_GATHERED
            if why and not (why == NOT_GATHERED and self._leaves()):
                return why
            self._typed[name] = None
        return None

    @cached_property
    def has_secret(self) -> bool:
        """Whether aether_cluster_secret is set, also to a value that cannot be read here."""
        name = "aether_cluster_secret"
        if name not in self.data:
            return False
        try:
            return without_additions(name, plain(self.rendered(name))) not in EMPTY
        except AnsibleError:
            return True

    def _is_used(self, name: str) -> bool:
        if name == "aether_cluster_secret" and self.data.get("aether_ca_path"):
            return False  # those who only watch a cluster verify it with that file
        switches = (switch for switch, names in SWITCHES.items() if names.fullmatch(name))
        return all(value_of(switch, self) for switch in switches)

    def rendered(self, name: str) -> Any:
        """Return the value as a template gets it. Ansible allows ``omit`` only in a container."""
        value = self.data[name]
        if name not in options() and isinstance(value, dict) and "timedout" in value:
            value = {**value, "timedout": True}  # Ansible warns when this part of a result is read
        return self._template({name: value}).get(name)

    def additions(self, names: Iterable[str]) -> Data:
        """Those variables whose templates give more than their values, with these values.

        One that gives nothing, or ``omit``, gets its default.
        """
        found = {}
        for name in names:
            is_template = isinstance(self.data.get(name), str) and "{{" in self.data[name]
            if not is_template or is_secret(name):
                continue
            if self[name] is None and "default" in options()[name]:
                with suppress(AnsibleError):  # nothing uses it, see SWITCHES
                    default = _understood(name, "" if self.rendered(name) == "" else None)
                    if default != self.rendered(name):
                        found[name] = default
            elif self[name] is not None and has_additions(name, self.rendered(name)):
                found[name] = self[name]
        return found

    def _leaves(self) -> bool:
        """A dead member has no facts any more, and needs no values of its own to leave.

        With aether_replace, its id may be that of the new host, which needs them.
        """
        leaving = as_list(self.data.get("aether_remove") or [])
        return not {self.host, str(self.data.get("aether_node_id"))}.isdisjoint(leaving)

    def _unreadable(self, name: str) -> str:
        """What may be secret is not shown: a password with braces looks like a template."""
        text = where = why = ""
        for path, part in values({name: self.data[name]}):
            try:
                text = str(plain(part))
                self._template(part)
            except AnsibleError as error:
                where, why = " in %s" % path.partition(".")[2] if "." in path else "", str(error)
                break
        if FACTS.search(text):
            return NOT_GATHERED
        if re.search("decrypt|vault secret", why, re.I):
            return f"is encrypted{where}. Give the right password with --ask-vault-pass"
        where += " (%s)" % text if text and not is_secret(name) else ""
        return f"has a template{where} that Ansible cannot read. {BROKEN_TEMPLATE}"


def wrong_variables(hosts: Iterable[HostVariables], names: Iterable[str]) -> list[str]:
    """A sentence for each value that cannot be used, with its hosts."""
    found: dict[tuple[str, str], list[str]] = {}
    for variables, name in product(hosts, names):
        wrong = variables.wrong(name)
        if wrong:
            found.setdefault((name, wrong), []).append(variables.host)
    return ["%s of %s %s" % (name, ", ".join(on), text) for (name, text), on in found.items()]
