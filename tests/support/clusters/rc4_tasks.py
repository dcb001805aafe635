# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the scheduled tasks of simulated members."""

from __future__ import annotations


def paused(cluster):
    tasks = cluster.get("n1", "/scheduled-tasks")["tasks"]
    return sorted(task["method"] for task in tasks if task["paused"])
