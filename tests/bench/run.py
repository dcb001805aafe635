# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs one benchmark, and prints its figures and the conditions of the run."""

from __future__ import annotations

import argparse
import json
import os
import platform
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
for folder in (".dev/collections", "tests", "tests/plays", "tests/sandbox", "tests/sandbox/node", "tests/bench"):  # the last comes first
    sys.path.insert(0, str(ROOT / folder))

import large_archive  # noqa: E402
import many_jars  # noqa: E402
import playbooks  # noqa: E402

BENCHMARKS = {"playbooks": playbooks, "many-jars": many_jars, "archive": large_archive}


def say(text: str) -> None:
    print("bench: %s" % text, file=sys.stderr, flush=True)


def conditions() -> dict:
    from ansible.release import __version__ as core

    return {"cores": os.cpu_count(), "python": platform.python_version(), "ansible_core": core, "load_before": round(os.getloadavg()[0], 2)}


def main(argv) -> int:
    listed = "; ".join("%s: %s" % (name, module.__doc__.splitlines()[0].rstrip(".")) for name, module in BENCHMARKS.items())
    parser = argparse.ArgumentParser(prog="bin/bench", description="Measure. " + listed + ".")
    parser.add_argument("name", choices=list(BENCHMARKS))
    parser.add_argument("--json", action="store_true", help="print one JSON object as the last line")
    parser.add_argument("--profile", action="store_true", help="playbooks: print the seconds of each task")
    options = parser.parse_args(argv)
    if options.profile and options.name != "playbooks":
        parser.error("--profile goes with playbooks")
    own = {"profile": True} if options.profile else {}
    before = conditions()
    figures = BENCHMARKS[options.name].measure(say, **own)
    figures["conditions"] = dict(before, **figures.get("conditions", {}))
    if options.json:
        print(json.dumps(dict(figures, benchmark=options.name)))
    else:
        for name, value in figures.items():
            print("%-28s %s" % (name, value))
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
