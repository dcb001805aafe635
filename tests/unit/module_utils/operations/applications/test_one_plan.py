# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A change of slices is planned once, and each generation runs only its own code for it."""

from __future__ import annotations

import inspect
import sys
import threading
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from support.clusters import routed
from support.plays import slice_histories
from support.plays.slice_histories import SHOP, History

pytestmark = pytest.mark.usefixtures("quick_checks")


def writes_of(result):
    return [(action["method"], action["path"], action["why"]) for action in result["actions"]]


def listed_and_sent(task, *arguments, **options):
    """Run a task in check mode, and then for real."""
    listed = task("check", *arguments, check_mode=True, **options)
    assert not any(action["sent"] for action in listed["actions"])
    return writes_of(listed), writes_of(task("run", *arguments, **options))


@pytest.mark.lengthy
def test_a_deployment_on_rc4_runs_no_code_of_the_april_builds(tmp_path):
    folders = set()

    def note_call(frame, _event, _argument):
        if "/generations/" in frame.f_code.co_filename:
            folders.add(Path(frame.f_code.co_filename).parent.name)

    with slice_histories.rc4(tmp_path) as run_task:
        history = History(run_task, tmp_path)
        threading.settrace(note_call)
        sys.settrace(note_call)
        try:
            history.deploy("first deployment", "1.0.0", "V001__a.sql")
            history.scale("scale", "cart", "1.0.0", 4)
            history.deploy("rollback", "1.2.0", fails="failed")
            history.deploy("new version", "1.1.0")
        finally:
            sys.settrace(None)
            threading.settrace(None)
    assert "rc4" in folders and "alpha" not in folders


@pytest.mark.parametrize("cluster", [slice_histories.april, slice_histories.rc4])
def test_check_mode_lists_the_writes_that_a_deployment_begins_with(cluster, tmp_path):
    """Only what follows the verdict is left out: the end of the stand-in, and the record."""
    with cluster(tmp_path) as run_task:
        history = History(run_task, tmp_path)
        for version, migrations in (("1.0.0", ()), ("1.1.0", ("V001__a.sql",))):
            listed, sent = listed_and_sent(history.deploy, version, *migrations)
            assert history.writes["check"] == []
            assert listed == sent[: len(listed)] and len(sent) - len(listed) <= 2


@pytest.mark.lengthy
def test_check_mode_lists_the_first_unload_and_the_write_before_a_deletion(tmp_path):
    with slice_histories.april_with_topics(tmp_path) as run_task:
        history = History(run_task, tmp_path)
        mail = routed.artifact("mail")
        listed, sent = listed_and_sent(history.change, artifact=mail, instances=3)
        assert listed == sent[: len(listed)] and ("POST", "/api/scale", "3 wanted") in listed
        listed, sent = listed_and_sent(history.change, id=SHOP, state="absent")
        assert [method for method, _path, _why in listed] == ["POST", "POST", "DELETE"]
        assert listed == sent


@pytest.mark.lengthy
def test_no_constructor_sends_a_request(tmp_path, monkeypatch):
    constructors = set()

    def noting(original):
        def ask(*arguments, **named):
            frame = inspect.currentframe()
            while frame:
                if frame.f_code.co_name in ("__init__", "__post_init__"):
                    constructors.add(frame.f_code.co_filename)
                frame = frame.f_back
            return original(*arguments, **named)

        return ask

    for name in ("probe", "read", "ask_all"):
        monkeypatch.setattr(Client, name, noting(getattr(Client, name)))
    with slice_histories.april(tmp_path) as run_task:
        slice_histories.fewer_slices(History(run_task, tmp_path))
    assert constructors == set()
