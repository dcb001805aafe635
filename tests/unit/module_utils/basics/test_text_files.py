# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A blueprint means the same, however an editor has saved it."""

from __future__ import annotations

import codecs

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.text_files import read_text
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (  # noqa: E501
    from_toml,
)

TEXT = '# Für alle\nid = "org.example:shop:1.0.0"\n\n[[slices]]\nartifact = "org.example:a:1.0.0"\n'
WINDOWS = TEXT.replace("\n", "\r\n")


@pytest.mark.parametrize(
    "saved",
    [
        TEXT.encode(),
        codecs.BOM_UTF8 + TEXT.encode(),
        codecs.BOM_UTF8 + WINDOWS.encode(),
        WINDOWS.encode("utf-16"),
        codecs.BOM_UTF16_BE + TEXT.encode("utf-16-be"),
    ],
)
def test_a_file_as_editors_save_it(tmp_path, saved):
    path = tmp_path / "shop.toml"
    path.write_bytes(saved)
    assert read_text(str(path)) == TEXT


def test_a_file_in_another_encoding_is_refused(tmp_path):
    path = tmp_path / "shop.toml"
    path.write_bytes(TEXT.encode("latin-1"))
    with pytest.raises(AetherError, match="no text in UTF-8"):
        read_text(str(path))


def test_text_from_a_lookup_keeps_its_mark_until_here():
    blueprint, findings, _remarks = from_toml("\ufeff" + WINDOWS)
    assert findings == []
    assert blueprint.text == TEXT
