# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the settings of a host come from: they are what Ansible would give this task there."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError

from ..ansible_compat.running_task import running_task
from ..ansible_compat.variables import Rendered, loader_of, raw_variables
from .own_facts import forget_in_users_task

# They say which machine a host is. A play that sets one for its own hosts, such as localhost, says
# nothing about the others.
IDENTITY = (
    "ansible_connection",
    "ansible_host",
    "ansible_port",
    "ansible_python_interpreter",
    "ansible_ssh_host",
    "ansible_ssh_port",
)


def visible_on(hostvars: Any, host: str) -> dict[str, Any]:
    """Return all variables that a template sees on the host, not rendered."""
    running = running_task()
    if running:
        forget_in_users_task(running)
    own = raw_variables(hostvars, host)
    if running is None or host not in hostvars:
        return dict(own, hostvars=hostvars)
    variables = {**running.on_host(host), **running.loop_variables}
    is_stranger = _is_outside_of_cluster(variables, own, loader_of(hostvars))
    for name in (*IDENTITY, "aether_group") if is_stranger else IDENTITY:
        if name in own:
            variables[name] = own[name]
        else:
            variables.pop(name, None)
    return variables


def _is_outside_of_cluster(variables: dict[str, Any], own: Mapping[str, Any], loader: Any) -> bool:
    """Tell whether the play chooses a cluster that the host is not in. Then it keeps its own."""
    if variables.get("aether_group") is own.get("aether_group"):
        return False
    try:
        return Rendered(variables, loader).get("aether_group") not in own["group_names"]
    except AnsibleError:  # only the hosts of the play have what it names
        return True


def set_by_user(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Leave out our roles' defaults, which would hide those that follow from other settings."""
    running = running_task()
    return running.without_defaults(variables) if running else dict(variables)
