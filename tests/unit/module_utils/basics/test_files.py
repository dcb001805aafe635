# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A damaged file of JSON counts as a missing one."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.files import read_json


@pytest.mark.parametrize(
    "content",
    [b"", b'{"a": 1', b"7", b"\xff\xfe\xfd", b"[" * 200_000],
    ids=["empty", "cut", "number", "binary", "nested"],
)
def test_a_damaged_file_is_empty(tmp_path, content):
    path = tmp_path / "manifest.json"
    path.write_bytes(content)
    assert read_json(str(path)) == {}
