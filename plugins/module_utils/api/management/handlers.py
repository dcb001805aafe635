# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requests about scheduled tasks and consumers of streams (docs/product.md 9).

A read returns None if the release has another path or another form. That is no fault of the member.
"""

from __future__ import annotations

from ..client import Client, Endpoint, EndpointTrouble, Write
from ..reading import FLAG, TEXT, Fields, below, fields
from .scheduled_task import Task

TASKS = "/api/v1/scheduled-tasks"
CONSUMERS = "/api/v1/streams/declarative-consumers"
NOT_OFFERED = (400, 403, 404, 405, 500, 501)


class Handlers:
    def scheduled_tasks(self, client: Client, endpoint: Endpoint) -> dict[Task, bool] | None:
        """Read each task, and whether it is paused."""
        return _read(client, endpoint, TASKS, "tasks", "activeTimers")

    def consumers(self, client: Client, endpoint: Endpoint) -> set[Task] | None:
        found = _read(client, endpoint, CONSUMERS, "consumers", "attachedSubscriptions")
        return None if found is None else set(found)

    def set_paused(self, task: Task, paused: bool) -> Write:
        path = f"{TASKS}/pause" if paused else f"{TASKS}/resume"
        for part in task:
            path = below(path, part)
        return "POST", path, None


def _read(
    client: Client, endpoint: Endpoint, path: str, entries: str, counter: str
) -> dict[Task, bool] | None:
    """An empty list is left out. So only ``counter`` tells it from a list of another name."""
    answer = client.read(endpoint, path, accept=(200, *NOT_OFFERED))
    if answer.status != 200:
        return None
    try:
        shown = fields(answer, endpoint, path)
        listed = {_task(one): bool(one.get("paused", FLAG)) for one in shown.objects(entries)}
        has_other_list = any(isinstance(v, list) and v for v in shown.plain.values())
        is_empty = shown.whole(counter) == 0 and not has_other_list
    except EndpointTrouble:
        return None
    return listed if listed or is_empty else None


def _task(entry: Fields) -> Task:
    section = entry.need("configSection", TEXT)
    return Task(section, entry.artifact("artifact"), entry.need("method", TEXT))
