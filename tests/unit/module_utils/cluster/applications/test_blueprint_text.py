# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Numbers get into the right table of a blueprint, however its file is written."""

from __future__ import annotations

import tomllib

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications import (
    blueprints,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprint_text import (  # noqa: E501
    renamed_in,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.succession import (  # noqa: E501
    with_id,
)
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
def test_slices_without_instances_get_the_default(text, mark, line_end):
    given = mark + text.replace("instances = 3\n", "").replace("\n", line_end)
    found, findings, _remarks = blueprints.read_user_blueprint(given)
    assert findings == []
    assert tomllib.loads(found.text) == tomllib.loads(text)


LOOKALIKES = f"""
id = "{SHOP}"
artifact = "org.example:x:01.2.3.Final"
[[slices]]
artifact = "{CART}"
instances = 9
minAvailable = 9
# pragmatica.aether has set minAvailable. Its default was 1
"""


@pytest.mark.parametrize(
    "value",
    [
        f'"""{LOOKALIKES}"""',
        f"'''{LOOKALIKES}'''",
        f'"""\\""" {LOOKALIKES}"""""',
        f"""'artifact = "{CART}" id = "a.b:c:01.0.0"'""",
        f'"{CART}" # was artifact = "a.b:c:01.0.0"',
        f'[\n["{SHOP}"], # ]\n{{artifact = "{CART}", id = "a.b:c:01.0.0"}},\n]',
    ],
)
def test_the_users_strings_and_comments_stay(value):
    comment = f'# id = "{SHOP}", artifact = "{CART}" or "a.b:c:01.0.0"\n'
    section = f'[config]\nnote = {value}\nid = "a.b:c:01.0.0"\nartifact = "{CART}"\n'
    text = f'{comment}id = "{SHOP}"\n[[slices]]\nnote = {value}\nartifact = "{CART}"\n'
    text += f"instances = 3  # one a zone\n{section}"
    read = blueprints.from_toml(text)[0]
    assert read.text == text
    scaled = blueprints.with_counts(with_id(read, TILL), {CART: 5})
    changed = blueprints.from_toml(renamed_in(scaled.text, "artifact", {CART: SHOP}))[0]
    assert (changed.id, changed.counts, changed.slices[0].default_minimum) == (TILL, {SHOP: 5}, 2)
    for kept in (comment, section, f"note = {value}\nartifact", "instances = 5  # one a zone\n"):
        assert kept in changed.text


@pytest.mark.parametrize(
    "slices",
    [
        "[[slices]]\n\"artifact\" = 'a.b:c:01.2.3.Final'",
        '[[ "slices" ]] # one\n  artifact="""a.b:c:01.2.3.Final"""',
        'slices = [\n  {instances = 1, artifact = "a.b:c:01.2.3.Final"},\n]',
    ],
)
def test_an_artifact_is_written_as_a_node_does_in_any_form(slices):
    text = f'id = "{SHOP}"\n{slices}'
    assert blueprints.from_toml(text)[0].text == text.replace("01.2.3.Final", "1.2.3-Final")
