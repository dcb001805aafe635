# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the documentation as a site: pages of docs/site and docs, a reference by antsibull-docs, and a page of variables that is made from the code itself.

A warning of any of the tools is an error. The result is in .dev/docs/html.
"""

from __future__ import annotations

import re
import shutil
import sys
from pathlib import Path
from typing import Dict, List

import environments
import yaml
from environments import ROOT
from tables import COLUMNS, described, table, write_readmes

PLACE = ROOT / ".dev" / "docs"
SETTINGS = {
    "project": "pragmatica.aether", "author": "Contributors to the pragmatica.aether project", "copyright": "Contributors to the pragmatica.aether project",
    "extensions": ["myst_parser", "sphinx_antsibull_ext"], "html_theme": "furo", "html_title": "pragmatica.aether", "html_show_sphinx": False,
    "html_copy_source": False, "html_show_sourcelink": False,
    "myst_heading_anchors": 3, "nitpicky": True, "nitpick_ignore": [("envvar", n) for n in ("ANSIBLE_DISPLAY_SKIPPED_HOSTS", "ANSIBLE_SHOW_CUSTOM_STATS")], "smartquotes": False, "highlight_language": "none", "myst_enable_extensions": ["colon_fence"], "html_css_files": ["site.css"], "html_static_path": ["_static"],
}
CSS = """@media (max-width: 30em) { h1 { font-size: 1.9rem; } }
.sidebar-brand-text { font-size: 1.2rem; }
table.docutils td { vertical-align: top; }
table.docutils td pre { white-space: pre-wrap; }
table.docutils td:first-child code { overflow-wrap: anywhere; }
table.docutils td:first-child code:first-of-type { white-space: nowrap; }
.idea { width: 100%; max-width: 46rem; height: auto; }
.idea rect { fill: var(--color-background-secondary); stroke: var(--color-brand-primary); }
.idea text { fill: var(--color-foreground-primary); font: 15px sans-serif; text-anchor: middle; }
.idea .small { fill: var(--color-foreground-secondary); font-size: 12px; }
.idea path { stroke: var(--color-brand-primary); stroke-width: 2; fill: none; marker-end: url(#arrow); }
"""


def main() -> int:
    write_readmes()
    tools = environments.tools()
    shutil.rmtree(PLACE, ignore_errors=True)
    source = PLACE / "source"
    shutil.copytree(ROOT / "docs" / "site", source)
    (source / "_static").mkdir()
    (source / "_static" / "site.css").write_text(CSS, encoding="utf-8")
    for page in source.glob("*.md"):
        text = page.read_text(encoding="utf-8")
        text = re.sub(r"\[([^\]]+)\]\(\.\./\.\./README\.md[^)]*\)", r"\1 (see `README.md`)", text)
        page.write_text(text.replace("](../", "]("), encoding="utf-8")
    for name in ("security", "design", "product", "product-rc4", "keeper", "faults", "real"):
        (source / (name + ".md")).write_text(inside((ROOT / "docs" / (name + ".md")).read_text(encoding="utf-8")), encoding="utf-8")
    (source / "variables.md").write_text(variables(), encoding="utf-8")
    (source / "conf.py").write_text("".join("%s = %r\n" % item for item in SETTINGS.items()), encoding="utf-8")
    reference = source / "reference"
    reference.mkdir()
    steps = (
        ("antsibull-docs", "collection", "--use-current", "--squash-hierarchy", "--fail-on-error", "--dest-dir", str(reference), "pragmatica.aether"),
        ("sphinx-build", "-q", "-W", "--keep-going", "-j", "2", "-b", "html", str(source), str(PLACE / "html")),
    )
    for words in steps:
        code, text = tools.run(*words, ANSIBLE_COLLECTIONS_PATH=str(ROOT / ".dev" / "collections"))
        if code != 0 or text.strip():
            print(text, file=sys.stderr)
            return 1
    print(PLACE / "html" / "index.html")
    return 0


def inside(text: str) -> str:
    """The text without links to files of the repository that are no pages of the site."""
    return re.sub(r"\[([^\]]+)\]\((?!https?:|#|(?:security|design|product|product-rc4|keeper|faults|real)\.md)[^)]+\)", r"\1", text)


def used_by(row: tuple, roles: List[str]) -> tuple:
    links = ["{ansplugin}`%s <pragmatica.aether.%s#role>`" % (role[len("aether_") :], role) for role in roles]
    return row[0], "%s <br>Used by %s." % (row[1], ", ".join(links))


def variables() -> str:
    """Every variable of the roles' argument specs, with the roles that use it; then those that only plays read, from docs/variables.yml."""
    found: Dict[str, dict] = {}
    for path in sorted((ROOT / "roles").glob("*/meta/argument_specs.yml")):
        for entry in yaml.safe_load(path.read_text(encoding="utf-8"))["argument_specs"].values():
            for name, option in entry.get("options", {}).items():
                roles = found.setdefault(name, dict(option, roles=[]))["roles"]
                if path.parts[-3] not in roles:
                    roles.append(path.parts[-3])
    rows = [used_by(described(name, option), option["roles"]) for name, option in sorted(found.items())]
    parts = [
        "# Variables\n\nSet them in the inventory, or with `-e`.\n\n## Nodes and clusters\n\nAll roles share these variables. Ansible checks them before a role runs.\n\n"
        + table(COLUMNS, rows)
    ]
    for play, options in yaml.safe_load((ROOT / "docs" / "variables.yml").read_text(encoding="utf-8")).items():
        title = "Every play" if play == "every play" else "The play `%s`" % play
        parts.append("\n## %s\n\n%s" % (title, table(COLUMNS, [described(name, option) for name, option in options.items()])))
    return "".join(parts)


if __name__ == "__main__":
    sys.exit(main())
