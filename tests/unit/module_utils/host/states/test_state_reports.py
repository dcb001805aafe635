# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An inspection finds the states of every earlier keeper, and names a damaged file."""

import json
import shutil
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.states.state_reports import (
    state_reports,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.versions import report_from

STORED = Path(__file__).resolve().parents[4] / "stored"


def placed(source, folder):
    return shutil.copytree(source, folder / "aether-20261220T182731Z-7")


def report_in(folder):
    return report_from(json.loads(state_reports(str(folder), "")["aether"]))


@pytest.mark.parametrize("source", sorted(STORED.glob("*/keeper")), ids=lambda p: p.parent.name)
def test_the_state_of_each_release_is_found(source, tmp_path):
    path = placed(source, tmp_path)
    (tmp_path / "aether-20261221T000000Z-8.part").mkdir()
    (tmp_path / "aether-eu-20261221T000000Z-9").mkdir()
    report = report_in(tmp_path)
    (head,) = report.heads
    assert head.path == str(path) and not report.unreadable
    assert head.slices == ("com.example:greeter:1.0.0", "org.example:cart:1.0.0")


@pytest.mark.parametrize("content", ["", "{}", "[1"])
@pytest.mark.parametrize(
    "name", ["manifest.json", "state.json", "artifacts/com.example_greeter_1.0.0.jar"]
)
def test_a_damaged_file_is_named(tmp_path, name, content):
    path = placed(STORED / "0.11.0" / "keeper", tmp_path)
    (path / name).write_text(content)
    report = report_in(tmp_path)
    assert report.heads == () and report.unreadable == (f"{path}/{name} is damaged.",)
    with pytest.raises(AetherError, match=name):
        saved.read(str(path))
