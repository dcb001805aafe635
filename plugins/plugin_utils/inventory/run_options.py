# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the running command that a printed command needs, too, to reach the hosts."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

# By the name under which Ansible keeps each.
FLAGS = {"ask_pass": "-k", "become_ask_pass": "-K", "ask_vault_pass": "--ask-vault-pass"}
WITH_VALUE = {
    "remote_user": "--user",
    "private_key_file": "--private-key",
    "connection": "--connection",
    "connection_password_file": "--connection-password-file",
    "ssh_common_args": "--ssh-common-args",
    "ssh_extra_args": "--ssh-extra-args",
    "become_method": "--become-method",
    "become_password_file": "--become-password-file",
    "vault_password_files": "--vault-password-file",
    "vault_ids": "--vault-id",
}
DEFAULTS = {"connection": "ssh", "become_method": "sudo"}
MAY_BE_SECRET = re.compile(r"pass|secret|token|://.*@", re.I)  # as in a ProxyCommand


def access_options(given: Mapping[str, Any]) -> list[str]:
    """Return the words for the connection, become and the vault. None of them is a secret."""
    words = [flag for name, flag in FLAGS.items() if given.get(name)]
    for name, option in WITH_VALUE.items():
        value = given.get(name)
        if not value or value == DEFAULTS.get(name):
            continue
        if name.startswith("ssh_") and MAY_BE_SECRET.search(value):
            continue
        values = [value] if isinstance(value, str) else value
        words += [f"{option}={each}" for each in values]
    return words
