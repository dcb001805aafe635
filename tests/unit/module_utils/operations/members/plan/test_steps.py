# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With which release does a node start?"""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import Host
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import steps

OLD, MID, NEW = "aaaaaaaaaaaa", "bbbbbbbbbbbb", "cccccccccccc"


def host(current, wanted="", runs=True, was_member=False):
    seen = {"release": current, "active": runs, "has_states": was_member}
    return Host.from_data({"seen": seen, "wanted_release": wanted})


CUT_OFF = host(OLD, NEW, runs=False, was_member=True)


@pytest.mark.parametrize(
    ("verb", "node", "others", "expected"),
    [
        ("restart", host(NEW, OLD), [host(NEW, OLD)] * 2, NEW),  # upgraded with -e aether_jar
        ("restart", host(OLD, NEW), [host(NEW, NEW)] * 2, OLD),  # an upgrade was interrupted
        ("start", host(OLD, NEW, runs=False), [host(OLD, NEW)] * 2, OLD),
        ("start", host(OLD, NEW, runs=False), [host(MID, NEW)] * 2, MID),  # down during an upgrade
        ("add", host("", OLD, runs=False), [host(NEW, OLD)] * 2, NEW),
        ("upgrade", host(OLD, NEW), [host(OLD, NEW)] * 2, NEW),
        ("full_restart", host(OLD, NEW), [host(OLD, NEW)] * 2, NEW),
        ("upgrade", host(OLD), [host(OLD)] * 2, OLD),
        ("start", host("", NEW, runs=False), [host("", NEW, runs=False)] * 2, NEW),
        # The first release did not start, and the inventory names a better one.
        ("start", host(OLD, NEW, runs=False), [host(OLD, NEW, runs=False)] * 2, NEW),
        # After a power cut.
        ("start", CUT_OFF, [CUT_OFF] * 2, OLD),
        ("restart", host("", NEW), [host("", NEW)] * 2, NEW),  # installed by somebody else
    ],
)
def test_only_an_upgrade_changes_the_release(verb, node, others, expected):
    forms = not any(one.state.active for one in [node, *others])
    assert steps.release_to_start(node, [node, *others], verb, forms) == expected


def test_with_a_limit_the_other_hosts_are_unknown():
    node, unknown = host(OLD, NEW, runs=False), Host()
    assert steps.release_to_start(node, [node, unknown], "start", forms=False) == OLD
