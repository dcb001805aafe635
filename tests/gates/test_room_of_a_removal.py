# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A removal plans again if it had to drain a member that leaves, and keeps its room meanwhile."""

from contextlib import closing
from functools import partial

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    note_of,
)
from local_hosts import LocalHosts
from support.clusters.routed import artifact, blueprint

pytestmark = pytest.mark.slow
REMOVAL = ("pragmatica.aether.remove_node", "-e", "aether_remove=n5,n4 aether_yes=true")
SLICES = dict.fromkeys(("cart", "mail", "news", "tax"), 4)


def instances(hosts):
    slices = hosts.cluster.get("n1", "/api/slices").get("slices", [])
    return [sum(i["state"] == "ACTIVE" for i in each.get("instances", [])) for each in slices]


def minimums(hosts):
    return [each["minInstances"] for each in hosts.cluster.get("n1", "/api/slices")["slices"]]


@pytest.fixture
def five(tmp_path):
    """Lower counts make the members forget the routes of n4 and n5."""
    with closing(LocalHosts(tmp_path, size=5)) as hosts:
        unloads = "cart=n5 mail=n4 news=n4 tax=n5"
        hosts.cluster.defaults.update(routed="org.example", unloads=unloads)
        hosts.form()
        hosts.variables.update(
            aether_slice_instances="80%", aether_graceful=True, aether_balancer_delay=0
        )
        hosts.cluster.post("n1", "/api/blueprint", blueprint("shop", **SLICES))
        hosts.cluster.wait(lambda: instances(hosts) == [4] * 4, "the instances")
        yield hosts


def test_the_second_plan_is_carried_out(five):
    seen = []
    five.before(
        "Note that the new plan continues the first one", "n1", lambda: seen.extend(instances(five))
    )
    run = five.run(*REMOVAL)
    assert run.code == 0
    assert seen == [2] * 4
    assert "Changed: removed n4, n5; restarted n1, n2, n3." in run.output
    assert "without a complete drain" not in run.output
    assert instances(five) == [3] * 4


def test_a_refused_second_plan_changes_no_member_and_ends_the_drains(five):
    five.before("Remember the plan that has made room", "n1", partial(five.lose, "n2", "n3"))
    run = five.run(*REMOVAL)
    assert run.code != 0
    assert not run.started
    assert run.of_task("Restore the instance counts if the new plan is refused")


def test_the_smallest_inventory_holds_its_counts_and_undoes_a_peak(tmp_path):
    """The application is one of 0.14.0: its file is kept, and its minimums are Aether's."""
    text = blueprint("shop", **dict.fromkeys(SLICES, 3)).replace("minAvailable = 1\n", "")
    with closing(LocalHosts(tmp_path, size=5)) as hosts:
        cluster = hosts.cluster
        cluster.defaults.update(routed="org.example")
        hosts.form()
        hosts.variables.update(aether_graceful=True, aether_balancer_delay=0)
        cluster.post("n1", "/api/blueprint", text)
        cluster.post(
            "n1", "/api/config", {"key": note_of(artifact("shop")), "value": as_note(text)}
        )
        cluster.wait(lambda: instances(hosts) == [3] * 4, "the instances")

        site = hosts.run("pragmatica.aether.site")
        assert (site.code, list(site.started), minimums(hosts)) == (0, [], [3] * 4)
        for name in SLICES:
            cluster.autoscale("n1", artifact(name), 4)
        cluster.wait(lambda: instances(hosts) == [4] * 4, "the autoscaler's instances")

        removal = hosts.run(*REMOVAL)
        assert removal.code == 0
        assert "without a complete drain" not in removal.output
        assert instances(hosts) == minimums(hosts) == [3] * 4
