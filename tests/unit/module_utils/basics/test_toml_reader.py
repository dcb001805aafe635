# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The reader for Python 3.9 and 3.10 is compared with tomllib."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics import toml_reader
from hypothesis import given, settings
from hypothesis import strategies as st

tomllib = pytest.importorskip("tomllib")
ROOT = Path(__file__).resolve().parents[4]
DOCUMENT = "\n".join(
    [
        'id = "a#b\\t\\"\\u00e9\\U0001F600\\\\" # comment',
        "'a.b' . \"\" . c-1 = 'C:\\new'",
        'long = """\none \\  \n   two\n[no.header]\n"" \\""""""',
        "raw = '''\n\\n '' x'''''",
        "empty = ['', \"\", '''''', \"\"\"\"\"\", [], {}]",
        "numbers = [0, -1, +1_000, 0xdead_BEEF, 0o17, 0b11, 1.5, -2e-3, 1_0.0E+2, -inf, nan]",
        "nested = [ # comment\n  [true, false],\n  { a.b = 1, c = { d = [2] } },\n]",
        "[[slices]]\r\ninstances=2\r\n[slices.more]\nx = 1\n[[slices.list]]",
        "  [[ slices ]] # comment\n[slices.more]\n1 = 2",
        "[x.y.z]\n[x]\ntrue = false",
    ]
)


def assert_same(text):
    """As JSON, where 1 differs from 1.0 and from true."""
    assert json.dumps(toml_reader.loads(text)) == json.dumps(tomllib.loads(text))


def test_every_kind_of_value_and_real_files():
    files = [ROOT / "pyproject.toml", *ROOT.glob("tests/**/*.toml"), *ROOT.glob("docs/**/*.toml")]
    for text in (DOCUMENT, "", *(file.read_text(encoding="utf-8") for file in files)):
        assert_same(text)


@pytest.mark.parametrize("moment", ["2026-01-31", "07:32:00.5", "2026-01-31 07:32:00+01:00"])
def test_dates_and_times_stay_text(moment):
    assert toml_reader.loads(f"at = [{moment}]") == {"at": [moment]}


@pytest.mark.parametrize(
    "text",
    [
        *("a", "a =", "= 1", "a = 1 b = 2", "a = 01", "a = 1.", "a = 0x_", "a = truer"),
        *('a = "x', 'a = """x\n', "a = 'x\n'", 'a = "\\q"', 'a = "\\UFFFFFFFF"'),
        *("a = [1\n", "a = [1 2]", "a = [,]", "a = {b = 1", "[a", "[[a]", "[]"),
        *("a = 1\na = 2", "[a]\n[a]", "a = 1\n[a]", "a = 1\na.b = 2", "[a]\n[[a]]", "[[a]]\n[a]"),
    ],
)
def test_mistakes_are_refused(text):
    with pytest.raises(tomllib.TOMLDecodeError):
        tomllib.loads(text)
    with pytest.raises(toml_reader.TOMLDecodeError, match=r"\(at line \d\)"):
        toml_reader.loads(text)


@settings(max_examples=300, deadline=None)
@given(
    st.integers(0, len(DOCUMENT)), st.integers(0, 3), st.text("\"'\\[]{}.,=# \n0e_a", max_size=3)
)
def test_a_changed_document_is_read_as_tomllib_does(start, removed, added):
    text = DOCUMENT[:start] + added + DOCUMENT[start + removed :]
    try:
        assert_same(text)
    except toml_reader.TOMLDecodeError:
        with pytest.raises(tomllib.TOMLDecodeError):
            tomllib.loads(text)
    except tomllib.TOMLDecodeError:
        pass  # the reader may accept more
