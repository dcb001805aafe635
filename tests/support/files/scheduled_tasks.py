# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A slice with scheduled tasks."""

from __future__ import annotations

TASKS = "/api/v1/scheduled-tasks"
MANIFEST = [
    f"reactive.{number}.{key}={value}"
    for number, method in enumerate(["bill", "sweep"])
    for key, value in (("category", "scheduled"), ("method", method), ("config", "jobs"))
]
