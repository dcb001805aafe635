# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says why a task failed, from its result: the words of sudo, and of each item of a loop.

Ansible itself says "See stdout/stderr" or "One or more items failed".
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ...module_utils.basics.errors import with_code
from ...module_utils.basics.ssh_errors import NO_HOST_KEY, without_warnings
from ...module_utils.host.preflight.preflight import HOST_KEY

LONGEST = 8  # lines of a program's output, the last ones
# Signs of a failed item. Callbacks of ansible-core 2.21 do not get "failed".
_FAILED = ("failed", "unreachable", "exception", "failed_when_result")
# What ansible-core and ssh add to the reason.
_NOISE = re.compile(
    r"^(Task failed: ((Module|Action) failed: )?|(Shared c|C)onnection to \S+ closed\.?$)"
)
_NEEDS_PASSWORD = (
    r"sudo(-rs)?: a (terminal|password) is required",
    r"[Ii]nteractive authentication (is )?required",  # sudo-rs, run0
    r"doas: (Authentication|Authorization) required",
    r"Missing \w+ password",  # Ansible has recognized the words
)
# A sign in what was said -> what to do.
_ADVICE = {
    "must have a tty": with_code(
        "The playbooks use sudo without a terminal, and this host does not allow that. Remove"
        " 'Defaults requiretty' from its sudoers, or add 'Defaults:USER !requiretty' there.",
        "requiretty",
    ),
    r"\bsudo: (command )?not found": with_code(
        "Install sudo on the host, or set ansible_user: root.", "no_sudo"
    ),
    "|".join(_NEEDS_PASSWORD): with_code(
        "Give the password of sudo with --ask-become-pass (-K).", "sudo_password"
    ),
    r"sudo(-rs)?: (Authentication failed|.*incorrect)|Incorrect \w+ password": with_code(
        "The password was rejected. Give the right one with --ask-become-pass (-K).",
        "sudo_password",
    ),
    r"waiting for (privilege escalation prompt|become success)": with_code(
        "If the host asks for a password, add --ask-become-pass (-K). If you have, Ansible may not"
        " know the prompt of sudo-rs: set ansible_become_exe to the original sudo.",
        "sudo_password",
    ),
    r"not in the sudoers|not allowed to execute|afraid I can't do that": with_code(
        "Allow this user all commands in the host's sudoers, or set another ansible_user.",
        "no_sudo",
    ),
    re.escape(NO_HOST_KEY): with_code(HOST_KEY, "unreachable"),
}


def reason(result: Mapping[str, Any]) -> list[str]:
    """The lines that tell a person why the task failed."""
    entries = [entry for entry in result.get("results") or () if isinstance(entry, Mapping)]
    failed = [entry for entry in entries if any(map(entry.get, _FAILED))]
    if failed:
        return [line for entry in failed for line in _of_item(entry)]
    # What came instead of a module's result. With a terminal, ssh puts errors into stdout.
    output = _lines(result.get("module_stderr")) or _lines(result.get("module_stdout"))
    message = _lines(result.get("msg") or result.get("censored"))
    said = output[-LONGEST:] or message or ["see the log"]
    if said == ["non-zero return code"]:
        said += _lines(result.get("stderr") or result.get("stdout"))[-LONGEST:]
    return [*said, *(text for sign, text in _ADVICE.items() if re.search(sign, "\n".join(said)))]


def _lines(text: Any) -> list[str]:
    """``text``: may be a list, as fail_msg."""
    texts = text if isinstance(text, (list, tuple)) else [text or ""]
    output = without_warnings("\n".join(map(str, texts)))
    lines = (_NOISE.sub("", line).rstrip() for line in output.splitlines())
    return [line for line in lines if line]


def _of_item(entry: Mapping[str, Any]) -> list[str]:
    item = entry.get(str(entry.get("ansible_loop_var") or "item"))
    name = entry.get("_ansible_item_label", item)
    first, *others = reason(entry)
    return ["%s: %s" % (name, first) if isinstance(name, (str, int)) else first, *others]
