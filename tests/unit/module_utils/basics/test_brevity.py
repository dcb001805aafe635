# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What people read is short, and says what was left out. Data of a task that succeeds is whole."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.basics import brevity

MANY = ["org.example:part-%d:1.0.0" % number for number in range(9000)]


def test_a_long_sentence_keeps_its_end():
    text = brevity.cut("n1 lacks %s. Run site.yml." % ", ".join(MANY))
    assert text.startswith("n1 lacks") and text.endswith("Run site.yml.")
    assert len(text) < 1100 and "characters left out" in text


def test_a_table_keeps_its_first_and_last_lines():
    table = brevity.brief({"table": ["MEMBER", *MANY, "3 of 3 healthy"]})["table"]
    assert table[0] == "MEMBER" and table[-1] == "3 of 3 healthy" and len("".join(table)) < 12_100
    assert any("characters left out" in line for line in table)
    assert brevity.brief({"table": MANY[:150]})["table"] == MANY[:150]


def test_data_stays_whole():
    result = {"document": {"slices": MANY}, "plan": {"steps": MANY}, "unsettled": MANY}
    brief = brevity.brief(result)
    assert brief["document"] == result["document"] and brief["plan"] == result["plan"]
    assert len(brief["unsettled"]) < 500
