# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the reason in what Ansible reports of a failed connection."""

from __future__ import annotations

import re

NO_HOST_KEY = "Host key verification failed"
# OpenSSH prints these on connections that work, too: a new host key, and a weak key exchange.
WARNINGS = re.compile(r"(Warning: Permanently added |^\*\* |\*\* WARNING: ).*", re.M)


def without_warnings(output: str) -> str:
    return WARNINGS.sub("", output)


def ssh_error(output: str) -> str:
    """Return the last line that is no warning, without Ansible's introduction."""
    last_line = without_warnings(output).strip().rpartition("\n")[2]
    return last_line.rpartition("ssh:")[2].strip(" .\r") or "no answer"


def is_rejected(error: str) -> bool:
    """Tell whether the host has answered, and the login has failed."""
    return "Permission denied" in error or NO_HOST_KEY in error
