# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets the programs that a test starts, and its sandbox hosts, use compiled/sitecustomize.py."""

from __future__ import annotations

import os
from pathlib import Path

HERE = Path(__file__).resolve().parent


def keep_compiled_code() -> None:
    """Ansible shares the processors with all nodes, so it should take little of them."""
    if os.environ.setdefault("AETHER_SANDBOX_KEEP_COMPILED", "1"):
        os.environ["AETHER_COMPILED"] = str(HERE.parents[1] / ".dev" / "compiled")
        paths = [str(HERE / "compiled"), *os.environ.get("PYTHONPATH", "").split(os.pathsep)]
        os.environ["PYTHONPATH"] = os.pathsep.join(dict.fromkeys(filter(None, paths)))
