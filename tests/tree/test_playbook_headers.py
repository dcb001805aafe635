# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The header of a playbook that changes members lists its phases, and names files that exist."""

import re
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[2]
PLAYBOOKS = (
    "add_node",
    "change_members",
    "recover",
    "remove_node",
    "replace_node",
    "rolling_reboot",
    "rolling_restart",
    "site",
    "upgrade",
)
PATH = re.compile(r"\b(?:playbooks|roles|plugins)/[\w/]+\.\w+")
NAMED_PLAY = re.compile(rf'"([^"]+)" in ({PATH.pattern})')


def header(playbook: str) -> str:
    """Return the comment between the document marker and the first play."""
    text = (ROOT / "playbooks" / f"{playbook}.yml").read_text(encoding="utf-8")
    return text.partition("\n---\n")[2].partition("\n- ")[0]


def play_names(path: str) -> list[str]:
    return [play["name"] for play in yaml.safe_load((ROOT / path).read_text(encoding="utf-8"))]


@pytest.mark.parametrize("playbook", PLAYBOOKS)
def test_each_phase_names_a_file(playbook: str) -> None:
    listing = header(playbook).partition("# Phases, each with its files:\n")[2]
    phases = re.split(r"(?m)^# \d+\. ", listing)[1:]
    assert phases
    assert [phase for phase in phases if not PATH.search(phase)] == []


@pytest.mark.parametrize("playbook", PLAYBOOKS)
def test_the_named_files_and_plays_exist(playbook: str) -> None:
    text = header(playbook)
    assert [path for path in PATH.findall(text) if not (ROOT / path).is_file()] == []
    assert [name for name, path in NAMED_PLAY.findall(text) if name not in play_names(path)] == []
