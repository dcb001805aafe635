# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""ansible-doc prints no markup. validate-modules accepts some that it cannot render."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest
import yaml
from ansible.cli.doc import DocCLI

ROOT = Path(__file__).resolve().parents[2]
DOCUMENTED = (
    "plugins/callback/*.py",
    "plugins/doc_fragments/*.py",
    "plugins/filter/*.yml",
    "plugins/lookup/*.py",
    "plugins/modules/*.py",
    "roles/*/meta/argument_specs.yml",
)
MARKUP = re.compile(r"ignore:|\b(RV|[BCEILMOPRUV])\(|``")
FOREIGN_LINK = re.compile(r"(?:\b[MP]\(|- (?:module|plugin): )(?!pragmatica\.aether\.)[\w.]+")


def documents(path):
    source = path.read_text(encoding="utf-8")
    if path.suffix == ".yml":
        return [source]
    constants = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Constant)]
    return [node.value for node in constants if "description:" in str(node.value)]


@pytest.mark.parametrize("pattern", DOCUMENTED)
def test_all_markup_is_rendered(pattern):
    printed = [
        (str(path.relative_to(ROOT)), DocCLI.tty_ify(token.value))
        for path in ROOT.glob(pattern)
        for document in documents(path)
        for token in yaml.scan(document)
        if isinstance(token, yaml.ScalarToken)
    ]
    assert printed
    assert [(name, text) for name, text in printed if MARKUP.search(text)] == []


@pytest.mark.parametrize("pattern", DOCUMENTED)
def test_no_link_leads_to_a_plugin_of_another_collection(pattern):
    """bin/docs fails over such a link, because the site has no page for it."""
    texts = [document for path in ROOT.glob(pattern) for document in documents(path)]
    assert FOREIGN_LINK.findall("\n".join(texts)) == []
