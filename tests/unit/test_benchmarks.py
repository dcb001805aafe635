# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The benchmarks run seldom. Here they at least find what they import."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# Also in functions, and in the texts of programs that they start.
IMPORT = re.compile(
    r"^ *(from (?:ansible_collections|fakes|builders|simnode)\S* import (?:\([^)]*\)|.*))", re.M
)


def test_the_benchmarks_find_what_they_import():
    texts = [path.read_text(encoding="utf-8") for path in (ROOT / "tests" / "bench").glob("*.py")]
    lines = ["import run", "[module.measure for module in run.BENCHMARKS.values()]"]
    lines += [line for text in texts for line in IMPORT.findall(text)]
    paths = [str(ROOT / "tests" / "bench"), str(ROOT / ".dev" / "collections")]
    done = subprocess.run(
        [sys.executable, "-c", "\n".join(lines)],
        env={**os.environ, "PYTHONPATH": os.pathsep.join(paths)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert len(lines) > 5 and done.returncode == 0, done.stderr
