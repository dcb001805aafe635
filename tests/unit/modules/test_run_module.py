# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of a module on a host."""

from __future__ import annotations

import pwd

from ansible_collections.pragmatica.aether.plugins.module_utils.run_operation import Module


def test_a_state_that_a_keeper_removes_at_the_last_moment_fails_no_restore(tmp_path, monkeypatch):
    state = tmp_path / "state"
    state.mkdir()
    monkeypatch.setattr(pwd, "getpwuid", lambda uid: state.rmdir() or ["aether-keeper"])
    assert Module.__new__(Module).add_path_info({"path": str(state)})["path"] == str(state)
    assert not state.exists()
