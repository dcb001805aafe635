# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The facts that give templates what plugins make of the variables.

They stand for another form of a value, and for what follows from aether_instance.
A fact outlasts its play, and would hide the variables of the next. So each check derives them anew.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from ...module_utils.basics.errors import Data, with_code
from ..ansible_compat.running_task import running_task
from ..ansible_compat.variables import raw_variables
from .cluster import Inventory, cluster_name
from .ignored_input import typing_errors
from .own_facts import Key, is_same, own_facts
from .variables import corrected, is_secret, options, value_of


class Translation:
    """``values``: the facts to set, by host and name. Generators yield refusals."""

    def __init__(self, inventory: Inventory, hosts: Sequence[str]):
        self._inventory = inventory
        self._change = inventory.variable("aether_change")
        self._earlier = self._forget_earlier_facts([*hosts, *inventory.hosts])
        self._hosts = list(dict.fromkeys([*hosts, *(host for host, _name in self._earlier)]))
        self.values: dict[Key, Any] = {}
        self.warnings: list[str] = []

    def _forget_earlier_facts(self, hosts: Sequence[str]) -> dict[Key, Any]:
        """Return their values."""
        running = running_task()
        if running is None:
            return {}
        notes = own_facts(running, [self._inventory.here.host, *hosts])
        earlier = {(host, name): running.facts_set_on(host)[name] for host, name in notes}
        for host, name in earlier:
            running.forget_fact(host, name)
            self._inventory.variables_of.cache_clear()
        return earlier

    def correct_forms(self) -> None:
        """Find other forms of values, and warn of typing errors in names."""
        names: set[str] = set()
        for host in self._hosts:
            self._other_forms(host)
            names.update(self._inventory.variables_of(host))
        for wrong, meant in typing_errors(names, options()):
            self.warnings.append(f"Unknown variable {wrong}. Did you mean {meant}?")

    def _other_forms(self, host: str) -> None:
        """What a play sets becomes a fact only where a template may need that."""
        given = self._inventory.variables_of(host).data
        own = raw_variables(self._inventory.hostvars, host)
        for name, value in corrected(given).items():
            is_of_host = name in own and own[name] == given[name]
            is_for_plugins = is_secret(name) or options()[name]["type"] == "list"
            if is_of_host or (name.startswith("aether_") and not is_for_plugins):
                self.values[host, name] = value

    def translate_values(self, host: str, names: Iterable[str]) -> None:
        """Clean the results of the templates of these variables, and of any that uses omit."""
        variables = self._inventory.variables_of(host)
        public = [
            name for name in options() if name.startswith("aether_") and name != "aether_group"
        ]
        omitting = (name for name in public if _uses_omit(variables.data.get(name)))
        chosen = {*names, *omitting}
        usable = (name for name in public if name in chosen and not variables.wrong(name))
        for name, value in variables.additions(usable).items():
            self.values[host, name] = value

    def translate_instance(self, host: str) -> None:
        for name, value in self._inventory.variables_of(host).of_instance.items():
            self.values[host, name] = value

    def replace_earlier_facts(self) -> Iterator[str]:
        """Give those that are not needed any more the value that they hide. None can be unset."""
        for host, name in self._earlier:
            variables = self._inventory.variables_of(host)
            if (host, name) in self.values or variables.wrong(name):
                continue
            if is_secret(name) and variables.get(name):  # the play would show it
                yield with_code(
                    f"No changes were made. An earlier play has set {name} of {host}, which hides"
                    " the value for this one. Run the two in separate commands.",
                    "bad_inventory",
                )
            else:
                self.values[host, name] = value_of(name, variables)

    def facts(self) -> list[Data]:
        """List them for the play, which reads API keys itself."""
        return [
            {**self._fact(host, name, value), "is_derived": self._is_derived(host, name)}
            for (host, name), value in self.values.items()
        ]

    def _is_derived(self, host: str, name: str) -> bool:
        """Tell whether a plugin gets the same value without the fact."""
        running = running_task()
        return running is None or name not in running.facts_set_on(host)

    def new_facts(self) -> list[Data]:
        """List those that the hosts do not have yet."""
        changed = (
            key for key in self.values if not is_same(self.values[key], self._earlier.get(key))
        )
        return [self._fact(*key, self.values[key]) for key in changed]

    def _fact(self, host: str, name: str, value: Any) -> Data:
        if name == "aether_api_keys" and value:
            return {"host": host, "name": name}
        variables = self._inventory.variables_of(host)
        if name == "aether_reboot" and self._change == "full_restart":  # there it has no default
            value = variables.get(name) or ""
        elif name == "aether_node_id":
            value = value or host
        elif name == "aether_cluster_name":
            value = value or cluster_name(variables)
        return {"host": host, "name": name, "value": value}


def _uses_omit(value: Any) -> bool:
    return isinstance(value, str) and "omit" in value
