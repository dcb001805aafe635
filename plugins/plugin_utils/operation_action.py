# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs an operation of the collection on the controller, inside Ansible's own process.

It finds the cluster in the inventory. The host, the connection and ``become`` of the task do not
matter. That saves 0.3 to 0.5 s per task, and can show progress. If the controller does not reach
the members, its connections go through hosts (tunnel/routing.py). With ``delegate_to`` or
``async``, the module runs on a host.
"""

from __future__ import annotations

import importlib
import os
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, closing, nullcontext
from functools import partial
from pathlib import Path
from typing import Any

from ansible import constants as C
from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.api.client import missing_httpx
from ..module_utils.api.connection import CONNECTION_SPEC, environment_name
from ..module_utils.api.minting import for_a_host
from ..module_utils.api.redaction import scrubbed
from ..module_utils.api.request_log import VERBOSITY, showing_requests
from ..module_utils.api.routing import OUT_OF_REACH, taking
from ..module_utils.basics.errors import Data, with_code
from ..module_utils.operations.session import Session
from ..module_utils.run_operation import (
    READER_SPEC,
    bad_options,
    needs_cluster,
    option_rules,
    run_operation,
    secrets_to_hide,
    unexpected,
)
from .ansible_compat.connections import (
    environment_of,
    runs_on_host,
    use_pipelining,
    variables_to_connect,
)
from .ansible_compat.remote_host import RemoteHost, other_host
from .ansible_compat.results import secrets_in
from .ansible_compat.support import lacking
from .hosts.disks import HostDisks, disks_behind, fetch_file
from .hosts.former_ports import former_ports, plain_members
from .hosts.member_hosts import host_of_member
from .inventory.cluster import SERVICE_OPTIONS, Inventory, members_of
from .inventory.delegation import inventory_of
from .inventory.paths import is_in_own_tasks
from .inventory.variables import BadInventory, as_list, refusing
from .plain import plain
from .report.failure_reasons import reason
from .report.task_results import module_of
from .report.terminal import fitted
from .run.lifetime import part_of_run
from .run_state import HostResults
from .tunnel.relay_hosts import are_of_members, way_of
from .tunnel.routing import can_only_ask_there, files_in, via_of


class OperationAction(ActionBase):
    """The action of a module overrides the public methods for what only its operation needs."""

    _supports_async = True
    _stands_in = False
    needs_disks = False  # also with the option ``endpoints``
    disks: HostDisks | None = None

    def prepared(self, arguments: Data, inventory: Inventory) -> Data:
        """Add to the task's arguments what the operation needs besides the connection."""
        return arguments

    def disks_with_endpoints(self, arguments: Data, inventory: Inventory) -> HostDisks | None:
        """Return the hosts' disks if the operation needs them although it has ``endpoints``."""
        if not self.needs_disks:
            return None
        return disks_behind(self, inventory, as_list(arguments["endpoints"]))

    def files_to_read(self, arguments: Data) -> list[str]:
        """List the files that the operation reads where it runs."""
        return files_in(arguments)

    def run_on_host(self, host: RemoteHost, arguments: Data) -> Data:
        """Run the module on a host instead of the controller."""
        secret = arguments.get("cluster_secret")
        if secret:  # also for plain endpoints, whose ports may have turned
            arguments = {**arguments, "minted_certificates": for_a_host(str(secret))}
        return host.run_task(self, f"pragmatica.aether.{module_of(self._task)}", arguments)

    def around(self, inventory: Inventory, session: Session) -> AbstractContextManager[object]:
        """Return the context in which the operation runs on the controller."""
        return nullcontext()

    def finished(self, outcome: Data, arguments: Data, inventory: Inventory) -> Data:
        """Add to the operation's result what only the controller can do."""
        return outcome

    @property
    def is_sent(self) -> bool:
        """Whether the task itself asks to run on a host."""
        return bool(self._task.async_val or runs_on_host(self)) and not self._stands_in

    @part_of_run()
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        result: Data = super().run(tmp, task_vars)
        unsupported = lacking(self, (task_vars or {}).get("hostvars"))
        if unsupported:
            raise AnsibleActionFail(unsupported)
        module, task_vars = module_of(self._task), task_vars or {}
        name = module.partition("aether_")[2]
        operation = getattr(importlib.import_module("..modules." + module, __package__), name)
        inventory = inventory_of(self._task, self._templar, task_vars)
        self._stands_in = HostResults(task_vars).stands_in
        arguments = self._complete(plain(self._task.args), operation, inventory)
        place = Path(task_vars.get("role_path") or task_vars.get("playbook_dir") or "")
        arguments["names_variables"] = is_in_own_tasks(place.resolve())
        outcome = self._run_where_it_belongs(operation, arguments, inventory, task_vars)
        outcome = self.finished(outcome, arguments, inventory)
        result.update(outcome)
        return result

    def _run_where_it_belongs(
        self, operation: Any, arguments: Data, inventory: Inventory, task_vars: Any
    ) -> Data:
        via = via_of(inventory) if needs_cluster(operation) else ""
        is_member = self._task.delegate_to in inventory.hosts  # it has the files of the task
        if self.is_sent and (is_member or not via):
            return self.run_on_host(RemoteHost(self, task_vars), arguments)
        if via and (
            self.is_sent
            or can_only_ask_there(inventory, via, arguments)
            or not all(map(self._is_here, self.files_to_read(arguments)))
        ):
            host = other_host(self, variables_to_connect(self, inventory, via), as_root=False)
            return self.run_on_host(host, arguments)
        return self._run_on_way(via, operation, arguments, inventory, task_vars)

    def _complete(self, given: Data, operation: Any, inventory: Inventory) -> Data:
        """The arguments with connection options from the environment, else from the inventory.

        A task that gives ``endpoints`` gets no members from the inventory.
        """
        spec = {**CONNECTION_SPEC, **operation.ARGUMENT_SPEC}
        names = {alias: name for name in spec for alias in spec[name].get("aliases", ())}
        found = options_of_environment(self)
        for former, value in given.items():
            option = names.get(former, former)
            is_text = spec.get(option, {}).get("type", "str") in ("str", "path", "raw")
            if value is not None and (value != "" or is_text):  # else a variable that is not set
                found[option] = value
        self._has_endpoints = "endpoints" in found
        known = inventory.access()
        if self._has_endpoints:
            self.disks = self.disks_with_endpoints(found, inventory)
        elif needs_cluster(operation):
            self.disks = HostDisks(self, inventory)
            members = self._members(inventory, found.get("members"))
            known = {**members, **known}
        if "command" in spec:
            known["command"] = inventory.command()
        return {**plain(known), **refusing(self.prepared)(found, inventory)}

    def _members(self, inventory: Inventory, wanted: Any) -> Data:
        """``members`` and ``endpoints``. ``wanted``: ids of the members to use, from the task."""
        hosts = inventory.variable("ansible_play_batch") if self._task.run_once else None
        clusters = sorted({inventory.cluster_of(host) for host in hosts or ()} - {""})
        if len(clusters) > 1:
            text = "This play covers %d clusters (%s). Choose one with -e aether_group=GROUP."
            text %= len(clusters), ", ".join(clusters)
            raise AnsibleActionFail(with_code(text, "two_clusters"))
        found = members_of(inventory.nodes)
        ids = [member["id"] for member in found]
        asked = ids if wanted is None else as_list(wanted)
        endpoints = [member["endpoint"] for member in found if member["id"] in asked]
        return {"endpoints": endpoints, "members": ids}

    def _run_here(
        self, operation: Any, arguments: Data, inventory: Inventory, task_vars: Any
    ) -> Data:
        if needs_cluster(operation) and missing_httpx():
            raise AnsibleActionFail(with_code(missing_httpx(), "no_httpx"))
        spec = {**CONNECTION_SPEC, **READER_SPEC, **operation.ARGUMENT_SPEC}
        checked = ArgumentSpecValidator(spec, **option_rules(operation)).validate(arguments)
        options = checked.validated_parameters
        secrets = secrets_to_hide(secrets_in(checked), options)
        if checked.error_messages:
            return dict(
                scrubbed(bad_options(operation, arguments, checked.error_messages), secrets)
            )
        for option in getattr(operation, "FILE_OPTIONS", ()):  # it may be relative to the play
            if options.get(option) and not os.path.exists(options[option]):
                options[option] = self._find_needle("files", options[option])
        if needs_cluster(operation):
            options["former_ports"] = former_ports(inventory, inventory.hosts)
            options["plain_members"] = plain_members(inventory, inventory.hosts)

        def on_host(module: str, given: Mapping[str, Any]) -> Data:
            """Run a module on the task's host."""
            if "." not in module:
                module = "pragmatica.aether." + module
                given = {**inventory.options_of(SERVICE_OPTIONS), **given}
            use_pipelining(self)
            try:
                done = self._execute_module(module, given, task_vars=task_vars)
                return {**done, "msg": " ".join(reason(done))} if done.get("failed") else done
            except AnsibleConnectionFailure as error:
                text = "the host is unreachable (%s). Fix the host and run the playbook again."
                return {"unreachable": True, "msg": text % str(error).strip()}

        try:
            with showing_requests(self._request_printer(secrets)):
                outcome = run_operation(
                    operation,
                    options,
                    check_mode=self._task.check_mode,
                    progress=self._progress,
                    around=partial(self.around, inventory),
                    on_host=on_host,
                    from_host=partial(fetch_file, RemoteHost(self, task_vars)),
                    folder=C.DEFAULT_LOCAL_TMP,
                    disks=self.disks,
                    host_of_member=partial(host_of_member, self, inventory),
                )
        except BadInventory as error:  # an operation reads some variables only on a host's visit
            outcome = {"failed": True, "msg": str(error), "failure": {"kind": "bad_inventory"}}
        except Exception as error:
            outcome = unexpected(self._task.action, error)
        return dict(scrubbed(outcome, secrets))

    def _request_printer(self, secrets: set[str]) -> Callable[[str], None] | None:
        """Return what prints a line of the request log, if the user has asked for one."""
        if Display().verbosity < VERBOSITY or self._task.no_log:
            return None
        return lambda line: Display().vvv(scrubbed(line, secrets))

    def _progress(self, line: str) -> None:
        """Print one line on stderr, because some callbacks print JSON on stdout."""
        Display().display(fitted(f"    {line}"), stderr=True)

    def _run_on_way(
        self, via: str, operation: Any, arguments: Data, inventory: Inventory, task_vars: Any
    ) -> Data:
        """Run it here, with connections that go through hosts where they have to."""
        endpoints = as_list(arguments["endpoints"]) if self._has_endpoints and not via else None
        if endpoints is not None and not are_of_members(inventory, endpoints):
            return self._run_here(operation, arguments, inventory, task_vars)
        with closing(way_of(self, inventory, via, self._progress)) as way, taking(way):
            outcome = self._run_here(operation, arguments, inventory, task_vars)
        kind = (outcome.get("failure") or {}).get("kind")
        if via and kind == OUT_OF_REACH:  # as for any task on that host
            outcome["unreachable"] = outcome.pop("failed")
        return outcome

    def _is_here(self, path: str) -> bool:
        try:
            return os.path.exists(path) or bool(self._find_needle("files", path))
        except AnsibleError:
            return False


def options_of_environment(action: ActionBase) -> Data:
    """Read the connection options from the task's environment, else from the controller's."""
    environment = {**os.environ, **environment_of(action)}
    values = {option: environment.get(environment_name(option)) for option in CONNECTION_SPEC}
    return {option: value for option, value in values.items() if value}
