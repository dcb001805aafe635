# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The command line of a run, without the secrets that were typed into it."""

from __future__ import annotations

import json
import os
import shlex
from collections.abc import Sequence
from typing import Any

import yaml
from ansible.parsing.splitter import parse_kv

from ...module_utils.api.redaction import HIDDEN, NAMED, Redactor, without_query
from ..inventory.known_secrets import ALL_VALUES


def shown_command(words: Sequence[str], extra_vars: Sequence[str], redactor: Redactor) -> str:
    """Return the command for a shell. ``extra_vars``: the values of its options ``-e``.

    Secrets are hidden before the words are quoted, because quoting changes their spelling.
    """
    shown = [os.path.basename(words[0])]
    for word in words[1:]:
        if text := max(filter(word.endswith, extra_vars), key=len, default=""):
            word = word.removesuffix(text) + _shown_variables(text, redactor)
        shown.append(redactor.text(word))
    return shlex.join(shown)


def _shown_variables(text: str, redactor: Redactor) -> str:
    """Return the value of one ``-e``: as it was typed, or as JSON if it has a secret."""
    if text.startswith("@"):
        return text
    # This loader decrypts no !vault. JSON may have tabs where YAML may not.
    is_document = text.startswith("{")
    variables = yaml.load(text.expandtabs(1), yaml.BaseLoader) if is_document else parse_kv(text)
    shown = redactor.document({name: _shown(name, value) for name, value in variables.items()})
    return text if shown == variables else json.dumps(shown, ensure_ascii=False)


def _shown(name: str, value: Any) -> Any:
    """Hide what is secret by its variable, however short it is."""
    if name == "aether_check_path":
        return without_query(str(value))
    if name not in ALL_VALUES and not NAMED.search(name):
        return value
    return dict.fromkeys(value, HIDDEN) if isinstance(value, dict) else HIDDEN
