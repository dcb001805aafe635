# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What README and the manual tell users to run."""

from __future__ import annotations

import re
import shlex
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PLACEHOLDER, CART = "GROUP:ARTIFACT:VERSION", "org.example:cart:1.0.0"


def commands() -> dict[str, list[str]]:
    """Return each playbook in the tables of docs/site/playbooks.md, with its first options."""
    text = (ROOT / "docs/site/playbooks.md").read_text(encoding="utf-8").replace(PLACEHOLDER, CART)
    table = text.partition("\n## Tasks\n")[2].partition("\n## ")[0]
    cells = " ".join(row.split(" | ")[-1] for row in table.splitlines() if row[:2] == "| ")
    found = [shlex.split(words) for words in re.findall(r"`([a-z_]+(?: -e [^`]+)?)`", cells)]
    return {play: options for play, *options in reversed(found)}


def save_play(folder: Path, text: str) -> str:
    """Save the play of README that contains the text, and return the name of the file."""
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    (play,) = (block for block in re.findall(r"```yaml\n(.*?)```", readme, re.S) if text in block)
    (folder / "readme.yml").write_text(play, encoding="utf-8")
    return "readme.yml"
