# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each repair around a drain is tried, and each failure is reported."""

from unittest.mock import MagicMock

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.drains import (
    eviction,
)

pytestmark = pytest.mark.parametrize("error", [AetherError, EndpointTrouble])


@pytest.fixture
def drain(monkeypatch):
    monkeypatch.setattr(eviction, "owner_of", MagicMock())
    return eviction.Eviction(MagicMock(), "n2", ["n1", "n2", "n3"], 0)


def printed(drain):
    return [call.args[0] for call in drain.session.say.call_args_list]


def test_after_a_failed_drain(drain, error):
    drain.session.observe.side_effect = error("timeout", "no answer")
    drain.moves.activate.side_effect = error("timeout", "the write hangs")
    drain.owner.repair.side_effect = error("timeout", "no table")
    drain.owner.before_drain.side_effect = error("timeout", "no room")
    assert drain.run() == "no answer"
    assert printed(drain) == [
        "Could not read the cluster after the failed drain: no answer",
        "Could not put n2 back on duty: the write hangs",
        "Could not repair lost routes: no table",
        "Could not protect the routes of n2 before its stop: no room",
    ]


def test_before_the_leader_changes(drain, error):
    drain.moves.leaders_view.side_effect = error("timeout", "no answer")
    drain.owner.align_blueprints.side_effect = error("timeout", "the write hangs")
    drain.before_leader_changes()
    assert printed(drain) == [
        "Could not wait for loaded instances before the leader changes: no answer",
        "Could not update the blueprints' counts before the leader changes: the write hangs",
    ]
