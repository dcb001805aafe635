# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The wait for repeated writes on the real clock. All other tests on hosts shorten it."""

import re

import pytest
from lab import Lab
from support.clusters.routed import artifact, blueprint

THREE = ["n1", "n2", "n3"]


@pytest.fixture
def lab(tmp_path):
    with Lab("t-wait", THREE, tmp_path, time_factor=0.2, formation="ok") as made:
        made.play("site", THREE)
        made.apply(THREE, blueprint("shop", cart=3))
        made.wait(lambda: made.active("n1") == 3, "the application")
        yield made


def scale(lab, count):
    """Return the seconds that the playbook has said it waits."""
    given = {"aether_artifact": artifact("cart"), "aether_instances": count}
    text = lab.play("scale_slices", THREE, **given).text
    assert lab.active("n1") == count
    return [int(wait) for wait in re.findall(r"Waiting (\d+) s, because Aether may still", text)]


def test_a_new_instance_waits_until_no_unload_can_be_repeated(lab):
    assert all(seconds <= 7 for seconds in scale(lab, 2))
    lab.more["AETHER_SANDBOX_TIME_FACTOR"] = "1"
    assert max(scale(lab, 3)) > 7
    assert lab.results[-1].seconds > 7
