# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Builds the pages of docs/ as a site, with a reference by antsibull-docs.

A warning of any of the tools is an error. The result is in .dev/docs/html.
"""

from __future__ import annotations

import argparse
import re
import shutil
import sys
from pathlib import Path

import environments
from environments import ROOT
from generated import LINK_TARGET, SITE, contents, update_files

PLACE = ROOT / ".dev" / "docs"
SETTINGS = {
    "project": "pragmatica.aether",
    "author": "Contributors to the pragmatica.aether project",
    "copyright": "Contributors to the pragmatica.aether project",
    "extensions": ["myst_parser", "sphinx_antsibull_ext"],
    "html_theme": "furo",
    "html_title": "pragmatica.aether",
    "html_show_sphinx": False,
    "html_copy_source": False,
    "html_show_sourcelink": False,
    "myst_heading_anchors": 3,
    "nitpicky": True,
    "nitpick_ignore": [
        ("envvar", n) for n in ("ANSIBLE_DISPLAY_SKIPPED_HOSTS", "ANSIBLE_SHOW_CUSTOM_STATS")
    ],
    "smartquotes": False,
    "highlight_language": "none",
    "myst_enable_extensions": ["colon_fence"],
    "html_css_files": ["site.css"],
    "html_static_path": ["_static"],
}
CSS = """@media (max-width: 30em) { h1 { font-size: 1.9rem; } }
.sidebar-brand-text { font-size: 1.2rem; }
table.docutils td { vertical-align: top; }
table.docutils td pre { white-space: pre-wrap; }
table.docutils td:first-child code { overflow-wrap: anywhere; }
table.docutils td:first-child code:first-of-type { white-space: nowrap; }
.highlight-bash pre { white-space: pre-wrap; }
/* Furo has its own table of contents, and paints that of antsibull-docs as an error. */
article .contents { display: none; }
section[id^="pragmatica-aether-"] > h1 { font-size: 1.6rem; }
"""
LINK = re.compile(r"(?<!!)\[([^\]]+)\]\(([\w./-]+)(#[^)]*)?\)")
PRIVATE_ENTRY = re.compile(r"^(\* .*pragmatica\.aether\._.*| +_\w+)\n", re.M)
EMPTY_SECTION = re.compile(r"^[\w ]+\n~+\n+\.\. toctree::\n( +:.*\n)+\n+(?=\S|\Z)", re.M)


def for_sphinx(page: Path) -> str:
    """A page of the repository for the site, where all pages are in one folder."""

    def link(match: re.Match) -> str:
        text, path, anchor = match.groups("")
        target = (page.parent / path).resolve()
        name = text.replace("`", "")
        if target.parent == ROOT / "plugins" / "modules":
            return f"{{ansplugin}}`{name} <pragmatica.aether.{target.stem}#module>`"
        if target.match("roles/*/README.md"):
            return f"{{ansplugin}}`{name} <pragmatica.aether.{target.parent.name}#role>`"
        if target.is_relative_to(SITE):
            return f"[{text}]({target.relative_to(SITE)}{anchor})"
        if target.match("docs/*.md"):
            return f"[{text}]({target.name}{anchor})"
        return f"{text} (see `{target.relative_to(ROOT)}`)"

    text = LINK.sub(link, page.read_text(encoding="utf-8"))
    # The reference of antsibull-docs links to these labels.
    return re.sub(r"<!-- label: (\w+) -->", r"(\1)=", text)


def sidebar() -> str:
    """A toctree for each row of the table of contents."""
    lines = []
    for row in contents()[2:]:
        topic = row.split("|")[1].strip()
        pages = [Path(target).stem for target in LINK_TARGET.findall(row)]
        if topic == "Reference":
            pages.append("Modules, roles, filters <reference/index>")
        lines += ["", "```{toctree}", ":hidden:", f":caption: {topic}", *pages, "```", ""]
    return "\n".join(lines)


def succeeds(*words: str) -> bool:
    """Run a tool, and print what it says. Any output counts as a failure."""
    collections = str(ROOT / ".dev" / "collections")
    code, text = environments.tools().run(*words, ANSIBLE_COLLECTIONS_PATH=collections)
    if code != 0 or text.strip():
        print(text, file=sys.stderr)
        return False
    return True


def remove_private_plugins(reference: Path) -> None:
    """Delete their pages, and their lines in the index. All lookups are private."""
    for page in reference.glob("_*.rst"):
        page.unlink()
    index = reference / "index.rst"
    text = PRIVATE_ENTRY.sub("", index.read_text(encoding="utf-8"))
    index.write_text(EMPTY_SECTION.sub("", text), encoding="utf-8")


def build_site() -> int:
    shutil.rmtree(PLACE, ignore_errors=True)
    source = PLACE / "source"
    shutil.copytree(SITE, source)
    (source / "_static").mkdir()
    (source / "_static" / "site.css").write_text(CSS, encoding="utf-8")
    for page in [*SITE.glob("*.md"), *SITE.parent.glob("*.md")]:
        text = for_sphinx(page) + (sidebar() if page.stem == "index" else "")
        (source / page.name).write_text(text, encoding="utf-8")
    (source / "conf.py").write_text(
        "".join("%s = %r\n" % item for item in SETTINGS.items()), encoding="utf-8"
    )
    reference = source / "reference"
    reference.mkdir()
    describe = ("collection", "--use-current", "--squash-hierarchy", "--fail-on-error")
    if not succeeds("antsibull-docs", *describe, "--dest-dir", str(reference), "pragmatica.aether"):
        return 1
    remove_private_plugins(reference)
    strict = ("-q", "-W", "--keep-going")
    if not succeeds("sphinx-build", *strict, "-j2", "-b", "html", str(source), str(PLACE / "html")):
        return 1
    print(PLACE / "html" / "index.html")
    return 0


def main() -> int:
    parser = argparse.ArgumentParser(prog="bin/docs", description=__doc__)
    only = "only renew the generated parts of pages, argument specs and defaults"
    parser.add_argument("--update", action="store_true", help=only)
    options = parser.parse_args()
    update_files()
    return 0 if options.update else build_site()


if __name__ == "__main__":
    sys.exit(main())
