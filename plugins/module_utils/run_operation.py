# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs an operation (a module of operations/) and turns its outcome into a task's result.

The class ``OperationAction`` calls :func:`run_operation` on the controller. A module that is
shipped to a host holds its documentation and one call of :func:`run_module`.
"""

from __future__ import annotations

import traceback
from collections.abc import Iterable
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from typing import Any, Callable
from urllib.parse import urlsplit

from ansible.module_utils.basic import AnsibleModule, env_fallback

from .api.connection import CONNECTION_SPEC, environment_name
from .api.redaction import query_secrets, scrubbed, to_show, without_query
from .api.request_log import VERBOSITY, showing_requests
from .api.routing import current_way
from .api.untrusted import Cleaner
from .basics.brevity import BriefProgress, brief
from .basics.errors import AetherError, Data, Options, with_code
from .basics.names import LOOPBACK
from .basics.option_names import naming
from .operations.ending import end_with_reader
from .operations.session import Session

# Their messages have the code of each reason.
WITH_REASONS = ("bad_start", "capacity", "preflight", "quorum", "refused")
SHUT_OUT = (
    "No member accepts a connection from this machine, and no host can be asked by ssh. If the"
    " nodes run, add this machine's address to aether_management_from, and run site."
)
READER_SPEC = {"names_variables": {"type": "bool", "default": False}}
SHORTEST_SECRET = 6  # as the value of a header


def needs_cluster(operation: Any) -> bool:
    """Whether the operation asks members.

    Another one gets no session, but the class with which it may open one.
    """
    return bool(getattr(operation, "NEEDS_CLUSTER", True))


def option_rules(operation: Any) -> Data:
    """Return ``required_if`` and its relatives, as Ansible takes them beside the argument spec."""
    return dict(getattr(operation, "OPTION_RULES", {}))


def other_names(operation: Any, params: Options) -> dict[str, str]:
    """Map each option to its variable in a task of the collection, and else the other way.

    The operation's ``VARIABLES`` has those whose name is not that of the option.
    """
    usual = {option: f"aether_{option}" for option in (*CONNECTION_SPEC, *operation.ARGUMENT_SPEC)}
    variables = {**usual, **getattr(operation, "VARIABLES", {})}
    if params.get("names_variables"):
        return variables
    return {variable: option for option, variable in variables.items()}


def bad_options(operation: Any, params: Options, errors: list[str]) -> Data:
    """Make the result of a task whose options Ansible's validation has refused."""
    findings = [error.rstrip(".") + "." for error in errors]
    with naming(other_names(operation, params)):
        usage = [operation.usage()] if hasattr(operation, "usage") else []
    error = AetherError("bad_input", " ".join([*findings, *usage]), findings=findings)
    return {**failure(error), "failed": True}


def secrets_to_hide(no_log_values: Iterable[str], options: Options) -> set[str]:
    """List the secrets among a task's options.

    The value of a header is often an ordinary word or number, which names have, too.
    """
    headers = map(str, (options.get("check_headers") or {}).values())
    return set(no_log_values) - {value for value in headers if len(value) < SHORTEST_SECRET}


def unexpected(task: str, error: Exception) -> Data:
    """Make the result of a bug. Its text may have secrets, so Ansible does not get the error."""
    text = with_code(f"{task}: unexpected {type(error).__name__}: {error}", "unexpected")
    return dict(to_show({"failed": True, "msg": text, "exception": traceback.format_exc()}))


