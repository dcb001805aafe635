# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The findings of ``status`` that need hosts.

tests/unit/module_utils/operations/status/test_advice.py has all others.
"""

from __future__ import annotations

import re

import pytest
from support.plays.advice_on_hosts import THREE, case


@pytest.fixture(scope="module")
def hosts(tmp_path_factory):
    """The cases run in their order, on one cluster."""
    from lab import Lab

    with Lab("t-advice", THREE, tmp_path_factory.mktemp("advice"), 0.2, formation="ok") as lab:
        lab.options = []
        lab.form(THREE)
        yield lab


@pytest.mark.parametrize("walked", case, ids=lambda each: each.name)
def test_the_printed_command_clears_the_finding(hosts, walked):
    steps = walked.steps(hosts)
    sentence = next(steps)
    status = hosts.play("status", THREE)
    assert sentence in status.text, status.tail()
    command = r"ansible-playbook .*?pragmatica\.aether\.(\w+(?: -e [\w=/-]+)*)"
    play, *options = re.search(command, status.text.partition(sentence)[2])[1].split()
    assert play == walked.play.split()[0].format(command="full_restart"), status.tail()
    next(steps, None)
    hosts.play(play, THREE, *options, *hosts.options)
    status = hosts.play("status", THREE, *hosts.options)
    assert "3 of 3 healthy" in status.text and "Needs attention" not in status.text, status.tail()
