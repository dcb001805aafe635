# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: where this machine allows no sandbox hosts, a test that needs them is skipped.

With AETHER_REQUIRE_SANDBOX=1, as in .ci/run, it fails.
"""

from __future__ import annotations

import os

import pytest
from hosts_rootfs import NoSandbox


def skip_without_sandbox():
    try:
        return (yield)
    except NoSandbox as error:
        reason = str(error)
    if os.environ.get("AETHER_REQUIRE_SANDBOX") == "1":
        pytest.fail(f"{reason} This run may not skip their tests.", pytrace=False)
    pytest.skip(reason)


pytest_runtest_setup = pytest_runtest_call = pytest.hookimpl(wrapper=True)(skip_without_sandbox)
