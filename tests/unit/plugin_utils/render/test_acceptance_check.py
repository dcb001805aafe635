# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a new JAR is asked about the applications, and when."""

from __future__ import annotations

import zipfile
from base64 import b64decode

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import saved
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.lineage import Version
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.state import (
    Kept,
    Part,
    State,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render import acceptance_check
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles

SHOP, CART = "org.example:shop:1.0.0", "org.example:cart:1.0.0"
HEAD = f'id = "{SHOP}"\n'
SLICES = f'[[slices]]\nartifact = "{CART}"\ninstances = 3\nminAvailable = 2\n'
STREAM = '[streams.orders]\nmax-event-size = "64KB"\n'
STEP = {"node": "n1", "action": "form", "former": "old", "release": "new"}


@pytest.fixture
def documents(tmp_path):
    text, jar = saved.text_in(str(tmp_path), SHOP), saved.jar_in(str(tmp_path), CART)
    for path in (text, jar):
        path.parent.mkdir()
    text.write_text(f'{HEAD}version = "1.0.0"\n{SLICES}')
    with zipfile.ZipFile(jar, "w") as archive:
        archive.writestr("META-INF/resources.toml", STREAM)
    state = State((Kept(SHOP, (Part(CART, 3, 2),)),), {CART: 3}, artifacts={CART: ("", 0)})
    found = saved.Saved(Version(0, "", ""), state, path=str(tmp_path))
    return list(acceptance_check.documents_in(found))


@pytest.mark.parametrize(
    ("change", "checks"),
    [
        ({}, True),
        ({"release": "old"}, False),
        ({"earlier": ["n2"]}, False),
        ({"action": "join"}, False),
    ],
)
def test_only_the_first_founder_with_another_jar_checks(change, checks):
    step = MemberStep.from_data({**STEP, **change})
    assert acceptance_check.checks_applications(step) == checks


def test_the_new_jar_gets_the_blueprint_as_it_is_sent_with_slices_and_streams(documents):
    node = NodeFiles({"aether_java": "/usr/bin/java"}, MemberStep.from_data(STEP))
    check = acceptance_check.check_options(node, documents)["node"]
    program, blueprint, jar, resources = check["files"]
    assert check["command"][-11:] == [
        *("/opt/aether/releases/new/aether-node.jar", program["path"]),
        *(SHOP, SHOP, blueprint["path"]),
        *(CART, SHOP, jar["path"]),
        *(CART, SHOP, resources["path"]),
    ]
    assert b64decode(blueprint["secret_content"]).decode() == HEAD + SLICES
    assert b64decode(resources["secret_content"]).decode() == STREAM
    assert STREAM.encode() in b64decode(b64decode(jar["secret_content"]))
    assert f'"{acceptance_check.MARK}"' in program["content"]


def test_the_target_of_a_switchover_asks_its_installed_jar(documents):
    check = acceptance_check.check_options(NodeFiles({"aether_java": "/usr/bin/java"}), documents)
    assert "/opt/aether/current/aether-node.jar" in check["node"]["command"]


def test_only_marked_lines_are_objections():
    outcome = {"lines": ["WARNING: a note of Java", f"REFUSED {CART}: unknown key"]}
    assert acceptance_check.objections_in(outcome) == [f"{CART}: unknown key"]
