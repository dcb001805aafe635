# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Renews what pages and roles repeat: examples, variables, defaults and the table of contents."""

from __future__ import annotations

import re
from pathlib import Path

from role_specs import role_files
from tables import ROLES, readme, variables_page

ROOT = Path(__file__).resolve().parents[2]
SITE = ROOT / "docs" / "site"
EXAMPLE = re.compile(r"^(<!-- example: (\S+) -->\n```\w*\n).*?^```$", re.M | re.S)
LICENCE = re.compile(r"\A.*?SPDX-License-Identifier: \S+\n+(---\n)?", re.S)
LINK_TARGET = re.compile(r"(?<=\]\()[^)]+")


def with_examples(page: Path) -> str:
    """The page, with FILE in the code block below each ``<!-- example: FILE -->``."""

    def block(match: re.Match) -> str:
        example = (page.parent / match[2]).read_text(encoding="utf-8")
        return f"{match[1]}{LICENCE.sub('', example)}```"

    return EXAMPLE.sub(block, page.read_text(encoding="utf-8"))


def contents() -> list[str]:
    """The lines of the manual's table of contents."""
    return re.findall(r"^\|.*\n", (SITE / "index.md").read_text(encoding="utf-8"), re.M)


def outdated_pages() -> dict[Path, str]:
    """The pages that differ from their sources, each with its right text."""
    pages = {page: with_examples(page) for page in ROOT.glob("docs/**/*.md")}
    pages.update({page: readme(page.parent) for page in ROLES.glob("*/README.md")})
    pages[SITE / "variables.md"] = variables_page()
    return outdated(pages)


def outdated(texts: dict[Path, str]) -> dict[Path, str]:
    return {
        path: text
        for path, text in texts.items()
        if not path.exists() or path.read_text(encoding="utf-8") != text
    }


def write(texts: dict[Path, str]) -> None:
    for path, text in texts.items():
        path.write_text(text, encoding="utf-8")
        print(f"Updated {path.relative_to(ROOT)}")


def update_files() -> None:
    write(outdated(role_files(ROLES)))  # first, because the pages read them
    write(outdated_pages())
