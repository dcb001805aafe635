# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects ansible-playbook with local_hosts.py: its modules, its waits and its results."""

from __future__ import annotations

import gc
import importlib
import sys
import time
from pathlib import Path

from ansible.plugins.action import ActionBase
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import filter_loader, lookup_loader, test_loader
from ansible_collections.pragmatica.aether.plugins.module_utils.basics import waiting
from ansible_collections.pragmatica.aether.plugins.plugin_utils.plain import plain
from host_folder import ask_test, run_module

PLUGINS = "ansible_collections.pragmatica.aether.plugins"
MODULES = f"{PLUGINS}.modules"
# These wait for the cluster. Others, such as the heartbeat, wait for processes of this machine.
IN_CLUSTER_TIME = tuple(
    f"{PLUGINS}.module_utils.{name}"
    for name in ("basics.waiting", "host.installed", "host.system.machine", "operations")
)
WATCHER = f"{PLUGINS}.module_utils.operations.ending"  # it waits for the end of the run
SHORTEST_POLL = 2.0  # seconds; each poll costs processor time
real_monotonic = time.monotonic
real_sleep = time.sleep
execute_elsewhere = ActionBase._execute_module


def execute_module(action, module_name=None, module_args=None, *more, **named):
    """Skip Ansible's packing of the module, and the start of a Python."""
    if action._connection.transport != "host_folder":
        return execute_elsewhere(action, module_name, module_args, *more, **named)
    name = (module_name or action._task.action).rpartition(".")[2]
    package = MODULES if "aether_" in name else "ansible.modules"
    arguments = {
        **plain(action._task.args if module_args is None else module_args),
        "_ansible_check_mode": bool(action._task.check_mode),
        "_ansible_diff": bool(action._task.diff),
        "_ansible_ignore_unknown_opts": named.get("ignore_unknown_opts", False),
    }
    return run_module(action._connection.reached_host(), f"{package}.{name}", arguments)


def load_once():
    """Load what the process of each task would otherwise load again."""
    for path in Path(waiting.__file__).parents[2].glob("modules/*aether_*.py"):
        importlib.import_module(f"{MODULES}.{path.stem}")
    filter_loader.get("ansible.builtin.bool")
    filter_loader.get("pragmatica.aether.members")
    test_loader.get("ansible.builtin.truthy")
    lookup_loader.get("pragmatica.aether._variable", class_only=True)
    gc.freeze()


class Clock:
    """A sleep of the collection takes no real time, and lets the cluster's time pass instead."""

    skipped = 0.0

    def monotonic(self):
        return real_monotonic() + self.skipped

    def sleep(self, seconds):
        caller = sys._getframe(1).f_globals["__name__"]
        if not caller.startswith(IN_CLUSTER_TIME) or caller == WATCHER:
            real_sleep(seconds)
        elif caller == waiting.__name__:
            self.skipped += ask_test("sleep", max(seconds, SHORTEST_POLL))
        else:
            self.skipped += ask_test("sleep", seconds)


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "local_hosts"

    def __init__(self):
        super().__init__()
        ActionBase._execute_module = execute_module
        clock = Clock()
        time.monotonic = clock.monotonic
        time.sleep = clock.sleep
        load_once()

    def v2_runner_on_start(self, host, task):
        ask_test("note_start", host.name, task.name)

    def v2_runner_on_ok(self, result):
        _report(result, "changed" if result.is_changed() else "ok")

    def v2_runner_on_failed(self, result, ignore_errors=False):
        _report(result, "ignored" if ignore_errors else "failed")

    def v2_runner_on_skipped(self, result):
        _report(result, "skipped")

    def v2_runner_on_unreachable(self, result):
        _report(result, "unreachable")


def _report(result, status):
    message = result._result.get("msg", "")
    lines = message if isinstance(message, list) else [message]
    text = "\n".join(map(str, lines))
    ask_test("note_result", result._host.name, result._task.name, status, text)
