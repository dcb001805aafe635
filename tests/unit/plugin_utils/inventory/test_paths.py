# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nothing is written where an update of the collection deletes it."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory import paths
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import typed


@pytest.fixture
def clone(tmp_path, monkeypatch):
    root = tmp_path / "aether"
    (root / "playbooks").mkdir(parents=True)
    (tmp_path / "link").symlink_to(root / "playbooks")
    monkeypatch.setattr(paths, "ROOT", root)
    monkeypatch.chdir(root)
    return root


@pytest.mark.parametrize("name", paths.OUTPUTS)
@pytest.mark.parametrize("path", ["playbooks/out", "roles/aether_tls/out", "../link/out"])
def test_the_folders_of_playbooks_and_roles_are_refused(clone, name, path):
    with pytest.raises(ValueError, match="inside of the collection"):
        typed(name, path)


def test_a_clone_is_a_working_directory_and_an_installed_collection_is_none(clone):
    assert typed("aether_state_dir", "backups") == "backups"
    (clone / "MANIFEST.json").touch()
    assert typed("aether_state_dir", "../aether-backups") == "../aether-backups"
    for path in ("backups", f"{clone}/playbooks/../backups"):
        with pytest.raises(ValueError, match="inside of the collection"):
            typed("aether_state_dir", path)
