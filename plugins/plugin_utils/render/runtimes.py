# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Java and the Python of a host: what the inventory names, or what a look has found there."""

from __future__ import annotations

from ...module_utils.host.system.runtimes import JAVA, PYTHON
from ..inventory.variables import Variables, value_of
from ..run_state import HostResults


def java_of(variables: Variables) -> str:
    named = value_of("aether_java", variables)
    return str(named if named != JAVA else _found(variables, "java") or JAVA)


def python_of(variables: Variables) -> str:
    return _found(variables, "python") or PYTHON


def _found(variables: Variables, program: str) -> str:
    results = HostResults(variables)
    return str(results.later_inspection.get(program) or results.inspection.get(program) or "")
