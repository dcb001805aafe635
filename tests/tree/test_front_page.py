# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What README repeats from the manual equals its source: the figures, and the first cluster.

A row under "Figures" links to the section of its source, and names each of its rows in that
section's table by the first cells: ``<!-- row: CELL; CELL -->``. A figure is ``7`` or ``2 to 7``.
That of a count may continue with ``of 1,745``, or with ``of about 11,000`` for several runs.
The runs that met the limits are those that the source counts under "succeeded".
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
README = (ROOT / "README.md").read_text(encoding="utf-8")
SOURCE = re.compile(r"\]\((docs/real\.md|docs/site/benchmarks\.md)#([\w-]+)\)")
ROW = re.compile(r"<!-- row: (.*?) -->")
FIGURE = re.compile(r"(?P<low>\d+)(?: to (?P<high>\d+))?(?: of (?P<about>about )?(?P<whole>\d+))?")
MET = "runs that met the limits"
# README's columns, and those of the source.
COUNTS = {"failed requests": "failed requests", "lost messages": "never arrived"}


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


def source_of(item: str) -> str:
    """Return the section to which an item links."""
    ((path, anchor),) = SOURCE.findall(item)
    return sections((ROOT / path).read_text(encoding="utf-8"))[anchor]


def rows_in_source(item: str) -> list[dict[str, str]]:
    """Return the rows that an item names, each by the headings of its table."""
    head, *lines = re.findall(r"^\| (.*) \|$", source_of(item), re.M)
    rows = []
    for name in ROW.findall(item):
        named = [line for line in lines if line.startswith(name.replace("; ", " | ") + " | ")]
        assert len(named) == 1, f"The source has {len(named)} rows that begin with: {name}"
        rows.append(dict(zip(head.split(" | "), named[0].split(" | "), strict=True)))
    return rows


def numbers(cell: str) -> list[int]:
    return [int(digits) for digits in re.findall(r"\d+", cell)]


def read_figure(cell: str) -> tuple[int, int, re.Match[str]]:
    figure = FIGURE.fullmatch(cell.replace(",", ""))
    assert figure, f"This is no figure: {cell}"
    return int(figure["low"]), int(figure["high"] or figure["low"]), figure


def is_range_of_seconds(cell: str, rows: list[dict[str, str]]) -> bool:
    """A source has the median and the slowest run, which tell the quicker of two runs."""
    low, high, _figure = read_figure(cell)
    medians, slowest = zip(*(numbers(row["seconds"]) for row in rows), strict=True)
    if any(numbers(row["succeeded"])[1] > 2 for row in rows):
        return high == max(slowest) and low <= min(medians)
    quickest = min(2 * median - longest for median, longest in zip(medians, slowest, strict=True))
    return high == max(slowest) and abs(low - quickest) <= 1


def is_range_of_count(cell: str, totals: list[str], runs: int) -> bool:
    """A source has only the sum of its runs."""
    low, high, figure = read_figure(cell)
    part, whole = map(sum, zip(*map(numbers, totals), strict=True))
    fits_sum = high + low * (runs - 1) <= part <= low + high * (runs - 1)
    usual_whole = pytest.approx(whole / runs, rel=0.1 if figure["about"] else 0)
    return fits_sum and (not figure["whole"] or int(figure["whole"]) == usual_whole)


def differing_columns(cells: list[str], rows: list[dict[str, str]]) -> list[str]:
    said_runs, seconds, *counts = cells
    met = sum(numbers(row["succeeded"])[0] for row in rows)
    runs = sum(numbers(row["succeeded"])[1] for row in rows)
    fits = {MET: said_runs == f"{met} of {runs}", "seconds": is_range_of_seconds(seconds, rows)}
    for column, cell in zip(COUNTS, counts, strict=True):
        fits[column] = is_range_of_count(cell, [row[COUNTS[column]] for row in rows], runs)
    return [column for column, does_fit in fits.items() if not does_fit]


def test_each_change_of_members_has_one_row():
    verbs = [re.match(r"\[(\w+)", item)[1] for item in figure_items()]
    assert verbs == ["Restart", "Grow", "Shrink", "Replace"]


def test_the_columns_have_the_names_by_which_they_are_compared():
    columns = " | ".join(["change", MET, "seconds", *COUNTS])
    assert f"\n| {columns} |\n" in sections(README)["figures"]


@pytest.mark.parametrize("item", figure_items(), ids=lambda item: item[1:8])
def test_a_figure_agrees_with_its_source(item):
    rows = rows_in_source(item)
    assert differing_columns(item.split(" | ")[1:], rows) == [], f"The source has: {rows}"


@pytest.mark.parametrize(
    ("cells", "differing"),
    [
        ("1 of 2 | 247 to 299 | 0 to 2 of about 11,000 | 7 to 70", []),
        ("1 of 1 | 247 to 299 | 0 to 2 | 7 to 70", [MET]),
        ("2 of 2 | 247 to 299 | 0 to 2 | 7 to 70", [MET]),
        ("1 of 2 | 247 to 273 | 0 to 2 | 7 to 70", ["seconds"]),
        ("1 of 2 | 200 to 299 | 0 to 2 | 7 to 70", ["seconds"]),
        ("1 of 2 | 247 to 299 | 0 to 2 of about 22,000 | 7", list(COUNTS)),
    ],
)
def test_a_range_without_the_worst_run_would_be_found(cells, differing):
    row = {
        "succeeded": "1 of 2; in 1: too many lost messages",
        "seconds": "273, 299",
        "failed requests": "2 of 22004",
        "never arrived": "77 of 11379",
    }
    assert differing_columns(cells.split(" | "), [row]) == differing


@pytest.mark.parametrize("mark", ["ansible-galaxy", "collections:", "[defaults]", "aether_nodes:"])
def test_the_manual_has_the_same_first_cluster(mark):
    (block,) = [block for block in re.findall(r"```\w+\n.*?```", README, re.S) if mark in block]
    assert block in (ROOT / "docs/site/first-cluster.md").read_text(encoding="utf-8")
