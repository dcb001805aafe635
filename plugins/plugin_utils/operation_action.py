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
import traceback
from collections.abc import Iterable, Mapping
from contextlib import closing
from functools import partial
from typing import Any

from ansible import constants as C
from ansible.errors import AnsibleActionFail, AnsibleConnectionFailure, AnsibleError
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ..module_utils.api.client import missing_httpx
from ..module_utils.api.connection import CONNECTION_SPEC, environment_names
from ..module_utils.api.redaction import HIDDEN, replaced
from ..module_utils.api.routing import OUT_OF_REACH, taking
from ..module_utils.basics.errors import AetherError, Data, with_code
from ..module_utils.run_operation import failure, needs_cluster, run_operation
from .ansible_compat.connections import environment_of, runs_on_host, variables_to_connect
from .ansible_compat.remote_host import RemoteHost, other_host
from .ansible_compat.results import secrets_in
from .ansible_compat.support import lacking
from .core_version import too_old
from .hosts.disks import HostDisks, disks_behind, fetch_file
from .hosts.facts import HOSTS_FOR, options_for
from .hosts.jar_transfer import CarriedJars
from .hosts.state_copies import from_hosts, kept_for_later
from .inventory.cluster import SERVICE_OPTIONS, Inventory, members_of
from .inventory.jobs import job_of
from .inventory.variables import as_list
from .legacy.names import tolerated, with_present_options
from .plain import plain
from .report.failure_reasons import reason
from .report.option_names import for_reader
from .report.task_results import module_of
from .report.terminal import fitted
from .run.lifetime import part_of_run
from .tunnel.relay_hosts import are_of_members, way_of
from .tunnel.via import can_only_ask_there, has_notes_there, lacks_files, via_of

SHORTEST_SECRET = 6  # as the value of a header


