# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The table of members names the slices, however long their names are."""

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.report import _with_slices

ROWS = [["MEMBER", "X" * 40], ["n1", "yes"], ["n2", "no"]]


def test_long_names_continue_below():
    names = ["url-shortener-analytics", "url-shortener-url-shortener"]
    lines = _with_slices(ROWS, [names, []])
    start = lines[0].index("SLICES")
    assert [line[start:] for line in lines[1:]] == [names[0] + ",", names[1], "-"]


def test_many_names_are_counted_after_three_lines():
    lines = _with_slices(ROWS, [[f"slice-number-{n}" for n in range(10, 30)], ["cart"]])
    assert len(lines) == 5
    assert lines[3].endswith("slice-number-12 and 17 more")


def test_the_indented_table_fits_into_80_columns():
    lines = _with_slices(ROWS, [["shop-billing", "shop-mail", "shop-orders", "shop-work"], []])
    assert lines[2].endswith("shop-orders, shop-work")
    assert max(len(f"  {line}") for line in lines) <= 80


def test_a_few_slices_are_all_named_in_a_narrow_column():
    names = ["shop-billing", "shop-mailing", "shop-orders", "shop-work", "shop-zones"]
    lines = _with_slices([["MEMBER", "X" * 60], ["n1", "yes"]], [names])
    assert [line.split()[-1].rstrip(",") for line in lines[1:]] == names