def run_operation(
    operation: Any,
    params: Options,
    check_mode: bool = False,
    progress: Callable[[str], None] | None = None,
    around: Callable[[Session], AbstractContextManager[object]] = nullcontext,
    **more: Any,
) -> Data:
    """The result of ``operation``; a failure has ``failed``, ``msg`` and ``failure``.

    ``around``: a context in which it runs. ``more``: for the session.
    """
    # Secrets go before a text is shortened, which could cut one in two.
    shown = partial(to_show, cleaner=Cleaner.of_connection(params))
    brief_progress = BriefProgress(progress) if progress else None
    show = (lambda line: brief_progress(shown(line))) if brief_progress else None
    session = None
    try:
        with naming(other_names(operation, params)):
            if not needs_cluster(operation):
                return dict(operation.run(params, Session))
            with Session(params, check_mode, show, **more) as session, around(session):
                result = brief(shown(operation.run(params, session)))
        return _with_hint({**result, "endpoints": list(map(str, session.endpoints))}, session)
    except AetherError as error:
        return _with_hint({**brief(shown(failure(error))), "failed": True}, session)


def _with_hint(result: Data, session: Session | None) -> Data:
    """Warn if all members refuse the connection: their packet filter looks just like that."""
    if session is None or not session.last.views:
        return result
    are_down = all(view.trouble and view.trouble.kind == "down" for view in session.last.views)
    are_here = all(LOOPBACK.fullmatch(urlsplit(e.url).hostname or "") for e in session.endpoints)
    way = current_way()
    if not are_down or are_here or (way and not way.lacks_hosts):
        return result
    return {**result, "warnings": [*result.get("warnings", ()), with_code(SHUT_OUT, "shut_out")]}


class Module(AnsibleModule):  # type: ignore[misc,unused-ignore]
    def __init__(self, operation: Any):
        spec = {**READER_SPEC, **operation.ARGUMENT_SPEC}
        for name, option in CONNECTION_SPEC.items():
            spec.setdefault(name, dict(option, fallback=(env_fallback, [environment_name(name)])))
        self._operation = operation
        self._is_validating = True
        super().__init__(argument_spec=spec, supports_check_mode=True, **option_rules(operation))
        self._is_validating = False

    def fail_json(self, msg: str, **result: Any) -> Any:
        """Give bad options the same code as on the controller."""
        refusal = bad_options(self._operation, self.params, [msg]) if self._is_validating else {}
        super().fail_json(**{"msg": msg, **result, **refusal})

    def log(self, msg: str, log_args: Data | None = None) -> None:
        """Write to the host's journal, as Ansible does with each task's options."""
        tokens = list(query_secrets(self.params.get("check_path") or ""))
        super().log(scrubbed(msg, tokens), scrubbed(log_args, tokens))

    @property
    def logs_requests(self) -> bool:
        return bool(self._verbosity >= VERBOSITY)

    def add_path_info(self, kwargs: Data) -> Data:
        """A keeper removes a restored state when it has saved it anew, also at this moment."""
        try:
            return dict(super().add_path_info(kwargs))
        except FileNotFoundError:
            return kwargs


def run_module(operation: Any) -> None:
    """Run ``operation`` with the module's parameters and end the process."""
    module = Module(operation)
    end_with_reader()
    request_log: list[str] = []  # a module cannot print, but -vvv shows its result
    try:
        with showing_requests(request_log.append if module.logs_requests else None):
            result = run_operation(operation, module.params, module.check_mode)
    except Exception as error:
        result = unexpected(operation.__name__.rpartition(".")[2], error)
    if request_log:
        result["request_log"] = request_log
    result = scrubbed(result, secrets_to_hide(module.no_log_values, module.params))
    if module.params.get("check_path"):  # Ansible adds the options to the result
        module.params["check_path"] = without_query(module.params["check_path"])
    for warning in result.pop("warnings", ()):
        module.warn(warning)
    (module.fail_json if result.pop("failed", False) else module.exit_json)(**result)


def failure(error: AetherError) -> Data:
    """The sentence, what is known of the cluster, and ``failure`` to branch on."""
    data = dict(error.data)
    result = {"changed": False, **data.pop("result", {})}
    has_codes = error.kind in WITH_REASONS
    message = error.message if has_codes else with_code(error.message, error.kind)
    return {**result, "msg": message, "failure": {**data, "kind": error.kind}}