class OperationAction(ActionBase):
    _supports_async = True

    @part_of_run()
    def run(self, tmp: Any = None, task_vars: Any = None) -> Data:
        result: Data = super().run(tmp, task_vars)
        unsupported = too_old() or lacking(self, (task_vars or {}).get("hostvars"))
        if unsupported:
            raise AnsibleActionFail(unsupported)
        module, task_vars = module_of(self._task), task_vars or {}
        name = module.partition("_")[2]
        operation = getattr(importlib.import_module("..modules." + module, __package__), name)
        inventory = Inventory(task_vars, self._templar.template)
        arguments, notes = with_present_options(module, plain(self._task.args))
        if notes:
            result["warnings"] = notes
        arguments = self._complete(name, arguments, operation, inventory)
        via = via_of(inventory) if needs_cluster(operation) else ""
        is_sent = self._task.async_val or runs_on_host(self)
        state = arguments.get("state", "restored") if name == "state" and not is_sent else ""
        if state == "restored":
            arguments["path"] = self._state_here(arguments.get("path"))
        here = partial(self._run_on_way, via, operation, arguments, inventory, task_vars)
        there = partial(self._run_via, via, name, arguments, inventory)
        is_member = self._task.delegate_to in inventory.hosts  # it has the files of the task
        if is_sent and (is_member or not via):
            outcome = self._run_on_host(RemoteHost(self, task_vars), name, arguments)
        elif via and (is_sent or self._belongs_there(via, name, arguments, inventory)):
            outcome = there()
        elif via and lacks_files(name, arguments, self._is_here):
            outcome = there()
            if str(outcome.get("msg")).endswith("[no_httpx]"):  # so the file was meant to be here
                outcome = here()
        else:
            outcome = here()
            if via and kind_of_failure(outcome) == "no_cli":  # nothing has happened yet
                outcome = there()
        if state == "saved":
            outcome = kept_for_later(job_of(inventory.here), self._disks, outcome)
        result.update(outcome)
        if notes and outcome.get("warnings"):
            result["warnings"] = [*notes, *outcome["warnings"]]
        if result.get("not_on_disks"):
            result["warnings"] = [*result.get("warnings", ()), result["not_on_disks"]]
        if tolerated(module, self._task.args, result.get("failure") or {}):
            del result["failed"], result["failure"]
        spec = {**CONNECTION_SPEC, **operation.ARGUMENT_SPEC}
        handed = inventory.variable("aether__options") or ()
        place = task_vars.get("role_path") or task_vars.get("playbook_dir") or ""
        return for_reader(result, module, spec, str(place), handed)

    def _complete(self, name: str, given: Data, operation: Any, inventory: Inventory) -> Data:
        """The arguments with connection options from the environment, else from the inventory.

        A task that gives ``endpoints`` gets no members from the inventory.
        """
        spec = {**CONNECTION_SPEC, **operation.ARGUMENT_SPEC}
        names = {alias: name for name in spec for alias in spec[name].get("aliases", ())}
        environment = {**os.environ, **environment_of(self)}
        found: Data = {
            option: environment[variable]
            for option in CONNECTION_SPEC
            for variable in reversed(environment_names(option))
            if environment.get(variable)
        }
        for former, value in {**inventory.named_options(spec), **given}.items():
            option = names.get(former, former)
            is_text = spec.get(option, {}).get("type", "str") in ("str", "path", "raw")
            if value is not None and (value != "" or is_text):  # else a variable that is not set
                found[option] = value
        is_known = "endpoints" in found or not needs_cluster(operation)
        self._has_endpoints = "endpoints" in found
        # A plan has the hosts of the inventory, also with the endpoints of a former TLS setting.
        has_hosts = name == "plan_info" and "hosts" not in found and bool(inventory.hosts)
        self._disks = HostDisks(self, inventory) if has_hosts or not is_known else None
        keeps_notes = name == "drain" and not self._task.check_mode
        if "endpoints" in found and (keeps_notes or moves_jars(name, found)):
            self._disks = disks_behind(self, inventory, as_list(found["endpoints"]))
        known = {} if is_known else self._members(inventory, found.get("members"))
        known.update(inventory.access())
        if not is_known or name in HOSTS_FOR:
            known["retired"] = inventory.retired()
        if "command" in spec:
            known["command"] = inventory.command()
        return {**plain(known), **options_for(name, inventory, found)}

    def _members(self, inventory: Inventory, wanted: Any) -> Data:
        """``members`` and ``endpoints``. ``wanted``: ids of the members to use, from the task."""
        hosts = inventory.play_hosts() if self._task.run_once else []
        clusters = sorted({inventory.cluster_of(host) for host in hosts} - {""})
        if len(clusters) > 1:
            text = "This play covers %d clusters (%s). Choose one with -e aether_group=GROUP."
            text %= len(clusters), ", ".join(clusters)
            raise AnsibleActionFail(with_code(text, "two_clusters"))
        found = members_of(inventory.nodes)
        ids = [member["id"] for member in found]
        asked = ids if wanted is None else as_list(wanted)
        endpoints = [member["endpoint"] for member in found if member["id"] in asked]
        return {"endpoints": endpoints, "members": ids}

    def _run_on_host(self, host: RemoteHost, name: str, arguments: Data) -> Data:
        """Run the module there. The JARs that it names get to the disks of all hosts."""
        run = partial(host.run_task, self, "pragmatica.aether.aether_" + name, arguments)
        if self._disks is None or not moves_jars(name, arguments):
            return run()
        jars = CarriedJars(self._disks, host, self._task.check_mode)
        try:
            if name == "state" and arguments.get("state", "restored") == "restored":
                jars.of_state(str(arguments.get("path")))
            outcome = run()
            if name == "artifact" and outcome.get("artifact") and not outcome.get("failed"):
                about, overwrite = outcome["artifact"], boolean(arguments.get("overwrite", False))
                if jars.of_file(about["artifact"], arguments["src"], about["sha1"], overwrite):
                    outcome["not_on_disks"] = ""
        except AetherError as error:
            outcome = {**failure(error), "failed": True}
        return {**outcome, "changed": True} if jars.changed else outcome

    def _run_here(
        self, operation: Any, arguments: Data, inventory: Inventory, task_vars: Any
    ) -> Data:
        if needs_cluster(operation) and missing_httpx():
            raise AnsibleActionFail(with_code(missing_httpx(), "no_httpx"))
        spec = {**CONNECTION_SPEC, **operation.ARGUMENT_SPEC}
        checked = ArgumentSpecValidator(spec).validate(arguments)
        options = checked.validated_parameters
        # The value of a header is often an ordinary word or number, which names have, too.
        headers = map(str, (options.get("check_headers") or {}).values())
        words = {value for value in headers if len(value) < SHORTEST_SECRET}
        secrets = secrets_in(checked) - words
        if checked.error_messages:
            text = scrubbed("; ".join(checked.error_messages), secrets)
            raise AnsibleActionFail(with_code(text, "bad_input"))
        for option in getattr(operation, "FILE_OPTIONS", ()):  # it may be relative to the play
            if options.get(option) and not os.path.exists(options[option]):
                options[option] = self._find_needle("files", options[option])

        def on_host(module: str, given: Mapping[str, Any]) -> Data:
            """Run a module on the task's host."""
            if "." not in module:
                module = "pragmatica.aether." + module
                given = {**inventory.options_of(SERVICE_OPTIONS), **given}
            try:
                done = self._execute_module(module, given, task_vars=task_vars)
                return {**done, "msg": " ".join(reason(done))} if done.get("failed") else done
            except AnsibleConnectionFailure as error:
                text = "the host is unreachable (%s). Fix the host and run the play again."
                return {"unreachable": True, "msg": text % str(error).strip()}

        try:
            outcome = run_operation(
                operation,
                options,
                check_mode=self._task.check_mode,
                progress=self._progress,
                on_host=on_host,
                from_host=partial(fetch_file, RemoteHost(self, task_vars)),
                folder=C.DEFAULT_LOCAL_TMP,
                disks=self._disks,
            )
        except Exception as error:  # a bug: its text may have secrets, so Ansible does not get it
            text = "%s: unexpected %s: %s" % (self._task.action, type(error).__name__, error)
            outcome = {"failed": True, "msg": with_code(text, "unexpected")}
            outcome["exception"] = traceback.format_exc()
        return dict(scrubbed(outcome, secrets))

    def _progress(self, line: str) -> None:
        """Print one line on stderr, because some callbacks print JSON on stdout."""
        Display().display(fitted("    %s" % line), stderr=True)

    def _run_on_way(
        self, via: str, operation: Any, arguments: Data, inventory: Inventory, task_vars: Any
    ) -> Data:
        """Run it here, with connections that go through hosts where they have to."""
        endpoints = as_list(arguments["endpoints"]) if self._has_endpoints and not via else None
        if endpoints is not None and not are_of_members(inventory, endpoints):
            return self._run_here(operation, arguments, inventory, task_vars)
        with closing(way_of(self, inventory, via, self._progress)) as way, taking(way):
            outcome = self._run_here(operation, arguments, inventory, task_vars)
        if via and kind_of_failure(outcome) == OUT_OF_REACH:  # as for any task on that host
            outcome["unreachable"] = outcome.pop("failed")
        return outcome

    def _belongs_there(self, via: str, name: str, arguments: Data, inventory: Inventory) -> bool:
        if can_only_ask_there(inventory, via, arguments):
            return True
        return name == "drain" and has_notes_there(self, inventory, via, arguments)

    def _run_via(self, via: str, name: str, arguments: Data, inventory: Inventory) -> Data:
        host = other_host(self, variables_to_connect(self, inventory, via), as_root=False)
        outcome = self._run_on_host(host, name, arguments)
        outcome.pop("ansible_facts", None)  # its Python is not that of the task's host
        return outcome

    def _state_here(self, path: Any) -> Any:
        """The path, or that of the copy that a job has left on the hosts under this name."""
        if not path or not self._disks or os.path.lexists(os.path.expanduser(path)):
            return path
        try:
            found = from_hosts(self._disks, path)
        except AetherError as error:
            raise AnsibleActionFail(with_code(error.message, error.kind)) from None
        if found:
            self._progress("%s is not here. The host of %s has a copy." % (path, found[1]))
        return found[0] if found else path

    def _is_here(self, path: str) -> bool:
        try:
            return os.path.exists(path) or bool(self._find_needle("files", path))
        except AnsibleError:
            return False


def kind_of_failure(outcome: Data) -> str:
    return str((outcome.get("failure") or {}).get("kind", ""))


def moves_jars(name: str, arguments: Data) -> bool:
    """Whether a task has to read or write JARs on the hosts' disks."""
    if name == "state":
        return arguments.get("state", "restored") in ("saved", "restored")
    return name in ("artifact", "deploy")


def scrubbed(value: Any, secrets: Iterable[Any]) -> Any:
    """The value with all secrets replaced, in texts and keys.

    Ansible's own function is deprecated since core 2.22. That release only masks the output, and
    registered results keep the secrets.
    """
    # The longest first, because one may contain another.
    known = sorted(filter(None, map(str, secrets)), key=len, reverse=True)

    def hide(found: Any) -> Any:
        if isinstance(found, str) or str(found) in known:
            for secret in known:
                found = str(found).replace(secret, HIDDEN)
        return found

    return replaced(value, hide)
