# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host whose units and notes are in the folder of the test."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import relocation
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars import jar_folder
from ansible_collections.pragmatica.aether.plugins.module_utils.host.uninstall import (
    installation,
    removal,
)
from support.hosts.installed_hosts import Host


@pytest.fixture
def host(tmp_path, monkeypatch):
    for module in (installation, removal, relocation, jar_folder):
        monkeypatch.setattr(module, "UNIT", str(tmp_path / "units" / "%s.service"))
    monkeypatch.setattr(installation, "IN_MEMORY", [str(tmp_path / "%s.former")])
    monkeypatch.setattr(installation, "COPIES", str(tmp_path / "%s-before-adopt"))
    monkeypatch.setattr(installation, "RECORD", str(tmp_path / "%s-before-adopt/node.json"))
    monkeypatch.setattr(installation, "NEEDRESTART", str(tmp_path / "needrestart/conf.d/%s.conf"))
    return Host(tmp_path)
