# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One member of three answers with a single field changed: no task crashes, and the verdict is right.

``AETHER_FUZZ=5000`` tries so many changes instead of a few.
"""

from __future__ import annotations

import json
import os
import random
import resource
import shutil
import time

import pytest
from support.clusters.fuzzing import Run, operations, random_change
from support.clusters.frozen import BLUEPRINT, KEY, SLICE

pytestmark = pytest.mark.lengthy

CHANGES = int(os.environ.get("AETHER_FUZZ", "130"))
MOST_SECONDS = 20.0  # of the processor
MOST_MEMORY = 100 * 1024  # KB more than before
FILES = {
    "echo.jar",
    "saved/manifest.json",
    "saved/state.json",
    "saved/journal.json",
    "saved/blueprints/%s.toml" % BLUEPRINT.replace(":", "_"),
    "saved/artifacts/%s.jar" % SLICE.replace(":", "_"),
    "%s.jar" % SLICE.replace(":", "-"),
}


@pytest.fixture(scope="module")
def healthy(tmp_path_factory):
    """A run of each operation whose members answer as they should."""
    folder = tmp_path_factory.mktemp("healthy")
    return {name: Run(name, folder) for name in operations(folder)}


def test_members_that_are_healthy_are_taken_for_it(healthy):
    """Else the changes would show nothing."""
    for name, run in healthy.items():
        assert not run.result.get("failed"), (name, run.result["msg"])


def test_no_single_field_harms_a_task(healthy, tmp_path):
    names, chance = list(healthy), random.Random(23)
    before = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    for number in range(CHANGES):
        name = names[number % len(names)]
        change = random_change(healthy[name], chance)
        folder = tmp_path / "around" / "run"
        folder.mkdir(parents=True)
        begun = time.process_time()
        try:
            assert_harmless(name, Run(name, folder, change), folder)
            assert time.process_time() - begun < MOST_SECONDS
        except Exception as error:
            raise AssertionError("%s with %.300r" % (name, change)) from error
        shutil.rmtree(folder.parent)
    assert resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - before < MOST_MEMORY


def assert_harmless(name, run, folder):
    text = json.dumps([run.result, run.said], ensure_ascii=False)
    assert text.isprintable() and KEY not in text and "\\nok: [" not in text
    written = {str(p.relative_to(folder)) for p in folder.parent.rglob("*") if p.is_file()}
    assert written <= FILES
    if name == "quorum_check":
        others = [m for m in run.result["cluster"]["members"] if m["id"] != run.change.member]
        assert (
            not run.result.get("failed")
            and run.result["quorum"]["needed"] == 2
            and all(m["healthy"] for m in others)
        )
