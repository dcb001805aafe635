# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A playbook's wait for repeated writes passes as quickly as the simulated nodes run.

No answer of a node ends that wait early. A quicker date on the nodes would, but the collection
compares their date with their uptime, and their uptime with its own clock.
"""

from __future__ import annotations

import importlib
import os
from contextlib import suppress

from ansible.plugins.callback import CallbackBase

ALPHA = "ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha"


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "simulated_time"

    def __init__(self) -> None:
        super().__init__()
        factor = float(os.environ.get("AETHER_SANDBOX_TIME_FACTOR") or 1)
        if factor != 1:
            with suppress(ImportError):  # some tests run an earlier collection version
                waits = importlib.import_module(f"{ALPHA}.instances.repeated_writes")
                waits.REPEATED_WITHIN *= factor
