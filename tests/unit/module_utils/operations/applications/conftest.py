# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

import pytest
from support.clusters.rc4_members import DATABASE, Members


@pytest.fixture
def cluster(tmp_path):
    """Three members of the test's own, which have a database."""
    with Members(tmp_path, DATABASE).start_all() as members:
        yield members
