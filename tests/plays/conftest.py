# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A test of a play has its name, and runs it as the manual shows it."""

from __future__ import annotations

import pytest


@pytest.fixture
def play(lab, request):
    """The play that the test is named after."""
    from readme import ReadmePlay  # its folders are known only when pytest is configured

    made = ReadmePlay(lab, request.node.name.removeprefix("test_"))
    yield made
    assert made.runs
