# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every code with which something refuses or fails is explained on a page of messages, and nothing else is."""

from __future__ import annotations

import ast
import functools
import re
from collections import Counter
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
PAGES = sorted((ROOT / "docs" / "site").glob("error-codes*.md"))
CODE = re.compile(r"[a-z]+(_[a-z]+)*")
# What raises or reports something -> the position of its code.
CALLS = {
    "AetherError": 0, "WriteFailed": 0, "EndpointTrouble": 0, "Finding": 0, "Fault": 0, "Obstacle": 0, "refuse": 0, "about": 1, "with_code": 1,
}


def codes_of_python(path):
    """The codes in one file, also those of a condition such as ``"a" if x else "b"``."""
    tree = ast.parse(path.read_text(encoding="utf-8"))
    given = []
    for node in ast.walk(tree):
        if isinstance(node, ast.Call):
            position = CALLS.get(getattr(node.func, "attr", None) or getattr(node.func, "id", ""))
            given += node.args[position : position + 1] if position is not None else []
    tables = {getattr(node.targets[0], "id", ""): node.value for node in tree.body if isinstance(node, ast.Assign)}
    given += tables["FAILURES"].values if "FAILURES" in tables else []
    given += [code for name in ("REFUSALS", "SYMPTOMS") if name in tables for code in tables[name].keys]
    # A code may also be a constant of its file.
    assigned = [node for node in tree.body if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Tuple) and isinstance(node.value, ast.Tuple)]
    constants = tables | {name.id: value for node in assigned for name, value in zip(node.targets[0].elts, node.value.elts)}
    given += [constants[node.id] for node in given if isinstance(node, ast.Name) and node.id in constants]
    given += [choice for node in given if isinstance(node, ast.IfExp) for choice in (node.body, node.orelse)]
    return {node.value for node in given if isinstance(node, ast.Constant) and CODE.fullmatch(str(node.value))}


def messages_of_tasks(node):
    """What assert and fail say, in a playbook or a file of tasks."""
    if isinstance(node, list):
        return [text for entry in node for text in messages_of_tasks(entry)]
    if not isinstance(node, dict):
        return []
    own = [node.get("ansible.builtin.assert", {}).get("fail_msg"), node.get("ansible.builtin.fail", {}).get("msg")]
    return [text.strip() for text in own if text] + [text for value in node.values() for text in messages_of_tasks(value)]


def task_messages():
    paths = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/*.yml")]
    return [text for path in paths for text in messages_of_tasks(yaml.safe_load(path.read_text(encoding="utf-8")))]


@functools.cache
def raised():
    of_tasks = {match[1] for text in task_messages() for match in [re.search(r"\[([a-z_]+)\]$", text)] if match}
    return of_tasks.union(*(codes_of_python(path) for path in (ROOT / "plugins").rglob("*.py")))


def test_every_code_has_a_section_and_every_section_a_code():
    explained = Counter(code for page in PAGES for code in re.findall(r"^### (.+)$", page.read_text(encoding="utf-8"), re.M))
    assert len(raised()) > 100
    assert sorted(raised() - set(explained)) == [], "These codes have no section in docs/site/error-codes*.md"
    assert sorted(set(explained) - raised()) == [], "Nothing raises these codes"
    assert [code for code, times in explained.items() if times > 1] == []


def test_every_section_about_the_product_exists():
    """Code that follows from a fact names its section in docs/product.md."""
    pages = {page.name: page.read_text(encoding="utf-8") for page in (ROOT / "docs").glob("product*.md")}
    files = [p for folder in ("plugins", "roles", "playbooks", "tests") for p in (ROOT / folder).rglob("*") if p.suffix in (".py", ".yml", ".j2")]
    named = [(p.name, *cited) for p in files for cited in re.findall(r"docs/(product[\w-]*\.md) (\d+)", p.read_text(encoding="utf-8"))]
    assert len(named) > 50 and [(name, page, n) for name, page, n in named if f"\n## {n}." not in pages[page]] == []


def test_every_message_of_a_task_names_its_code():
    """Or passes on what a module said, which has its code already."""
    passed_on = re.compile(r"{{[^{]*aether__\w+\.msg\b[^{]*}}$")
    assert [text for text in task_messages() if not re.search(r" \[[a-z_]+\]$", text) and not passed_on.search(text)] == []
