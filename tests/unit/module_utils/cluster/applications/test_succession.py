# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A new version of a blueprint takes the id of the version that runs."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (  # noqa: E501
    Document,
    from_toml,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.succession import (  # noqa: E501
    running_version,
    with_id,
)

OLD, NEW = "org.example:shop:1.0.0", "org.example:shop:1.1.0"
TEXT = """# the shop
id = "org.example:shop:1.1.0"

[[slices]]
artifact = "org.example:cart:1.1.0"
instances = 3

[security.overrides]
id = "org.example:shop:1.1.0"
"""


def test_the_version_that_runs_is_found():
    running = Document(OLD, {"org.example:cart:1.0.0": 3})
    waiting = Document(NEW, {"org.example:cart:1.1.0": 3})
    other = Document("org.example:office:1.0.0", {"org.example:desk:1.0.0": 1})
    targets = {"org.example:cart:1.0.0", "org.example:desk:1.0.0"}
    found = running_version(from_toml(TEXT)[0], [other, waiting, running], targets)
    assert found == running


def test_the_version_with_the_same_slices_is_found():
    documents = [
        Document("org.example:shop:0.9.0", {"org.example:pay:1.0.0": 3}),
        Document(OLD, {"org.example:cart:1.0.0": 3}),
    ]
    targets = {a for d in documents for a in d.slices}
    assert running_version(from_toml(TEXT)[0], documents, targets).id == OLD


def test_an_application_that_does_not_run_yet():
    assert running_version(from_toml(TEXT)[0], [], set()) is None


def test_only_the_id_of_the_blueprint_changes():
    changed = with_id(from_toml(TEXT)[0], OLD)
    assert changed.id == OLD
    assert changed.text == TEXT.replace('id = "%s"' % NEW, 'id = "%s"' % OLD, 1)
    assert changed.more


@pytest.mark.parametrize("line", ["id='%s'", "  id   = '%s'   # today's", '"id" = "%s"'])
def test_ids_are_written_in_several_ways(line):
    text = TEXT.replace('id = "%s"' % NEW, line % NEW, 1)
    assert with_id(from_toml(text)[0], OLD).text == text.replace(NEW, OLD, 1)


def test_an_id_that_is_in_a_comment_first():
    comment = '# not "%s"\n' % NEW
    assert with_id(from_toml(comment + TEXT)[0], OLD).text == comment + TEXT.replace(NEW, OLD, 1)


def test_an_id_with_an_escaped_character():
    with pytest.raises(ValueError, match="Write the id of the blueprint as"):
        with_id(from_toml(TEXT.replace(NEW, NEW.replace(".", "\\u002e", 1), 1))[0], OLD)
