# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The old host of a member gets the variables of the group, but keeps its own login."""

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.hosts.old_host import (
    shared_variables,
)
from support.plays.hostvars import HostVars

SPELLINGS = [
    ("ansible_password", "ansible_ssh_pass"),
    ("ansible_ssh_password", "ansible_ssh_pass"),
    ("ansible_become_password", "ansible_become_pass"),
    ("ansible_become_password", "ansible_sudo_pass"),
    ("ansible_user", "ansible_ssh_user"),
    ("ansible_private_key_file", "ansible_ssh_private_key_file"),
]


@pytest.mark.parametrize(("own", "of_group"), [*SPELLINGS, *(pair[::-1] for pair in SPELLINGS)])
def test_a_setting_of_the_old_host_wins_in_any_spelling(own, of_group):
    group = {of_group: "of the group", "ansible_port": 2222}
    hostvars = HostVars({"n1": group, "n2": group, "old": {own: "its own"}})
    assert shared_variables(hostvars, ["n1", "n2"], "old") == ["ansible_port"]
