# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The fixtures that unit tests share.

Simulated clusters take a small part of the product's time. The fixtures whose names begin with
``quick`` shorten the collection's own waits to fit. A file names them in ``pytestmark``.
"""

from __future__ import annotations

import os

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import written_files
from ansible_collections.pragmatica.aether.plugins.module_utils.operations import routes, session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    check,
    executor,
    follow,
    migrate,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    ordering,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    arrival,
)
from support.clusters.rc4_members import Members
from support.hosts.keeper_hosts import keeper_program
from support.hosts.service_machine import Machine
from support.hosts.watching import load
from support.plays.rc4_plays import Site


@pytest.fixture
def quick(monkeypatch, tmp_path):
    """Poll sooner, and keep the notes of drains in the test's own folder."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    monkeypatch.setattr(session, "SECOND_LOOK", 0.05)


@pytest.fixture
def quick_retries(quick, monkeypatch):
    monkeypatch.setattr(client, "FIRST_BACK_OFF", 0.03)


@pytest.fixture
def quick_plans(quick, monkeypatch):
    monkeypatch.setattr(ordering, "PATIENCE", 0.5)


@pytest.fixture
def quick_restarts(quick, monkeypatch):
    monkeypatch.setattr(arrival, "OUT_OF_SYNC_AFTER", 0.3)


@pytest.fixture
def quick_routes(quick, monkeypatch):
    monkeypatch.setattr(routes, "REACHABLE_WITHIN", 0.5)


@pytest.fixture
def quick_checks(quick, monkeypatch):
    monkeypatch.setattr(check, "SHORTEST_BEFORE", 0.3)


@pytest.fixture
def quick_deployments(quick_retries, monkeypatch):
    monkeypatch.setattr(executor, "SOON", 0.1)
    monkeypatch.setattr(follow, "REMOVED_WITHIN", 0.3)
    monkeypatch.setattr(check, "SHORTEST_BEFORE", 0.5)
    monkeypatch.setattr(migrate, "FAILED_FOR", 0.3)


@pytest.fixture
def quick_outcomes(quick_checks, monkeypatch):
    monkeypatch.setattr(follow, "REMOVED_WITHIN", 0.3)
    monkeypatch.setattr(migrate, "FAILED_FOR", 0.2)


@pytest.fixture(scope="module")
def three(tmp_path_factory):
    """Three simulated members, which the tests of a file share."""
    with Members(tmp_path_factory.mktemp("three")) as cluster:
        cluster.start_all()
        yield cluster


@pytest.fixture(scope="module")
def program(tmp_path_factory):
    """The keeper's program, laid out as on a host."""
    with keeper_program(tmp_path_factory.mktemp("keeper")) as module:
        yield module


@pytest.fixture(scope="module")
def exporter(tmp_path_factory):
    """The exporter's program, laid out as on a host."""
    return load(tmp_path_factory.mktemp("exporter"))


@pytest.fixture
def machine(tmp_path, monkeypatch):
    """Its former files are in a folder of the test instead of in /run, which is root's."""

    def log(_module, message, log_args=None):
        with (tmp_path / "journal").open("a", encoding="utf-8") as journal:
            print(message, log_args, file=journal)

    monkeypatch.setattr(written_files, "FORMER", str(tmp_path / "%s.former.json"))
    monkeypatch.setattr(AnsibleModule, "log", log)
    monkeypatch.setenv("PATH", "%s:%s" % (tmp_path / "bin", os.environ["PATH"]))
    return Machine(tmp_path)


@pytest.fixture
def formed():
    """Makes clusters of 1.0.0-rc4 with launchers. The witness judges them after the test."""
    sites = []

    def form(size=3, **switches):
        site = Site(size, **switches)
        site.play()
        site.world.advance(100)
        site.touched.clear()
        sites.append(site)
        return site

    yield form
    assert [complaint for site in sites for complaint in site.world.witness.complaints()] == []
