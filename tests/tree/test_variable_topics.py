# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The page of variables lists each variable under exactly one topic."""

import re

import pytest
from tables import by_topic, declared_variables, variables_page

NAMES = ["aether_jar", "aether_keeper_dir", "aether_keeper_port"]


def test_the_page_has_one_row_for_each_variable() -> None:
    rows = re.findall(r"^\| `(\w+)`<br>", variables_page(), re.M)
    assert sorted(rows) == sorted(declared_variables())


def test_a_pattern_stands_for_all_variables_that_match() -> None:
    topics = by_topic({"Keepers": ["aether_keeper_*"], "JARs": ["aether_jar"]}, NAMES)
    assert topics == {"Keepers": NAMES[1:], "JARs": ["aether_jar"]}


@pytest.mark.parametrize(
    ("patterns", "problem"),
    [
        ({"A": ["aether_keeper_*"]}, "aether_jar is in no topic"),
        ({"A": NAMES, "B": ["aether_jar"]}, "aether_jar is listed more than once"),
        ({"A": ["aether_*", "aether_jar"]}, "aether_jar is listed more than once"),
        ({"A": [*NAMES, "aether_gone"]}, "aether_gone is no variable"),
    ],
)
def test_wrong_topics_are_refused(patterns: dict[str, list[str]], problem: str) -> None:
    with pytest.raises(ValueError, match=problem):
        by_topic(patterns, NAMES)
