# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual can be read in the repository, without a build."""

from __future__ import annotations

import re

from generated import LINK_TARGET, ROOT, contents, outdated_pages, with_examples

MANUAL = sorted(ROOT.glob("docs/**/*.md"))
MAPS = [ROOT / "playbooks" / "README.md", ROOT / "tests" / "README.md"]
PAGES = {
    page: page.read_text(encoding="utf-8")
    for page in [*MANUAL, *ROOT.glob("*.md"), *ROOT.glob("roles/*/README.md"), *MAPS]
}
ONLY_FOR_SPHINX = re.compile(r"^ *(?:```|:::)\{\w.*|(?<!\S)\{[\w-]+\}`\w.*|^\(\w+\)=$", re.M)


def prose(page):
    return re.sub(r"```.*?```", "", PAGES.get(page, ""), flags=re.S)


def anchors(page):
    """What GitHub makes of the page's headings."""
    headings = re.findall(r"^#+ (.*)", prose(page).lower(), re.M)
    return {re.sub(r"[^\w -]", "", heading).replace(" ", "-") for heading in headings}


def test_examples_variables_and_contents_equal_their_sources():
    assert list(outdated_pages()) == [], "run bin/docs --update"


def test_an_example_is_shown_without_its_licence(tmp_path):
    (tmp_path / "a.yml").write_text("# SPDX-License-Identifier: X\n---\nnew: '\\1'\n")
    (tmp_path / "page.md").write_text("<!-- example: a.yml -->\n```yaml\nold\n```\n")
    assert with_examples(tmp_path / "page.md").endswith("-->\n```yaml\nnew: '\\1'\n```\n")


def test_no_page_has_markup_that_needs_a_build():
    assert [markup for text in PAGES.values() for markup in ONLY_FOR_SPHINX.findall(text)] == []


def test_links_lead_to_files_and_headings():
    broken = []
    for page in PAGES:
        text = re.sub(r"`[^`]*`", "", prose(page))
        for path, anchor in re.findall(r"\]\((?!https?:)([^)#\s]*)#?([^)]*)\)", text):
            target = (page.parent / path).resolve() if path else page
            if not target.exists() or (anchor and anchor not in anchors(target)):
                broken.append(f"{page.relative_to(ROOT)}: {path}#{anchor}")
    assert broken == []


def test_every_page_is_in_the_table_of_contents():
    listed = [target.removeprefix("../") for target in LINK_TARGET.findall("".join(contents()))]
    assert sorted([*listed, "index.md"]) == sorted(page.name for page in MANUAL)


def test_the_table_of_contents_calls_each_page_by_its_title():
    """The site's sidebar shows the titles, so a page would have two names."""
    for name, target in re.findall(r"\[(.*?)\]\((.*?)\)", "".join(contents())):
        page = (ROOT / "docs" / "site" / target).resolve()
        assert re.search(r"^# (.*)", PAGES[page], re.M)[1] == name
