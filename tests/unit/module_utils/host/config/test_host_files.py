# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The atomic write, and how a host reads its aether.toml."""

from __future__ import annotations

import os
import tomllib

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.files import replacing
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.configuration import (
    configure,
    values,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.sections import (
    settings_in,
)


def test_a_write_that_fails_leaves_the_file_as_it_was(tmp_path):
    (tmp_path / "note").write_text("old")
    with pytest.raises(OSError, match="full"), replacing(tmp_path / "note") as file:
        file.write(b"half")
        raise OSError("full")
    assert os.listdir(tmp_path) == ["note"] and (tmp_path / "note").read_text() == "old"


@pytest.mark.parametrize("link", ["note", "note.new"])
def test_a_write_follows_no_link(tmp_path, link):
    (tmp_path / link).symlink_to("other")
    with replacing(tmp_path / "note") as file:
        file.write(b"new")
    assert os.listdir(tmp_path) == ["note"] and (tmp_path / "note").read_text() == "new"


def test_concurrent_writes_do_not_mix(tmp_path):
    path = tmp_path / "a.jar"
    with replacing(path, concurrent=True) as slow, replacing(path, concurrent=True) as quick:
        slow.write(b"slow")
        quick.write(b"quick")
    assert path.read_text() == "slow"


def test_a_host_reads_the_configuration_as_tomllib_does():
    own = {"app-http.port": 8070, "a.b.url": 'x?y="#1"', "a.list": ["[", "="], "a.on": True}
    toml = configure(own, {}).toml + "# old = 1\n[ more ] # by hand\n  port=1 # why\n"
    assert settings_in(toml) == dict(values(tomllib.loads(toml))) == {**own, "more.port": 1}
