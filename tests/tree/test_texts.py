# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The texts name only what exists: plays, modules, filters, roles, variables, metrics and files. They have the words of docs/site/glossary.md."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
TEXTS = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", ROOT / "docs" / "design.md", ROOT / "docs" / "security.md", *ROOT.glob("docs/site/**/*.md"), *ROOT.glob("roles/*/README.md")]
CODE = [path for folder in ("playbooks", "roles", "plugins") for path in (ROOT / folder).rglob("*") if path.suffix in (".py", ".yml", ".j2")]


def words(pattern, paths):
    return {word for path in paths for word in re.findall(pattern, path.read_text(encoding="utf-8"))}


def test_the_texts_name_plays_modules_and_roles_that_exist():
    folders = ("playbooks", "plugins/modules", "plugins/filter", "plugins/callback")
    known = {path.stem for folder in folders for path in (ROOT / folder).iterdir()} | {path.name for path in (ROOT / "roles").iterdir()}
    named = words(r"pragmatica\.aether\.([a-z_]+)", TEXTS)
    assert len(named) > 20 and named - known == set()


def test_the_texts_name_variables_that_the_code_has():
    named = words(r"(?<![\w/])(aether_[a-z_]+[a-z])\b", TEXTS)
    known = words(r"\baether_[a-z_]+[a-z]\b", CODE) | {path.stem for path in CODE} | {path.name for path in (ROOT / "roles").iterdir()}
    known.add("aether_open_files")  # the example in CONTRIBUTING.md
    assert len(named) > 100 and named - known == set()


# Word of the glossary -> what it replaces.
REPLACED = {
    "member, or new node": r"voters?|somebody|nobody|whoever",
    "peer list": r"longer lists?|lists? of peers",
    "in sync, or out of sync": r"with(out)? state(?!:)",
    "restart until in sync": r"heal(s|ed|ing)?",
    "healthy": r"sound",
    "drain": r"slices off",
    "plan, or step": r"(its|the|in) turn|rounds?",
    "refuse": r"stop here",
    "fix": r"mend(s|ed|ing)?",
    "cancelled": r"called off",
    "expired": r"(run|runs|ran) out|out of its time",
}
# A variable in a template, and what a documentation marks as code.
NOT_PROSE = re.compile(r"{{.*?}}|\b[A-Z]{1,2}\([^)]*\)|aliases: \[.*?\]", re.S)


def strings(node):
    """All strings in a document."""
    if isinstance(node, str):
        return [node]
    children = node.values() if isinstance(node, dict) else node if isinstance(node, list) else ()
    return [text for child in children for text in strings(child)]


def strings_of(path):
    """What a file may show: messages, descriptions and names. No comments."""
    if path.suffix == ".yml":
        return strings(yaml.safe_load(path.read_text(encoding="utf-8")))
    if path.suffix == ".j2":
        return [" ".join(re.sub(r"(?s:{#.*?#})|#.*", "", path.read_text(encoding="utf-8")).split())]
    tree = ast.parse(path.read_text(encoding="utf-8"))
    comments = {id(node.value) for node in ast.walk(tree) if isinstance(node, ast.Expr)}
    constants = [node for node in ast.walk(tree) if isinstance(node, ast.Constant) and id(node) not in comments]
    return [node.value for node in constants if isinstance(node.value, str)]


def test_messages_descriptions_and_names_have_the_words_of_the_glossary():
    paths = [*CODE, ROOT / "meta" / "variables.yml", *ROOT.glob("molecule/**/*.yml")]
    found = []
    for path in paths:
        texts = [NOT_PROSE.sub("", text) for text in strings_of(path)]
        for word, replaced in REPLACED.items():
            hits = [hit for text in texts if " " in text for hit in re.finditer(r"\b(%s)\b" % replaced, text, re.I)]
            found += ["%s: '%s' in '%s'. Say %s." % (path.relative_to(ROOT), hit[0], hit.string[:80], word) for hit in hits]
    assert len(paths) > 100 and found == []


def names(node):
    """Of the plays and tasks in a playbook or a file of tasks."""
    if isinstance(node, list):
        return [name for entry in node for name in names(entry)]
    if not isinstance(node, dict):
        return []
    inner = [names(node.get(key)) for key in ("tasks", "pre_tasks", "post_tasks", "handlers", "block", "rescue", "always")]
    return [node.get("name", ""), *(name for found in inner for name in found)]


def test_names_of_plays_and_tasks_make_sense_alone():
    """In a log nothing tells what "it" is."""
    folders = ("playbooks", "roles/*/tasks", "roles/*/handlers", "molecule/*", "docs/site/examples", "tests/sandbox/playbooks")
    found = [name for folder in folders for path in ROOT.glob(folder + "/*.yml") for name in names(yaml.safe_load(path.read_text(encoding="utf-8")))]
    assert len(found) > 200 and [name for name in found if re.search(r"\b(it|them|who|nobody)\b", name, re.I)] == []
