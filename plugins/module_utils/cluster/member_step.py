# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A step of the plan, with all that is needed to carry it out."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from .plan import Step


@dataclass(frozen=True)
class MemberStep(Step):
    """Role aether_step reads it as ``member_step``, and aether_node as its option ``step``.

    plugin_utils/run/build_step.py builds it. The defaults are those of a task without that.
    """

    # The node's files
    api: str = ""  # of the Aether version that it starts with
    group: str = "aether"  # of its user, unless the inventory names one
    repositories: tuple[str, ...] | None = None  # None: its files stay as they are
    adoption: Mapping[str, Any] = field(default_factory=dict)  # a node installed by hand
    wanted: Mapping[str, Any] = field(default_factory=dict)  # its start is compared with this

    # Checks before the stop
    lock: Mapping[str, str] = field(default_factory=dict)
    lost: tuple[str, ...] = ()  # hosts of the play that have failed
    has_jars: bool = False  # the plan has just found the JARs of all slices on this host

    graceful: Mapping[str, str] = field(default_factory=dict)
    reboot: str = ""
