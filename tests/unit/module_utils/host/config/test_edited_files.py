# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A managed file that was edited on the host is copied before it is replaced."""

from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.edited_files import (
    keep_copies,
)


@pytest.fixture
def rules(tmp_path):
    return tmp_path / "rules.yml"


def play(rules, text, writes=True, **options):
    copies = keep_copies({str(rules): text}, str(rules.parent / "etc/written.json"), **options)
    if writes:
        rules.write_text(text)
    return copies


def test_changes_of_the_collection_need_no_copy_even_after_an_interruption(rules):
    assert play(rules, "one") == []
    assert play(rules, "two", writes=False) == []
    assert play(rules, "three") == []
    assert play(rules, "three") == []


@pytest.mark.parametrize("edit", [b"one, and ours", b"on", b"one\xff"])
def test_each_edit_is_kept_and_named(rules, edit):
    play(rules, "one")
    for _time in range(2):
        rules.write_bytes(edit)
        (copy,) = play(rules, "one")
        assert f"{rules} was edited" in copy.sentence()
        assert Path(copy.path).read_bytes() == edit
        assert Path(copy.path).stat().st_mode & 0o777 == 0o600
    assert play(rules, "two") == []


def test_a_dry_run_names_a_file_without_a_record_and_writes_nothing(rules):
    rules.write_text("ours")
    (copy,) = play(rules, "one", writes=False, is_dry_run=True)
    assert "was edited" in copy.sentence()
    assert list(rules.parent.iterdir()) == [rules]
