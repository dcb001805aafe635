# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lines that somebody added to a file of the collection stay."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.shared_file import (
    BEGIN,
    END,
    FORMER,
    with_lines,
)

OURS = 'A="1"\nB="2"\n'
BLOCK = BEGIN + OURS + END


@pytest.mark.parametrize(
    "text, others",
    [
        ("", ""),
        ("MINE=1", "MINE=1\n"),
        ("MINE=1\n" + BEGIN + 'OLD="1"\n' + END + "TOO=1\n", "MINE=1\nTOO=1\n"),
        ("X=1\n" + FORMER + 'A="0"\nC="0"\nMINE=1\nD="4"\n', 'X=1\nMINE=1\nD="4"\n'),
        (FORMER + 'B="0"\nA="mine"\n', 'A="mine"\n'),
        (FORMER + 'B="0"\nB="mine"\n', 'B="mine"\n'),
    ],
)
def test_own_lines_stay(text, others):
    """The last line of a variable counts, so those of the inventory come last."""
    assert with_lines(text, OURS) == others + BLOCK
    assert with_lines(text, "") == others
    assert with_lines(with_lines(text, OURS), OURS) == others + BLOCK


@pytest.mark.parametrize(
    "names",
    [
        ["HTTP_PROXY", "HTTPS_PROXY"],
        ["http_proxy", "TZ"],
        ["HTTP_PROXY", "http_proxy", "no_proxy"],
        ["DB_PASSWORD", "DBNAME"],
        ["LOG_LEVEL", "LOGDIR"],
    ],
)
def test_no_line_of_the_first_release_stays(names):
    """It sorted them as Jinja does."""
    assert with_lines(FORMER + "".join('%s="old"\n' % name for name in names), OURS) == BLOCK


def test_a_block_without_its_end_is_ours_to_the_end():
    assert with_lines(BEGIN + 'A="1"\n', OURS) == BLOCK
