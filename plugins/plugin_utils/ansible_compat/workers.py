# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The worker processes of a run."""

from __future__ import annotations

from contextlib import suppress
from functools import cache
from typing import Any

from ansible.plugins.loader import filter_loader, lookup_loader, test_loader


@cache
def load_for_workers() -> None:
    """Load what most tasks need, in Ansible's main process.

    It forks a worker for each host of a task, and keeps no compiled code of a collection.
    """
    with suppress(KeyError):  # a tool that only imports a plugin has not loaded the collection
        filter_loader.get("bool")
        filter_loader.get("pragmatica.aether.members")
        test_loader.get("defined")
        lookup_loader.get("pragmatica.aether._variable", class_only=True)


def is_replacing_worker(signal_handler: Any) -> bool:
    """Tell whether a worker is closed, or not yet started. Ansible cannot clean up just then.

    ``signal_handler``: Ansible's own. Since ansible-core 2.19, its object has the workers.
    """
    manager = getattr(signal_handler, "__self__", None)
    workers = getattr(manager, "_workers", ())
    try:
        return any(worker and worker.pid is None for worker in workers)
    except ValueError:  # it is closed
        return True
