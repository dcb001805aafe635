# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a keeper lets the launchers form a new cluster."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.launcher_files import (  # noqa: E501
    FOR_GOOD,
    LauncherFiles,
)

pytestmark = pytest.mark.usefixtures("program")

STATELESS = SimpleNamespace(jars={}, missing_jars=[])


def may_form(folder, is_halted=True, restore=True, is_stopped=False, saved=STATELESS):
    from keeper.host import Host

    paths = {"maintenance": str(folder / "maintenance"), "lock": str(folder / "lock")}
    host = SimpleNamespace(
        config=SimpleNamespace(restore=restore, **paths),
        standby=lambda: SimpleNamespace(is_stopped=is_stopped),
        is_halted=is_halted,
        launcher=LauncherFiles(str(folder)),
        shelf=SimpleNamespace(copy=saved),
    )
    return Host.may_form(host)


@pytest.mark.parametrize(
    "obstacle",
    [
        {"is_halted": False},
        {"restore": False},
        {"is_stopped": True},
        {"saved": None},
    ],
)
def test_only_a_halted_cluster_with_a_saved_state_forms_by_itself(tmp_path, obstacle):
    assert may_form(tmp_path)
    assert not may_form(tmp_path, **obstacle)


def test_no_cluster_forms_while_a_playbook_holds_the_launcher(tmp_path):
    LauncherFiles(str(tmp_path)).hold(FOR_GOOD)
    assert not may_form(tmp_path)


def test_no_cluster_forms_while_a_playbook_has_the_lock(tmp_path):
    (tmp_path / "lock").write_text('{"heartbeat": 600}', encoding="utf-8")
    assert not may_form(tmp_path)
