# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host with another node than the inventory says. No advice may cost a healthy member."""

from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.identity import (
    Identity,
    explain,
)

PEERS = ["n1:h1:8090", "n2:h2:8090", "n3:h3:8090"]
N1, N2, N3 = (Identity(f"h{n}", f"n{n}", f"h{n}:8090", f"n{n}", PEERS, True, n) for n in "123")
COPY = replace(N3, host="h4", wanted="n4", socket="h4:8090", boot_id="4")
RENAMED = replace(N3, wanted="web3")
ELSEWHERE = ["n1:x1:8090", "n2:x2:8090", "n3:x3:8090"]
# The host, the third member, what is said, and whether the host may be cleaned.
CASES = {
    "a copy that runs": (COPY, [N3], "h4 is a copy of h3", True),
    "a copy that waits": (replace(COPY, is_active=False), [N3], "h4 is a copy of h3", True),
    "a second name": (replace(COPY, boot_id="3"), [N3], "h4 and h3 are one machine", False),
    "moved to the copy": (COPY, [replace(N3, is_active=False)], "expects n3 on h3", False),
    "original unreachable": (COPY, [replace(N3, installed="")], "expects n3 on h3", False),
    "swapped": (COPY, [replace(N3, installed="n4")], "h3 and h4 are swapped", False),
    "renamed": (RENAMED, [], "set aether_node_id of h3 to n3", False),
    "renamed and down": (replace(RENAMED, is_active=False), [], "of h3 to n3", False),
    "another cluster": (replace(COPY, peers=ELSEWHERE), [N3], "Correct the address of h4", False),
    "removed earlier": (replace(COPY, installed="n5", is_active=False), [N3], "to n5. If", True),
}


@pytest.mark.parametrize(("own", "third", "said", "cleans"), CASES.values(), ids=list(CASES))
def test_the_cause_is_named(own, third, said, cleans):
    sentence = explain(own, [N1, N2, *third, own])
    assert said in sentence
    assert (f"ansible {own.host} " in sentence) == cleans
    assert "purge" not in sentence and "remove_node" not in sentence
