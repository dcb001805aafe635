# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A secret override that a restore leaves out is reported until it is set."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import (
    settings,
    state,
)
from support.clusters.rc4_members import Members

pytestmark = pytest.mark.lengthy

KEY = "shop.password"


@pytest.fixture
def restored(tmp_path):
    with Members(tmp_path).start_all() as cluster:
        cluster.task(settings, config={KEY: "sesame-4711"})
        save_and_restore(cluster, "first")
        yield cluster


def save_and_restore(cluster, name):
    path = str(cluster.folder / name)
    cluster.task(state, state="saved", path=path, allow=["override"])
    cluster.start_all()
    cluster.task(state, path=path)


def test_it_outlasts_the_next_restore_and_ends_with_the_value(restored):
    assert not restored.task(state, path=str(restored.folder / "first"))["changed"]
    save_and_restore(restored, "second")
    assert KEY in restored.attention()
    restored.task(settings, config={KEY: "sesame-4711"})
    assert restored.attention() == ""


def test_a_restore_with_the_value_sets_it(restored):
    given = {"path": str(restored.folder / "first"), "overrides": {KEY: "sesame-4711"}}
    assert [restored.task(state, **given)["changed"] for _run in range(2)] == [True, False]
    assert restored.attention() == ""


def test_it_can_be_given_up(restored):
    assert f"aether-unset.{KEY}" in restored.attention()
    restored.task(settings, config={f"aether-unset.{KEY}": None})
    assert restored.attention() == ""
