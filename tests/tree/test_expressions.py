# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""YAML says what, Python makes it: an expression in a play or role fits on a line."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml
from yaml_parts import mappings

ROOT = Path(__file__).resolve().parents[2]
FILES = [
    *ROOT.glob("playbooks/**/*.yml"),
    *(path for path in ROOT.glob("roles/*/*/*.yml") if path.parent.name != "meta"),
]
LONGEST = 100
CONDITIONS = ("break_when", "changed_when", "failed_when", "that", "until", "when")


def expressions(node, key=""):
    """Each one in a file: between braces, or as a condition."""
    if isinstance(node, str):
        found = [node] if key in CONDITIONS else re.findall(r"{{.*?}}", node, re.S)
        yield from (" ".join(text.split()) for text in found)
    elif isinstance(node, (dict, list)):
        for name, value in node.items() if isinstance(node, dict) else ((key, v) for v in node):
            yield from expressions(value, name)


@pytest.mark.parametrize("path", FILES, ids=lambda path: str(path.relative_to(ROOT)))
def test_an_expression_fits_on_a_line(path):
    found = expressions(yaml.safe_load(path.read_text(encoding="utf-8")))
    assert [text for text in found if len(text) > LONGEST] == []


# --- what a task reads is its own

SETTINGS = "aether_install/tasks/settings.yml"
ROLE = re.compile(r"pragmatica\.aether\.(aether_\w+)")


def makes(texts):
    """The variables that tasks register or set."""
    found = set()
    for task in (task for text in texts for task in mappings(yaml.safe_load(text))):
        found |= {task["register"]} if "register" in task else set()
        found |= {name for name in task.get("ansible.builtin.set_fact", {}) if "{" not in name}
    return found


def files_of(folder):
    return [path.read_text(encoding="utf-8") for path in sorted(folder.glob("*/*.yml"))]


ROLES = {path.name: files_of(path) for path in sorted((ROOT / "roles").iterdir())}
MADE = {role: makes(texts) for role, texts in ROLES.items()}
PLAYBOOKS = {path.name: [path.read_text(encoding="utf-8")] for path in ROOT.glob("playbooks/*.yml")}
PLAYBOOKS["change_members.yml"] += PLAYBOOKS.pop("form_anew.yml")  # a part of it


@pytest.mark.parametrize("name", [*ROLES, *PLAYBOOKS])
def test_nothing_reads_what_a_role_registers_that_it_does_not_include(name):
    texts = ROLES.get(name) or PLAYBOOKS[name]
    known, new = {name}, {name}
    while new:  # the roles that it includes, and those that they include
        named = {
            role for part in new for text in ROLES.get(part, texts) for role in ROLE.findall(text)
        }
        new = (named & set(ROLES)) - known
        known |= new
    own = makes(texts).union(*(MADE.get(role, set()) for role in known))
    if any(SETTINGS in text for text in texts):  # roles import that file by its path
        own |= makes([(ROOT / "roles" / SETTINGS).read_text(encoding="utf-8")])
    if name == "aether_verify":  # only in tasks whose condition says that there is a plan
        own.add("aether__plan")
    others = set().union(*MADE.values()) - own
    read = set(re.findall(r"\baether__\w+", "\n".join(re.sub(r"#.*", "", text) for text in texts)))
    assert read & others == set()
