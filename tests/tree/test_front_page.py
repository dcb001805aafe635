# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What README repeats from the manual equals its source: the figures, and the first cluster.

A row under "Figures" links to the section of its source, and names a row of that section's table
by its first cells: ``<!-- row: CELL; CELL -->``. Its figures have the source's order.
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
README = (ROOT / "README.md").read_text(encoding="utf-8")
SOURCE = re.compile(r"\]\((docs/real\.md|docs/site/benchmarks\.md)#([\w-]+)\)")
ROW = re.compile(r"<!-- row: (.*) -->")


def sections(page: str) -> dict[str, str]:
    """Split a page at its headings. The keys are their anchors."""
    by_anchor = {}
    for section in page.split("\n## ")[1:]:
        heading, _, text = section.partition("\n")
        by_anchor[re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")] = text
    return by_anchor


def figure_items() -> list[str]:
    _head, *rows = re.findall(r"^\| (.*) \|$", sections(README)["figures"], re.M)
    return rows


def values_in_source(item: str) -> list[str]:
    """Return the values of the row that an item names. A cell may have several."""
    ((path, anchor),) = SOURCE.findall(item)
    name = ROW.search(item)[1].replace("; ", " | ")
    section = sections((ROOT / path).read_text(encoding="utf-8"))[anchor]
    rows = re.findall(rf"^\| {re.escape(name)} \| (.*) \|$", section, re.M)
    assert len(rows) == 1, f"{path}#{anchor} has {len(rows)} rows that begin with: {name}"
    return re.split(r" \| |[,;] ", rows[0])


def test_the_figures_cover_the_four_changes_of_members():
    verbs = {item.removeprefix("[").split()[0] for item in figure_items()}
    assert verbs == {"Grow", "Shrink", "Replace", "Recover"}


@pytest.mark.parametrize("item", figure_items(), ids=lambda item: item[1:30])
def test_a_figure_equals_its_source(item):
    figures = [figure.replace(",", "") for figure in item.split(" | ")[1:]]
    values = values_in_source(item)
    assert figures
    later_values = iter(values)
    differing = [figure for figure in figures if figure not in later_values]
    assert differing == [], f"The source has: {values}"


@pytest.mark.parametrize("mark", ["ansible-galaxy", "[defaults]", "aether_nodes:"])
def test_the_manual_has_the_same_first_cluster(mark):
    (block,) = [block for block in re.findall(r"```\w+\n.*?```", README, re.S) if mark in block]
    assert block in (ROOT / "docs/site/first-cluster.md").read_text(encoding="utf-8")
