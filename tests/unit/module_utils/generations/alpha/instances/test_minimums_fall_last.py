# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A minimum falls just before its slice's unload, or the autoscaler could unload a subscriber."""

import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances import (
    repeated_writes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    counts,
)
from support.clusters.outcomes import Outcomes
from support.clusters.routed import artifact
from support.plays.readme_plays import readme_plays

pytestmark = [pytest.mark.lengthy, pytest.mark.usefixtures("quick_checks")]

REPEATED_WITHIN = repeated_writes.REPEATED_WITHIN  # before unit_clock.py shortens it


def above_minimum(cluster):
    """Name the slices from which the autoscaler may take an instance."""
    shown = cluster.get(cluster.running()[0], "/api/slices")["slices"]
    return {each["artifact"] for each in shown if each["targetInstances"] > each["minInstances"]}


def watch_waits(plays, monkeypatch):
    """Return a list that gets the slices above their minimum at the end of each long wait."""
    outlast = repeated_writes.RepeatedWrites.outlast
    exposed = []

    def outlast_and_look(*arguments, **options):
        began = time.monotonic()
        has_waited = outlast(*arguments, **options)
        if time.monotonic() - began > 10:
            exposed.append(above_minimum(plays.cluster))
        return has_waited

    monkeypatch.setattr(repeated_writes, "REPEATED_WITHIN", REPEATED_WITHIN)
    monkeypatch.setattr(repeated_writes.RepeatedWrites, "outlast", outlast_and_look)
    return exposed


def drain(plays):
    plays.drain(name="n2", make_room=True)


def room_for_a_removal(plays):
    plays.task(counts, slice_instances="80%", leaving=["n5", "n4"], most_instances=2)


def removal_without_drains(plays):
    plays.task(counts, slice_instances="80%", leaving=["n5", "n4"])


def lower_share(plays):
    plays.share = "60%"
    plays.scale_slices()


def one_slice(plays):
    plays.scale_slices(artifact=artifact("mail"), instances=2)


def undeploy_beside_another(plays):
    """The removal would cost the other application its routes, so it is scaled down first."""
    plays.cluster.deploy("books", ledger=2)
    plays.task(blueprint, id=artifact("shop"), state="absent")


@pytest.mark.parametrize(
    ("change", "size"),
    [
        (drain, 3),
        (room_for_a_removal, 5),
        (removal_without_drains, 5),
        (lower_share, 3),
        (one_slice, 3),
        (undeploy_beside_another, 3),
    ],
)
def test_no_slice_is_above_its_minimum_during_a_wait(tmp_path, monkeypatch, change, size):
    with readme_plays(tmp_path, size) as plays:
        exposed = watch_waits(plays, monkeypatch)
        change(plays)
    assert exposed, "the change has not waited"
    assert set().union(*exposed) <= {artifact("ledger")}


def test_a_minimum_that_cannot_fall_costs_no_other_slice_an_instance(tmp_path):
    with readme_plays(tmp_path) as plays:
        text = plays.file.read_text() + 'minAvailable = 3\n[deployment]\nstrategy = "rolling"\n'
        plays.task(blueprint, content=text, slice_instances="80%")
        step = {"node": "n2", "action": "restart", "peers": plays.names, "drain": True}
        before = Outcomes(plays).counts()

        def end_at_the_stop(*_arguments):
            raise AetherError("not_changed", "The test ends here.")

        plays._service = end_at_the_stop
        with pytest.raises(AetherError, match="The test ends here"):
            plays.step({**step, "number": 1, "count": 1, "graceful": {"mark": "/mark"}})
        assert Outcomes(plays).counts() == before
