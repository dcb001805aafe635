# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses an ansible-core that is too old, or lacks the private parts that this folder uses.

Of an old one, Ansible itself only warns, and goes on.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable
from operator import attrgetter
from pkgutil import resolve_name
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.playbook.role import Role
from ansible.playbook.role_include import IncludeRole
from ansible.release import __version__

from ...module_utils.basics.errors import with_code
from ...module_utils.basics.names import version_of

OLDEST = (2, 18)  # requires_ansible in meta/runtime.yml
NEWEST_TESTED = "2.22"
TASK_CONTEXT = "ansible._internal._task:TaskContext"
IN_CLASSES = {
    "ansible.plugins.action:ActionBase": (
        "_compute_environment_string",
        "_configure_module",
        "_execute_module",
        "_low_level_execute_command",
        "_make_tmp_path",
        "_remove_tmp_path",
    ),
    "ansible.plugins.connection.ssh:Connection": (
        "_build_command",
        "exec_command",
        "set_become_plugin",
    ),
    "ansible.executor.process.worker": ("current_worker",),
    "ansible.playbook.task:Task": (
        "dump_attrs",
        "get_dep_chain",
        "get_first_parent_include",
        "get_include_params",
        "get_search_path",
        "play",
    ),
    "ansible.playbook.play:Play": ("compile", "get_loader", "get_variable_manager"),
    "ansible.vars.manager:VariableManager": ("get_vars",),
    "ansible.vars.hostvars:HostVars": ("raw_get",),
    "ansible.utils.vars": ("load_extra_vars",),
    "ansible.constants": ("config.get_plugin_vars", "MAGIC_VARIABLE_MAPPING"),
}
IN_ACTION = (
    "_connection._load_name",
    "_connection._play_context",
    "_connection._shell.tmpdir",
    "_play_context.become_pass",
    "_play_context.password",
    "_play_context.timeout",
    "_task._parent",
    "_task._uuid",
)
IN_HOSTVARS = ("_inventory.get_host", "_loader", "_variable_manager")
IN_ROLE = ("_default_vars", "_role_collection", "from_include", "get_role_params")
IN_WORKER = (
    "_task._role",
    "_task.implicit",
    "_task_vars",
    "_variable_manager._extra_vars",
    "_variable_manager._inventory",
    "_variable_manager._nonpersistent_fact_cache",
    "_variable_manager._vars_cache",
)


def too_old(version: str = __version__) -> str:
    """The sentence for the user. Empty if the version is supported."""
    if tuple(int(part) for part in version.split(".")[:2]) >= OLDEST:
        return ""
    text = (
        "This is ansible-core %s, and the collection pragmatica.aether needs %d.%d or newer. No"
        " changes were made. Install it into a virtual environment: python3 -m venv ~/aether &&"
        " ~/aether/bin/pip install ansible-core"
    )
    if sys.version_info < (3, 11):
        text += ". It needs Python 3.11 or newer"
    return with_code(text % (version, *OLDEST), "old_ansible")


def lacking(action: Any = None, hostvars: Any = None) -> str:
    """The refusal for the user, or empty. ``action``, ``hostvars``: those of a running task."""
    if refusal := too_old():
        return refusal
    owners = [(_imported(path), names) for path, names in IN_CLASSES.items()]
    owners.append((ArgumentSpecValidator({}).validate({}), ("_no_log_values",)))
    owners += [(Role(), IN_ROLE), (IncludeRole(), ("_role_name",))]
    if hostvars is not None and not isinstance(hostvars, dict):
        owners += [(action, IN_ACTION), (hostvars, IN_HOSTVARS)]
    return _refusal(owners)


def lacking_in_worker(process: Any, iterator: Any) -> str:
    """As ``lacking``, for the process of a task and the iterator of its strategy."""
    owners = [(process, IN_WORKER), (iterator, ("_play._uuid",))]
    if version_of(__version__) >= version_of("2.22"):
        owners.append((_imported(TASK_CONTEXT), ("current", "task_vars")))
    return _refusal(owners)


def _refusal(owners: Iterable[tuple[Any, Iterable[str]]]) -> str:
    missing = [name for owner, names in owners for name in names if not _has(owner, name)]
    if not missing:
        return ""
    text = (
        "ansible-core %s lacks what the collection pragmatica.aether needs (%s). No changes were"
        " made. Update the collection, or use ansible-core %s."
    )
    return with_code(text % (__version__, ", ".join(missing), NEWEST_TESTED), "new_ansible")


def _imported(path: str) -> Any:
    try:
        return resolve_name(path)
    except (ImportError, AttributeError):
        return None


def _has(owner: Any, name: str) -> bool:
    try:
        attrgetter(name)(owner)
    except AttributeError:
        return False
    return True
