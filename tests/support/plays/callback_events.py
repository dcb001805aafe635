# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Ansible tells a callback, without a run."""

from __future__ import annotations

from types import SimpleNamespace

from ansible.parsing.dataloader import DataLoader


def play(**variables):
    """A play whose hosts all have these variables."""
    manager = SimpleNamespace(get_vars=lambda **_of: variables)
    return SimpleNamespace(
        serial=[],
        vars=variables,
        get_name=lambda: "Change",
        get_loader=DataLoader,
        get_variable_manager=lambda: manager,
    )


def task(module):
    action = "pragmatica.aether." + module
    return SimpleNamespace(
        action=action, get_name=lambda: module, ignore_unreachable=False, run_once=False
    )


def result(module, **said):
    """What a task with this module returned on n1."""
    host = SimpleNamespace(get_name=lambda: "n1")
    return SimpleNamespace(task=task(module), host=host, result=said)
