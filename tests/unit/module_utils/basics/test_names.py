# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names of artifacts, as the product reads them."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.names import is_artifact


@pytest.mark.parametrize("version", ["1.2.3", "1.2.3-rc_1", "1.2.3-SNAPSHOT", "1.2.3.Final"])
def test_versions_that_the_product_accepts(version):
    assert is_artifact("org.example:shop:" + version)


@pytest.mark.parametrize(
    "version", ["1.2", "1.2.3-", "1.0.0-rc.1", "1.2.3.Final.1", "1.2.x", "1.2.3-a/b"]
)
def test_versions_that_the_product_refuses(version):
    assert not is_artifact("org.example:shop:" + version)
