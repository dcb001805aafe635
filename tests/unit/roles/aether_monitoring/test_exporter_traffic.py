# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter follows the traffic of a blue-green pair."""

import pytest


def note(exporter, text):
    """``text``: the phase, and the other group. Empty if no keeper answers."""
    return exporter.side.Standby(*text.split()) if text else None


@pytest.mark.parametrize(
    ("blue", "green", "previous", "expected"),
    [
        pytest.param("active", "", "blue", "blue", id="green is not built"),
        pytest.param("active", "standby blue", "blue", "blue", id="green is in standby"),
        pytest.param("active", "promoted blue", "blue", "blue green", id="both serve"),
        pytest.param("promoted green", "active blue", "green", "green blue", id="the way back"),
        pytest.param("kept green", "promoted blue", "blue green", "green", id="blue is kept"),
        pytest.param("", "active blue", "blue", "green", id="blue is uninstalled"),
        pytest.param("", "standby blue", "blue", "blue", id="blue dies beside a standby"),
        pytest.param("", "active", "blue", "blue green", id="blue dies beside a stranger"),
        pytest.param("stopped green", "", "blue", "green", id="green dies, after a restart"),
        pytest.param("", "", "green", "green", id="all hosts die"),
        pytest.param("", "", "", "blue", id="all hosts die, and none had traffic"),
        pytest.param("stopped red", "", "blue", "", id="a third cluster has the traffic"),
    ],
)
def test_sides_with_traffic(exporter, blue, green, previous, expected):
    notes = {"blue": note(exporter, blue), "green": note(exporter, green)}
    assert exporter.traffic.sides_with_traffic(notes, previous.split()) == expected.split()


def scrape(exporter, notes, **config):
    """Return (name, values of the labels) of each sample, for sides with one member each."""
    options = {"endpoints": ["n1=http://127.0.0.1:1"]}
    first, *others = ({"group": group, "keeper_port": 0, "options": options} for group in notes)
    config = {"cluster": "shop", "timeout": 1, **first, "other_sides": others, **config}
    watcher = exporter.watcher.Watcher(config)
    for group, side in watcher.sides.items():
        samples = [("aether_member_up", True, f"{group}1")]
        seen = exporter.side.Observation(samples, note(exporter, notes[group]), 1)
        side._ask = lambda seen=seen: seen
    families = watcher.collect()
    return {(s.name, *s.labels.values()) for family in families for s in family.samples if s.value}


def members(samples):
    return {sample[1:] for sample in samples if sample[0] == "aether_member_up"}


def test_the_label_cluster_stays_with_the_traffic(exporter):
    samples = scrape(exporter, {"blue": "kept green", "green": "active blue"})
    assert members(samples) == {("shop", "green1")}
    assert ("aether_side_healthy_members", "shop", "blue") in samples
    assert ("aether_side_has_traffic", "shop", "blue") not in samples


def test_both_sides_are_exported_while_both_serve(exporter):
    samples = scrape(exporter, {"blue": "active", "green": "promoted blue"})
    assert members(samples) == {("shop", "blue1"), ("shop-green", "green1")}


@pytest.mark.parametrize("phase", ["stopped", "kept", "standby"])
def test_traffic_that_no_exporter_watches_is_reported(exporter, phase):
    unwatched = ("aether_side_unwatched", "shop", "green")
    notes = {"blue": f"{phase} green"}
    assert unwatched in scrape(exporter, notes)
    assert unwatched not in scrape(exporter, notes, watched_elsewhere=["green"])
