# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes the links of the READMEs absolute, because Galaxy shows them without the other files.

    python tests/tools/galaxy_links.py FOLDER

It rewrites the files in FOLDER, which is the checkout of a release. The links lead to the tag of
the version, at the address that galaxy.yml has as ``repository``.
"""

from __future__ import annotations

import re
import sys
from pathlib import Path

import yaml

# Code comes first, so that nothing in it counts as a link.
CODE_OR_LINK = re.compile(
    r"^```.*?^```|`[^`\n]*`|(?P<label>!?\[[^\[\]]*\])\((?P<target>[^)\s]+)\)",
    re.MULTILINE | re.DOTALL,
)
ABSOLUTE = re.compile(r"[a-z]+:")


def with_absolute_links(page: Path, root: Path, repository: str, tag: str) -> str:
    """Return the text of a page. Ends the program if a link has no target in ``root``."""

    def absolute(match: re.Match[str]) -> str:
        if not match["target"] or ABSOLUTE.match(match["target"]):
            return match[0]
        name, mark, anchor = match["target"].partition("#")
        target = (page.parent / name).resolve() if name else page
        if not (target.exists() and target.is_relative_to(root)):
            sys.exit(f"{page} links to {name}, which the repository lacks.")
        view = "tree" if target.is_dir() else "blob"
        if match["label"].startswith("!"):
            view = "raw"
        path = target.relative_to(root).as_posix()
        return f"{match['label']}({repository}/{view}/{tag}/{path}{mark}{anchor})"

    return CODE_OR_LINK.sub(absolute, page.read_text(encoding="utf-8"))


def rewrite_readmes(root: Path) -> None:
    galaxy = yaml.safe_load((root / "galaxy.yml").read_text(encoding="utf-8"))
    repository = galaxy["repository"].rstrip("/").removesuffix(".git")
    for page in (root / galaxy["readme"], *root.glob("roles/*/README.md")):
        text = with_absolute_links(page, root, repository, f"v{galaxy['version']}")
        page.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    rewrite_readmes(Path(sys.argv[1]).resolve())
