# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Returns the cluster's lock when ansible-playbook ends, however it ends.

At a good end a task has done so. After an unreachable host or Ctrl-C no task runs any more. Ansible
loads callbacks from this folder if the first playbook of the command is beside it, or imports one.
"""

from __future__ import annotations

import atexit
import os
import signal
import sys
import threading
import time
from contextlib import suppress
from functools import partial
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.threads import (
    ask_at_once,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.ending import (
    SIGNALS,
    end_with_parent,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.remote_host import (
    action_for,
    other_host,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.results import (
    parts_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.variables import (
    Rendered,
    rendered_in_task,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.ansible_compat.workers import (
    is_replacing_worker,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.task_results import (
    TaskResults,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.lifetime import (
    has_tasks,
    name_of,
    tasks_have_ended,
)

PATIENCE = 10.0  # seconds for all hosts together
LEFT = "%s cannot be reached. If the lock of this run is left there, it expires by itself."

WAITS = "The lock is released when the last task has ended. It may have to start a member again."
STAYS = "A task of this run is still at work. The lock stays, and expires by itself."


class CallbackModule(TaskResults):
    CALLBACK_NAME = "return_lock"
    _context: Any = None
    _task: Any = None  # the last one about the lock
    _previous: Any = None  # the one before it
    _ansibles_handler: Any = None  # of Ctrl-C
    _locked: tuple[str, ...] = ()  # hosts; a switchover locks two clusters
    _is_forking = False

    def __init__(self) -> None:
        super().__init__()
        self._process = os.getpid()
        atexit.register(self._return, pause=1.0)
        os.register_at_fork(after_in_child=self._watch_worker)

    def _catch_signals(self) -> None:
        """Only a run that has a lock to release, or the report of a plan to finish, needs that."""
        note = partial(setattr, self, "_is_forking")  # these hooks enclose the earlier ones
        os.register_at_fork(before=partial(note, True), after_in_parent=partial(note, False))
        self._ansibles_handler = signal.getsignal(signal.SIGINT)
        for number in SIGNALS:
            if signal.getsignal(number) != signal.SIG_IGN:  # as with nohup
                signal.signal(number, self._interrupt)
        sys.unraisablehook = self._dropped

    def _watch_worker(self) -> None:
        """After SIGKILL, the tasks of other collections would go on, too."""
        if os.getppid() == self._process:
            end_with_parent(self._process)

    def _interrupt(self, number: int, frame: Any) -> None:
        """Each signal ends the run as Ctrl-C does. By default, the process would end at once.

        Ansible stops its workers while it cleans up. Its own handler does so earlier, and a run
        whose interruption then has to wait fails over a dead worker.
        """
        if os.getpid() != self._process:  # a worker, which has inherited this
            os._exit(1)
        if not (self._is_forking or is_replacing_worker(self._ansibles_handler)):
            raise KeyboardInterrupt
        self._interrupt_later()

    def _dropped(self, error: Any) -> None:
        """Python drops an exception that is raised in a finalizer, and the run would go on."""
        if error.exc_type is KeyboardInterrupt:
            self._interrupt_later()
        else:
            sys.__unraisablehook__(error)

    def _interrupt_later(self) -> None:
        threading.Timer(0.1, os.kill, (self._process, signal.SIGTERM)).start()

    def set_play_context(self, play_context: Any) -> None:
        self._context = play_context

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:
        if task.action.endswith("_aether_lock"):
            self._previous, self._task = self._task, task
        is_catching = self._ansibles_handler is not None
        if not is_catching and task.action.endswith(("_aether_lock", "_aether_plan_info")):
            self._catch_signals()

    def v2_runner_on_start(self, host: Any, task: Any) -> None:
        if task.action.endswith("_aether_lock"):
            self._locked += (host.get_name(),)

    def v2_runner_on_skipped(self, result: Any) -> None:
        """Such a task does not count. Check mode and ``aether_lock: false`` skip all of them."""
        if parts_of(result)[0].action.endswith("_aether_lock"):
            self._task = self._previous

    def v2_playbook_on_stats(self, stats: Any) -> None:
        is_free = self._task is not None and self._task.args.get("state") == "freed"
        if is_free and not stats.failures:  # a host that failed may have left the play before
            self._task = None  # the hosts need no second visit, least of all those that are down
        self._return()

    def _is_last(self) -> bool:
        """Wait until no task of this run is at work. False if one still is."""
        run = name_of(self._process)
        if has_tasks(run):
            self._warn(WAITS)
        if tasks_have_ended(run):
            return True
        self._warn(STAYS)
        return False

    def _warn(self, text: str) -> None:
        with suppress(OSError):  # the terminal may have gone
            self._display.warning(text)

    def _return(self, pause: float = 0.0) -> None:
        """Return the lock on all hosts of the cluster, also on those outside of the play.

        ``pause``: after Ctrl-C, a module that takes the lock may still run on a host.
        """
        if self._task is None or os.getpid() != self._process:
            return
        time.sleep(pause)
        if not self._is_last():
            return
        action = action_for(self._task, self._context)
        task, self._task = self._task, None
        known, template = self.variables()
        group = known["groups"].get(template(known.get("aether_group", "aether_nodes")), ())
        hosts = list(dict.fromkeys([*group, *self._locked]))
        self._locked = ()
        variables = {host: rendered_in_task(known["hostvars"], host, task) for host in hosts}
        deadline = time.monotonic() + PATIENCE

        def ask(host: str) -> bool:
            return has_returned(action, variables[host])

        try:  # a host that has died may hang for minutes
            returned = ask_at_once(ask, hosts, PATIENCE)
        except RuntimeError:  # Python 3.12 starts no thread while it ends
            returned = [time.monotonic() < deadline and ask(host) for host in hosts]
        left = [host for host, is_free in zip(hosts, returned) if not is_free]
        if left:
            self._warn(LEFT % ", ".join(left))


def has_returned(action: Any, variables: Rendered) -> bool:
    """Whether the host does not have the lock of this run any more."""
    try:
        path = str(variables.get("aether_lock_path", "/run/aether.lock"))
        options = {"state": "freed", "path": path, "run": name_of(os.getpid())}
        result = other_host(action, variables).run("pragmatica.aether._aether_lock", options)
        return not result.get("failed")
    except (AnsibleError, OSError):
        return False
