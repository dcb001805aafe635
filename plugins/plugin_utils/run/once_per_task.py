# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps what a filter has found in ``hostvars`` until its task ends.

Ansible renders a variable anew wherever another one names it, and merges all variables of a host
for each look into ``hostvars``. A task would spend most of its time on that.
"""

from __future__ import annotations

import multiprocessing
from collections.abc import Callable
from functools import wraps
from typing import Any

from ..ansible_compat.running_task import running_task
from ..ansible_compat.variables import is_from_ansible
from ..plain import plain


def once_per_task(function: Callable[..., Any]) -> Callable[..., Any]:
    """For a function whose first argument is ``hostvars``.

    Each task has a process of its own, in which they do not change. In Ansible's main process they
    do, so nothing is kept there.
    """
    found: dict[str, Any] = {}

    @wraps(function)
    def call(hostvars: Any, *given: Any, **named: Any) -> Any:
        is_task = multiprocessing.parent_process() is not None
        if not (is_task and is_from_ansible(hostvars)):
            return function(hostvars, *given, **named)
        running = running_task()
        question = repr(plain([given, named, running and running.loop_variables]))
        if question not in found:
            found[question] = function(hostvars, *given, **named)
        return found[question]

    return call
