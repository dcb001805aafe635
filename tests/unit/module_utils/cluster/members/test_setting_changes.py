# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names of the settings that the start of a stopped node changes."""

from ansible_collections.pragmatica.aether.plugins.module_utils.basics.host_state import HostState
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members import (
    setting_changes,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.host import (
    Host,
    WantedNode,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.description import (
    setting_digests,
)


def sentences(path, before, after):
    state = HostState(setting_digests={path: setting_digests(path, before)})
    wanted = WantedNode(setting_digests={path: setting_digests(path, after)})
    return setting_changes.of_next_start(Host(state=state, wanted=wanted))


def test_arguments_are_named_without_the_peer_list():
    before = 'ExecStart=java -Xmx1g "-Dmotto=a b" --peers=n1:a:1'
    after = "ExecStart=java -Xmx2g --peers=n1:a:1,n2:b:1"
    expected = ["the start removes -Dmotto; changes -Xmx.", setting_changes.OF_OTHER_PLAYS]
    assert sentences("aether.service", before, after) == expected
    assert sentences("aether.service", before, before) == []


def test_an_api_key_in_the_name_of_a_section_is_not_shown():
    before = '[app-http.api-keys.first-secret]\nname = "shop"'
    after = before.replace("first", "second")
    assert sentences("aether.toml", before, after) == ["the start changes app-http.api-keys."]
