# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Variables as Ansible has them, beyond what it gives to a plugin."""

from __future__ import annotations

from collections import UserDict
from copy import copy
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible.utils import vars as ansible_vars

from .running_task import running_task
from .support import lacking


class Rendered(UserDict[str, Any]):
    """The variables in ``data``, each rendered when it is read. ``omit`` gives None.

    Unlike in ``hostvars[host]``, templates can use ``hostvars``, as they can in a task.
    """

    def __init__(self, variables: dict[str, Any], loader: Any):
        self.data, self.loader = variables, loader
        self.templar = Templar(loader=loader, variables=variables)

    def __getitem__(self, name: str) -> Any:
        value = self.templar.template({name: self.data[name]}).get(name)
        return None if value == self.data.get("omit") else value  # a text before ansible-core 2.19


def is_from_ansible(hostvars: Any) -> bool:
    """A filter may also be given a plain dictionary."""
    return hasattr(hostvars, "raw_get")


def raw_variables(hostvars: Any, host: str) -> Any:
    """Those of a host with their templates. Rendering all is slow, and fails if one is broken."""
    if not is_from_ansible(hostvars):
        return hostvars[host]
    running = running_task()
    return running.of_host(host) if running else hostvars.raw_get(host)


def rendered_in_task(hostvars: Any, host: str, task: Any) -> Rendered:
    """Those that ``task`` would have on another host. ``hostvars`` lacks those of the play."""
    running = running_task()
    play = running.play if running else task.play
    other = hostvars._inventory.get_host(host)
    found = hostvars._variable_manager.get_vars(play=play, host=other, task=task)
    return Rendered(found, loader_of(hostvars))


def delegated_host(task_vars: Any) -> str:
    """Return the host that a task is delegated to. Empty if there is none.

    No template can do this: ansible-core 2.18 would render all variables of that host.
    """
    return str(next(iter(task_vars.get("ansible_delegated_vars") or ()), ""))


def variables_in_play(play: Any, **of: Any) -> Rendered:
    """A callback is given none. ``of``: host=HOST."""
    return Rendered(play.get_variable_manager().get_vars(play=play, **of), play.get_loader())


def extra_variables() -> dict[str, Any]:
    """Those of ``-e``, in the dictionary that Ansible itself uses."""
    if not hasattr(ansible_vars, "load_extra_vars"):  # needed before the first task
        raise AnsibleError(lacking())
    found: dict[str, Any] = ansible_vars.load_extra_vars(DataLoader())
    return found


def inventory_value(hostvars: Any, host: str, name: str) -> Any:
    """The variable that the inventory has for ``host``, also if ``-e`` sets another value."""
    manager = getattr(hostvars, "_variable_manager", None)
    if manager is None:
        return None
    own = copy(manager)
    own._loader = hostvars._loader  # ansible-core 2.18 leaves it out of the copy
    own._extra_vars = {n: value for n, value in manager._extra_vars.items() if n != name}
    return own.get_vars(host=hostvars._inventory.get_host(host), include_hostvars=False).get(name)


def loader_of(hostvars: Any) -> Any:
    """Templates need it for files and vaults, and a filter is given none."""
    return getattr(hostvars, "_loader", None)
