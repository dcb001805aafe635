# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a script on a host has printed, through any connection of Ansible."""

from __future__ import annotations

import time
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.host_disks import HostDisks
from test_command import inventory_of


@pytest.fixture
def disks(monkeypatch):
    """A function that runs a script on two hosts. ``answer``: what their connections return."""

    def run(answer, **options):
        connection = SimpleNamespace(become=None, exec_command=lambda *_line, **_more: answer())
        known = HostDisks(None, None)
        known._hosts = {"n1": "one", "n2": "two"}
        monkeypatch.setattr(known, "_connect", lambda _host: connection)
        return known.run({"n1": "cat jar", "n2": "cat jar"}, **options)

    return run


def test_the_line_of_become_is_no_output(disks):
    """A local connection of ansible-core 2.18 leaves it there."""
    jar = b"PK\r\nBECOME-SUCCESS-x\n\0"
    for line in (b"", b"BECOME-SUCCESS-abcdef\n"):
        assert disks(lambda line=line: (0, line + jar, b"")) == {"n1": (0, jar), "n2": (0, jar)}


def test_hosts_that_hang_cost_the_time_of_one(disks):
    began = time.monotonic()
    found = disks(lambda: (time.sleep(1), b"", b""), patience=0.3)
    assert time.monotonic() - began < 0.55
    assert found["n1"] == found["n2"] == (255, b"the host does not answer")


def test_a_task_of_the_user_copies_no_jar_to_one_machine_for_all_hosts():
    disks = HostDisks(None, inventory_of({"ansible_connection": "local"}))
    code, why = disks.run({"n2": "true"})["n2"]
    assert code == 255 and b"Leave out -c local" in why
