# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parts of Ansible's results that have no public name."""

from __future__ import annotations

from typing import Any


def parts_of(result: Any) -> tuple[Any, Any, Any]:
    """(task, host, what it returned), for a callback. They are public since ansible-core 2.19."""
    if hasattr(result, "result"):
        return result.task, result.host, result.result
    return result._task, result._host, result._result


def secrets_in(validated: Any) -> set[str]:
    """The values of options with ``no_log``. Ansible hides them only in the results of modules."""
    return set(validated._no_log_values)
