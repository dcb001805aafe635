# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: without root, a test that asks for sandbox hosts is skipped."""

from __future__ import annotations

import pytest
from hosts_rootfs import NeedsRoot


def skip_without_root():
    try:
        return (yield)
    except NeedsRoot:
        pytest.skip("needs root, for the sandbox hosts")


pytest_runtest_setup = pytest_runtest_call = pytest.hookimpl(wrapper=True)(skip_without_root)
