# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An answer is parsed as it is, and cleaned only for people."""

from __future__ import annotations

import json

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.untrusted import (
    DEEPEST,
    HIDDEN,
    MOST_VALUES,
    Cleaner,
    parse_answer,
    without_controls,
)
from hypothesis import given
from hypothesis import strategies as st

KEY = "0123456789abcdef"


@given(st.text(), st.text())
def test_a_text_is_one_printable_line_without_secrets(before, after):
    cleaned = Cleaner([KEY]).text(before + KEY + after)
    assert cleaned.isprintable() and KEY not in cleaned and HIDDEN in cleaned


def test_text_that_is_harmless_stays_as_it_is():
    text = "Größe: 3 – org.example:shop:1.0.0 日本"
    assert Cleaner([KEY]).text(text) == text


def test_a_secret_is_removed_however_json_writes_it():
    escaped = "".join("\\u%04x" % ord(c) for c in KEY)
    document = parse_answer(('{"a": "%s", "%s": ["x%sx"]}' % (escaped, KEY, KEY)).encode())
    assert document == {"a": KEY, KEY: ["x%sx" % KEY]}
    assert Cleaner([KEY]).document(document) == {"a": HIDDEN, HIDDEN: ["x%sx" % HIDDEN]}


def test_control_characters_that_aether_does_not_escape_are_read():
    assert parse_answer(b'{"a\x00": "\x1b[1m\\t"}') == {"a\x00": "\x1b[1m\t"}


def test_a_result_keeps_its_lines_and_letters_but_controls_no_terminal():
    harmless = "a\tb\n10\xa0\u20ac \U0001f469\u200d\U0001f4bb"
    assert without_controls(harmless + "\r\x1b\x9b\u202e") == harmless + " " + "\ufffd" * 3


def test_a_short_secret_does_not_change_names():
    assert Cleaner(["admin"]).text("org.example:admin-ui:1.0.0") == "org.example:admin-ui:1.0.0"


@pytest.mark.parametrize(
    "text",
    [
        "NaN",
        "[Infinity]",
        "[-Infinity]",
        "[1e999]",
        "1" * 5000,
        "[" * 100_000,
        "[" * (DEEPEST + 1) + "]" * (DEEPEST + 1),
        "[%s]" % ",".join(["{}"] * MOST_VALUES),
        "{",
    ],
)
def test_what_is_not_worth_reading_is_refused(text):
    with pytest.raises(ValueError):
        parse_answer(text.encode())


def test_half_a_character_becomes_a_whole_one():
    document = parse_answer(b'{"id": "n1\\ud800"}')
    assert json.dumps(document, ensure_ascii=False).encode() == '{"id": "n1\ufffd"}'.encode()
