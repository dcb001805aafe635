# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Numbers get into the right table of a blueprint, however its file is written."""

from __future__ import annotations

import tomllib

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster import blueprints
from ansible_collections.pragmatica.aether.plugins.module_utils.saving import blueprint_files, state

SHOP, CART, TILL = ("org.example:%s:1.0.0" % name for name in ("shop", "cart", "till"))
TEXT = f"""id = "{SHOP}"
[config]
motto = "fresh"
[[slices]]
artifact = "{CART}"
instances = 3
minAvailable = 3
# next
[[slices]]
artifact = "{TILL}"
instances = 3
"""
FORMS = {
    "plain": TEXT,
    "a comment names the next slice": TEXT.replace("next", TILL),
    "spaces in the header": TEXT.replace("[[slices]]", "[[ slices ]]"),
    "a quoted key": TEXT.replace("minAvailable", '"minAvailable"'),
    "a header in a string": TEXT.replace('"fresh"', '"""\n[[slices]]\n%s"""' % CART),
}


@pytest.mark.parametrize("text", FORMS.values(), ids=FORMS)
def test_a_saved_file_stays_whole_when_the_cluster_has_other_minimums(text):
    kept = state.Kept(SHOP, (state.Part(CART, 3, 2), state.Part(TILL, 3, 1)))
    notes = {blueprint_files.note_of(SHOP): blueprint_files.as_note(text)}
    wanted = tomllib.loads(text)
    wanted["slices"][0]["minAvailable"], wanted["slices"][1]["minAvailable"] = 2, 1
    assert tomllib.loads(blueprint_files.whole_file(state.State(overrides=notes), kept)) == wanted


@pytest.mark.parametrize("text", FORMS.values(), ids=FORMS)
@pytest.mark.parametrize("mark, line_end", [("", "\n"), ("\ufeff", "\r\n")])
def test_slices_without_instances_get_the_default_of_the_version(text, mark, line_end):
    given = mark + text.replace("instances = 3\n", "").replace("\n", line_end)
    found, findings, _remarks = blueprints.read_for(given, lambda: blueprints.Floor(3, 2))
    assert findings == []
    assert tomllib.loads(found.text) == tomllib.loads(text)
