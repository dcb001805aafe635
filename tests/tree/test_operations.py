# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""operations/ has no import cycle, and cannot write to a plan."""

from __future__ import annotations

import ast
import subprocess
import sys
from graphlib import CycleError, TopologicalSorter
from importlib.util import resolve_name
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
OPERATIONS = ROOT / "plugins" / "module_utils" / "operations"


def sources():
    """Map the name of each module to its text."""
    return {
        ".".join(path.relative_to(OPERATIONS.parent).with_suffix("").parts): path.read_text("utf-8")
        for path in OPERATIONS.rglob("*.py")
    }


def import_cycle(modules):
    """Return the modules of one cycle. Imports for types and inside functions count, too."""
    graph = {module: set() for module in modules}
    for module, text in modules.items():
        for node in ast.walk(ast.parse(text)):
            if isinstance(node, ast.ImportFrom) and node.level <= module.count("."):
                relative = "." * node.level + (node.module or "")
                source = resolve_name(relative, module.rpartition(".")[0])
                names = {source, *(f"{source}.{alias.name}" for alias in node.names)}
                graph[module] |= names & modules.keys()
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        return error.args[1]
    return []


def with_line(module, line):
    modules = sources()
    return {**modules, module: f"{modules[module]}\n{line}\n"}


def test_operations_have_no_import_cycle():
    assert import_cycle(sources()) == []


@pytest.mark.parametrize(
    ("module", "line"),
    [
        ("operations.applications.planning", "def late(): from . import deploy"),
        ("operations.applications.jars", "from ..state.state import run"),
    ],
)
def test_a_cycle_would_be_found(module, line):
    assert module in import_cycle(with_line(module, line))


@pytest.mark.lengthy
def test_writing_to_a_plan_fails_the_type_checker(tmp_path):
    package = "ansible_collections.pragmatica.aether.plugins.module_utils"
    writes = [
        "plan.step = 'apply'",
        "plan.wanted['cart'] = 1",
        "plan.remarks.append('late')",
        "plan.policy.timeout = 1.0",
        "deployment.plan = plan",
        "deployment.warnings += ('late',)",
    ]
    head = [
        f"from {package}.cluster.applications.slice_plan import SlicePlan",
        f"from {package}.operations.applications.deployment import Deployment",
        "def write(plan: SlicePlan, deployment: Deployment) -> None:",
    ]
    file = tmp_path / "writes_to_a_plan.py"
    file.write_text("\n".join([*head, *(f"    {line}" for line in writes)]) + "\n")
    mypy = [str(Path(sys.executable).with_name("mypy")), str(file)]
    output = subprocess.run(mypy, cwd=ROOT, capture_output=True, text=True).stdout
    failing = {int(line.split(":")[1]) for line in output.splitlines() if ": error:" in line}
    assert failing == set(range(len(head) + 1, len(head) + len(writes) + 1)), output
