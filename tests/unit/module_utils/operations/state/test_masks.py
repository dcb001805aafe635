# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the API shows in place of a secret is never saved or restored as its value."""

from __future__ import annotations

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from support.clusters.rc4_members import Members
from support.files.stored_states import overrides, write

pytestmark = pytest.mark.usefixtures("quick_retries")

MASKS = ["***REDACTED***", "<redacted>"]
KEY = "shop.login"  # the simulated node shows its value, so a restored mask would be seen


@pytest.mark.parametrize("mask", MASKS)
def test_a_mask_is_not_saved(tmp_path, mask):
    path = str(tmp_path / "saved")
    with Members(tmp_path).start_all() as cluster:
        write(cluster, "/config", {"key": KEY, "value": mask})
        cluster.task(state, state="saved", path=path, allow=list(state.ALLOWABLE))
    found = saved.read(path)
    assert found.state.overrides == {KEY: None} and found.lost == {("override", KEY)}


@pytest.mark.parametrize("mask", MASKS)
def test_a_mask_in_a_saved_state_is_not_restored(tmp_path, monkeypatch, mask):
    path = str(tmp_path / "saved")
    with Members(tmp_path).start_all() as cluster:
        write(cluster, "/config", {"key": "greeting", "value": "hello"})
        cluster.task(state, state="saved", path=path, allow=list(state.ALLOWABLE))
        found = saved.read(path)
        values = {**found.state.overrides, KEY: mask}
        with_mask = replace(found, state=replace(found.state, overrides=values))
        monkeypatch.setattr(saved, "read", lambda _path: with_mask)

        done = cluster.task(state, path=path, stable_for=0.0)
        assert KEY not in overrides(cluster)
        assert f"Not restored, because it was not saved: {KEY}." in done["msg"]

        cluster.task(state, path=path, stable_for=0.0, overrides={KEY: "given"})
        assert overrides(cluster)[KEY] == "given"
