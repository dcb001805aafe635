# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requests about scheduled tasks and consumers of streams (docs/product.md 9)."""

from __future__ import annotations

from ..client import Client, Endpoint, Write
from ..reading import FLAG, Fields, below, read
from .scheduled_task import Task

TASKS = "/api/v1/scheduled-tasks"
CONSUMERS = "/api/v1/streams/declarative-consumers"


class Handlers:
    def scheduled_tasks(self, client: Client, endpoint: Endpoint) -> dict[Task, bool]:
        """Read each task, and whether it is paused."""
        entries = read(client, endpoint, TASKS).objects("tasks")
        return {_task(entry): bool(entry.get("paused", FLAG)) for entry in entries}

    def consumers(self, client: Client, endpoint: Endpoint) -> set[Task]:
        return {_task(entry) for entry in read(client, endpoint, CONSUMERS).objects("consumers")}

    def set_paused(self, task: Task, paused: bool) -> Write:
        path = f"{TASKS}/pause" if paused else f"{TASKS}/resume"
        for part in task:
            path = below(path, part)
        return "POST", path, None


def _task(entry: Fields) -> Task:
    return Task(entry.exact("configSection"), entry.artifact("artifact"), entry.exact("method"))
