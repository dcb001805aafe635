# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Consumers of streams and scheduled tasks on a simulated cluster of 1.0.0-rc4."""

from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Answer
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.rc4.api import rc4
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from disks import run
from simrc4 import world
from slice_jars import slice_jar
from test_applications_on_rc4 import CART, FiveMembers, quick  # noqa: F401

BINDINGS = [("scheduled", "sweep"), ("scheduled", "bill"), ("stream", "onOrder")]
MANIFEST = [
    f"reactive.{number}.{key}={value}"
    for number, (category, method) in enumerate(BINDINGS)
    for key, value in (("category", category), ("method", method), ("config", f"jobs.{method}"))
]


def release(cluster, version="1.0.0"):
    options = cluster.build(version)
    routes = [("GET", "/cart/count", "public")]
    jar = cluster.folder / f"cart-{version}.jar"
    slice_jar(jar, f"org.example:cart:{version}", (), routes, more=MANIFEST)
    cluster.task(deploy, **options)


def scale(cluster, count):
    cluster.request("n1", "POST", "/api/v1/scale", {"artifact": CART, "instances": count})
    cluster.until(lambda: cluster.active() == {CART: count})


def lost(cluster, disks):
    def ask(params, session):
        said = []
        session.progress = said.append
        session.observe()
        return session.generation.members.lost_subscriptions(session), said

    task = SimpleNamespace(ARGUMENT_SPEC={}, run=ask)
    return run(task, cluster, disks, cluster_secret=world.SECRET, read_timeout=3.0)


@pytest.mark.parametrize("has_disks", [True, False])
def test_a_lost_consumer_is_named_until_the_advice_is_followed(tmp_path, has_disks):
    with FiveMembers(tmp_path).start_all() as cluster:
        disks = cluster.hosts if has_disks else None
        release(cluster)
        scale(cluster, 4)
        assert lost(cluster, disks) == ({}, [])
        scale(cluster, 3)
        sentence = lost(cluster, disks)[0][CART]
        assert "without the stream consumer onOrder (jobs.onOrder). Scale it to 4" in sentence
        scale(cluster, 4)
        assert lost(cluster, disks) == ({}, [])


def test_a_release_without_the_lists_loses_nothing_and_that_is_said(tmp_path):
    with FiveMembers(tmp_path, lists_handlers=False).start_all() as cluster:
        release(cluster)
        sentences, said = lost(cluster, cluster.hosts)
        assert not sentences
        assert "The scheduled tasks are not checked: not every member lists them." in said


@pytest.mark.parametrize(
    ("document", "expected"),
    [
        ({"activeTimers": 0}, {}),
        ({"activeTimers": 2}, None),
        ({"activeTimers": 0, "entries": [{}]}, None),
        ({"tasks": [{"slice": CART}]}, None),
        ({}, None),
        ([], None),
    ],
)
def test_another_form_is_not_taken_for_an_empty_list(document, expected):
    client = SimpleNamespace(read=lambda *_asked, **_options: Answer(200, document, ""))
    assert rc4.scheduled_tasks(client, SimpleNamespace(url="n1")) == expected
