# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes variables of hosts as an inventory in YAML, with names in the place of secrets."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

import yaml

from ...module_utils.api.redaction import NAMED, credentials, is_secret_setting
from ...module_utils.basics.errors import Data
from ...module_utils.host.config.configuration import is_hidden
from ..inventory.variables import options
from ..plain import plain

OF_A_HOST = ("aether_node_id", "aether_address")
ALWAYS = re.compile(r"aether_(\w+_port|heap)")  # also with their defaults
TEMPLATE = re.compile(r"\{[{%#]")


class Reference(str):
    """A text with a template that names a secret."""

    __slots__ = ()


class Dumper(yaml.SafeDumper):
    def ignore_aliases(self, _data: Any) -> bool:
        return True


def _text(dumper: Dumper, text: str) -> yaml.Node:
    """Ansible would take braces in a value for a template."""
    if TEMPLATE.search(text):
        return dumper.represent_scalar("!unsafe", text)
    return dumper.represent_str(text)


Dumper.add_representer(str, _text)
Dumper.add_representer(Reference, lambda dumper, text: dumper.represent_str(str(text)))


class Secrets:
    """``names``: of the variables that stand for secrets, by (place, value)."""

    def __init__(self) -> None:
        self.names: dict[tuple[str, str], str] = {}

    def hidden(self, place: str, value: Any) -> Any:
        """``place``: the names that lead to the value, with dots between them."""
        if isinstance(value, Mapping):
            return {key: self.hidden("%s.%s" % (place, key), one) for key, one in value.items()}
        if place == "aether_api_keys":
            return [{**k, "key": self._named("api_key." + k["name"], k["key"])} for k in value]
        if place == "aether_java_options":
            return [self._option(option) for option in value]
        if isinstance(value, list):
            return [self.hidden(place, one) for one in value]
        place = re.sub(r"^aether_((host_)?config\.|extra_env\.)?", "", place)
        return self._named(place, value) if _is_secret(place, value) else value

    def _option(self, option: str) -> str:
        name, _equals, value = option.partition("=")
        if not _is_secret(name, value):
            return option
        return Reference("%s=%s" % (name, self._named(name.removeprefix("-D"), value)))

    def _named(self, place: str, value: Any) -> Reference:
        """Another value in the same place, on another host, gets a number."""
        name = "vault_" + re.sub(r"\W+", "_", place, flags=re.A).strip("_").lower()
        others = sum(known == name for known, _value in self.names)
        name = self.names.setdefault(
            (name, str(value)), name + ("_%d" % (others + 1)) * bool(others)
        )
        return Reference("{{ %s }}" % name)


def _is_secret(name: str, value: Any) -> bool:
    is_named = is_hidden(name) or bool(NAMED.search(name))
    is_named = is_named or is_secret_setting(name.removeprefix("-D"), str(value))
    return (
        not isinstance(value, bool) and value != "" and (is_named or bool(credentials(str(value))))
    )


def inventory_text(group: str, hosts: Mapping[str, Data], comments: Sequence[str]) -> str:
    """What all hosts have in common belongs to the group. Defaults are left out."""
    group, hosts = plain(group), plain(hosts)  # PyYAML cannot write Ansible's own types
    secrets = Secrets()
    shown = {host: {n: secrets.hidden(n, v) for n, v in own.items()} for host, own in hosts.items()}
    first = next(iter(shown.values()))
    shared = [n for n in first if all(own.get(n) == first[n] for own in shown.values())]
    shared = [name for name in shared if name not in OF_A_HOST]
    common = {name: first[name] for name in shared if not _is_default(name, first[name])}
    each = {h: {n: v for n, v in own.items() if n not in shared} for h, own in shown.items()}
    # A new host gets what the members have in common.
    for name in sorted({"aether_config", "aether_extra_env"}.difference(shared)):
        common[name] = _common([own[name] for own in shown.values()])
    for own in each.values():
        if "aether_config" in own:
            own["aether_host_config"] = _rest(own.pop("aether_config"), common["aether_config"])
    lines = list(comments)
    if secrets.names:
        lines.append("Put these secrets into a vault: %s." % ", ".join(secrets.names.values()))
    if first["aether_api_keys"] or "AETHER_API_KEYS" in first["aether_extra_env"]:
        lines.append("The playbooks need one of the keys in aether_api_key.")
    tree = {group: {"hosts": each, "vars": common}}
    text = yaml.dump(tree, Dumper=Dumper, sort_keys=False, allow_unicode=True, width=1000)
    return "".join("# %s\n" % line for line in lines) + text


def _is_default(name: str, value: Any) -> bool:
    return not ALWAYS.fullmatch(name) and value == options()[name].get("default")


def _common(trees: Sequence[Data]) -> Data:
    """The values that all have."""
    found = {}
    for key, value in trees[0].items():
        others = [tree.get(key) for tree in trees]
        if all(other == value for other in others):
            found[key] = value
        elif all(isinstance(other, dict) for other in others):
            found[key] = _common([tree[key] for tree in trees])
    return {key: value for key, value in found.items() if value != {}}


def _rest(tree: Data, common: Data) -> Data:
    return {
        key: _rest(value, common.get(key, {})) if isinstance(value, dict) else value
        for key, value in tree.items()
        if value != common.get(key)
    }
