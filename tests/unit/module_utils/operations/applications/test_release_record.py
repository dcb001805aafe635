# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The note of an interrupted release does not decide an unrelated later one."""

import json
import time
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.blueprints import (  # noqa: E501
    from_toml,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    released,
)

SHOP = 'id = "org.example:shop:%s"\n[[slices]]\nartifact = "org.example:cart:%s"\n'


@pytest.mark.parametrize(
    ("version", "days", "runs", "expected"),
    [
        ("2.0.0", 30, True, "1.0.0"),
        ("3.0.0", 0, True, "1.0.0"),
        ("3.0.0", 30, True, "2.0.0"),
        ("3.0.0", 30, False, "1.0.0"),
    ],
)
def test_what_a_release_goes_back_to(monkeypatch, version, days, runs, expected):
    """The release of 2.0.0 was interrupted."""
    note = {"text": SHOP % ("1.0.0", "1.0.0"), "wanted": "org.example:shop:2.0.0"}
    text = json.dumps({**note, "began": time.time() - days * 86400})
    monkeypatch.setattr(released, "ask", lambda *_asked: SimpleNamespace(get=lambda _key: text))
    name, dialect = "org.example:shop:" + version, SimpleNamespace(overrides=None)
    record = released.Record.read(SimpleNamespace(dialect=dialect), name)
    current = released.Former(from_toml(SHOP % ("2.0.0", "2.0.0"))[0] if runs else None, {})
    assert record.to_go_back_to(name, current).blueprint.id == "org.example:shop:" + expected
