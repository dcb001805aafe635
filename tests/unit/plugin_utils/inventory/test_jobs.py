# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a job writes is kept, or the play says that it is not."""

from __future__ import annotations

import os
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.action import aether_state
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.jobs import job_of
from support.hosts.disks import LocalDisks
from support.plays.checked_commands import checked

RUNNER = {"AWX_ISOLATED_DATA_DIR": "/runner/artifacts/7"}
AWX = {**RUNNER, "AWX_PRIVATE_DATA_DIR": "/tmp/awx_7"}
JOBS = [AWX, {"CI": "true"}, {"JENKINS_URL": "x"}, {"KUBERNETES_SERVICE_HOST": "x"}]


@pytest.mark.parametrize("environment", [{}, {"CI": "false"}, {"CI": ""}])
def test_a_controller_that_stays_keeps_its_places(environment):
    job = job_of({}, environment)
    assert job.place_of("aether-state") == os.path.expanduser("~/aether-state")
    assert job.warnings("/tmp/x", "aether_state_dir") == []


def test_ansible_navigator_deletes_its_artifacts(tmp_path, monkeypatch):
    job = job_of({}, {"AWX_ISOLATED_DATA_DIR": "/tmp/ansible-navigator_x1/artifacts/7"})
    assert job.place_of("aether-state") == os.path.expanduser("~/aether-state") and not job.can_ask
    (tmp_path / "mounts").write_text("9 8 0:3 /tmp/ansible-navigator_x1 /runner rw - ext4 a rw")
    monkeypatch.setitem(job_of.__globals__, "MOUNTS", str(tmp_path / "mounts"))
    job = job_of({}, RUNNER)
    assert "will be lost" in job.warnings(job.place_of("aether-state"), "aether_state_dir")[0]


def test_ansible_runner_keeps_its_artifacts():
    job = job_of({}, RUNNER)
    assert job.place_of("aether-support") == "/runner/artifacts/7/aether-support"
    assert not job.loses(job.place_of("aether-support"))
    assert job.loses("/runner/artifacts/77") and job.loses("/runner/artifacts/7/../8")


@pytest.mark.parametrize("environment", JOBS, ids=lambda given: [*given][-1])
def test_other_jobs_keep_only_what_the_user_names(environment):
    job = job_of({}, environment)
    (warning,) = job.warnings(job.place_of("aether-state"), "aether_state_dir")
    assert "will be lost" in warning and "aether_artifacts_dir" in warning
    job = job_of({"aether_artifacts_dir": "out"}, environment)
    assert job.place_of("aether-state") == os.path.abspath("out/aether-state")
    assert job.warnings("out/release.json", "aether_release_file") == []


@pytest.mark.parametrize(
    "name",
    ["aether_release_file", "aether_capacity_file", "aether_report_dir"],
)
def test_a_play_says_at_its_start_what_will_be_lost(monkeypatch, tmp_path, name):
    def warnings(**more):
        given = {name: str(tmp_path / "written"), **more}
        return [text for text in checked(**given, play=given)["warnings"] if "lost" in text]

    assert warnings() == []
    monkeypatch.setenv("CI", "true")
    assert len(warnings()) == 1
    assert warnings(aether_artifacts_dir=str(tmp_path)) == []


@pytest.fixture
def disks(tmp_path):
    return LocalDisks(tmp_path, ["n1", "n2"])


def leave(disks, folder, text):
    folder.mkdir(exist_ok=True)
    (folder / "state.json").write_text(text)
    return aether_state.leave_on_hosts(disks, str(folder))


def fetched(disks, path):
    found = aether_state.from_hosts(disks, path)
    return found and Path(found[0], "state.json").read_text()


def test_a_later_job_gets_the_newest_copy_of_a_name(disks, tmp_path):
    assert "-e aether_state_path='-my state'" in leave(disks, tmp_path / "-my state", "old")
    for copy in tmp_path.glob("hosts/*/saved/of-jobs/*"):
        assert copy.stat().st_mode & 0o077 == 0
        os.utime(copy, (1, 1))
    disks.down = {"n1"}
    assert "hosts of n2 have" in leave(disks, tmp_path / "-my state", "new")
    disks.down = set()
    assert fetched(disks, "/gone/-my state/") == "new"
    assert fetched(disks, "/gone/another") is None


def test_nightly_jobs_do_not_fill_the_disks(disks, tmp_path):
    for night in range(7):
        leave(disks, tmp_path / str(night), "state")
        os.utime(tmp_path / ("hosts/n1/saved/of-jobs/%d.zip" % night), (night, night))
    kept = sorted(path.stem for path in (tmp_path / "hosts/n1/saved/of-jobs").iterdir())
    assert kept == ["2", "3", "4", "5", "6"]


def test_states_without_their_jars_push_out_no_complete_one(disks, tmp_path):
    leave(disks, tmp_path / "0", "complete")
    job = SimpleNamespace(name="job", warnings=lambda *_given: [])
    for night in range(7):
        folder = tmp_path / str(night)
        folder.mkdir(exist_ok=True)
        (folder / "state.json").write_text("no JARs")
        saved = {"path": str(folder), "changed": True, "msg": "", "warnings": ["incomplete"]}
        result = aether_state.kept_for_later(job, disks, {**saved, "missing_jars": ["a:b:1"]})
    assert result["msg"].endswith("=6-incomplete") and result["warnings"] == ["incomplete"]
    assert (fetched(disks, "0"), fetched(disks, "6-incomplete")) == ("complete", "no JARs")


def test_it_is_said_if_no_host_takes_the_state(disks, tmp_path):
    disks.down = {"n1", "n2"}
    assert "No host has taken a copy (the host cannot" in leave(disks, tmp_path / "one", "state")
