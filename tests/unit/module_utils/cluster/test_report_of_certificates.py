# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""status says whose certificates it has seen."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.report import (
    DAY,
    certificate_line,
)

OWN = {"file": "client.pem", "seconds_left": 347 * DAY}


def test_the_files_of_the_plays_say_nothing_about_members():
    expected = "The playbooks' own TLS certificates (client.pem) are valid for 347.0 days."
    assert certificate_line([OWN]) == expected


def test_only_members_that_have_answered_are_named():
    members = [{"node": "n1", "seconds_left": 9 * DAY}, {"node": "n3", "seconds_left": 2 * DAY}]
    line = certificate_line([*members, OWN])
    assert line.startswith("TLS certificates of n1, n3 are valid for 2.0 days. The playbooks' own")


def test_an_expired_certificate_is_not_called_valid():
    line = certificate_line([OWN, {"file": "ca.pem", "seconds_left": -5}])
    assert line.endswith("347.0 days. The playbooks' own TLS certificates (ca.pem) have expired.")
    assert certificate_line([]) == ""
