# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a module in the process of the test: as a program, it would import for a second."""

from __future__ import annotations

import contextlib
import io
import json
import runpy
from unittest import mock

import pytest
from ansible.module_utils import basic

MODULES = "ansible_collections.pragmatica.aether.plugins.modules."


def call(name, /, check_mode=False, **options):
    """(exit code, answer) of a module. Options with an underscore are those of Ansible."""
    given = {"ANSIBLE_MODULE_ARGS": dict(options, _ansible_check_mode=check_mode)}
    arguments = {"_ANSIBLE_ARGS": json.dumps(given).encode(), "_ANSIBLE_PROFILE": "legacy"}
    shown = io.StringIO()
    with (
        mock.patch.multiple(basic, **arguments),
        contextlib.redirect_stdout(shown),
        pytest.raises(SystemExit) as end,
    ):
        runpy.run_module(MODULES + name, run_name="__main__")  # as Ansible does
    return end.value.code, json.loads(shown.getvalue())
