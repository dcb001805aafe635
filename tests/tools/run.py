# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the parts of the test suite one after the other, says how long each took, and ends with one line of counts.

A part is a pytest run, counted by its own report, or one command, counted as one test. A part that runs no test has failed.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import time
import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass
from pathlib import Path
from typing import List, Tuple

ROOT = Path(__file__).resolve().parents[2]
REPORTS = ROOT / ".dev" / "reports"
QUORUM = "ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look"
FAULTS = "docs/faults.md"
LINT = "tests/tree/test_lint.py"  # takes long, so it runs beside the plays
LARGE = "tests/unit/test_large_cluster.py"
# The longest file begins: that of the members, then that of the applications.
PLAYS = sorted((str(path.relative_to(ROOT)) for path in ROOT.glob("tests/plays/test_*.py")), reverse=True)
# A play alone keeps one core busy, with a rest for the nodes: two clusters at once fill two cores.
TWO_AT_A_TIME = ("-v", "-n", "2", "--durations=100")
# Simulated clusters run 50 times faster than the product. On a busy machine one may miss its moment: it gets one more try, which the report names.
ONCE_MORE = ("--reruns", "1", "-rR")


@dataclass(frozen=True)
class Part:
    """``command``: what to run; a pytest run when it begins with "pytest". ``always``: also without --all."""

    name: str
    what: str
    command: Tuple[str, ...]
    always: bool = True


PARTS = (
    Part("tree", "what must never be in the tree, and what must be everywhere", ("pytest", "tests/tree", "--ignore=" + LINT, "-n", "2")),
    Part("unit", "decisions, client, waits, operations, and a playbook of users of earlier releases; the decisions about the quorum, in look.py, are covered by 95 % at least", ("pytest", "tests/unit", "tests/released", "--ignore=" + LARGE, "-m", "not every_core", "--cov=" + QUORUM, "--cov-report=term", "--cov-fail-under=95", "-n", "6", "--dist", "worksteal", *ONCE_MORE)),
    Part(
        "plays", "each play of README on simulated nodes, on the oldest and the newest ansible-core. Beside them ansible-lint",
        ("pytest", *PLAYS, LINT, *TWO_AT_A_TIME, "--dist", "loadfile", "--no-loadscope-reorder", *ONCE_MORE),
    ),
    Part("large", "simulated nodes grow from 3 to 15 members, and shrink again", ("pytest", LARGE), always=False),
    Part("contract", "the simulated node against recordings of the product, for changes of that node", ("pytest", "tests/contract", "-n", "4", *ONCE_MORE), always=False),
    Part(
        "faults", "everything that may go wrong, and the Molecule scenarios; writes docs/faults.md",
        ("pytest", "tests/scenarios", "tests/faults", *TWO_AT_A_TIME, "--dist", "worksteal", "--faults-table=" + FAULTS), always=False,
    ),
    Part(
        "ecosystem", "what a collection passes on its way to others: four cores, ansible-test, the importer, the site of its documentation, and every example",
        ("pytest", "tests/ecosystem", *TWO_AT_A_TIME, "--dist", "loadfile"), always=False,
    ),
)


FORMER = {"lint": "tree", "sandbox": "faults"}


def run_part(part: Part) -> Tuple[int, int]:
    """(passed, failed)."""
    report = REPORTS / (part.name + ".xml")
    report.unlink(missing_ok=True)
    command = [sys.executable, "-m", *part.command, *([] if "-v" in part.command else ["-q"]), "--color=no", "-p", "no:cacheprovider", "--junitxml=%s" % report]
    code = subprocess.run(command, cwd=ROOT, stdin=subprocess.DEVNULL).returncode
    return count(report, code)


def count(report: Path, code: int) -> Tuple[int, int]:
    """Passed and failed of a pytest report; a run that failed without a failed test counts as one failure, so does an empty one."""
    passed = failed = 0
    if report.exists():
        for suite in ElementTree.parse(report).getroot().iter("testsuite"):
            bad = int(suite.get("failures", 0)) + int(suite.get("errors", 0))
            passed += int(suite.get("tests", 0)) - bad - int(suite.get("skipped", 0))
            failed += bad
    if failed == 0 and (code != 0 or passed == 0):
        failed = 1
    return passed, failed


def main(argv: List[str]) -> int:
    if argv[:1] == ["real"]:
        return subprocess.run([sys.executable, "tests/real/run.py", *argv[1:]], cwd=ROOT).returncode
    parser = argparse.ArgumentParser(
        prog="bin/test", description="Run the tests: all parts that are quick enough for every change, or those named.",
        epilog="bin/test real --help: the plays on the real product, which is not part of this project.",
    )
    parser.add_argument("--all", action="store_true", help="also the parts that take longer")
    parser.add_argument("parts", nargs="*", metavar="PART", help="files of tests, or " + ", ".join("%s (%s)" % (p.name, p.what.replace("%", "%%")) for p in PARTS))
    options = parser.parse_args(argv)
    options.parts = [FORMER.get(name, name) for name in options.parts]
    files = tuple(name for name in options.parts if "/" in name)
    unknown = sorted(set(options.parts) - {p.name for p in PARTS} - set(files))
    if unknown:
        parser.error("there is no part %s; the parts are %s" % (", ".join(unknown), ", ".join(p.name for p in PARTS)))
    chosen = [p for p in PARTS if p.name in options.parts] if options.parts else [p for p in PARTS if p.always or options.all]
    if files:
        # Single tests of faults renew their own lines of the table.
        table = ("--faults-table-lines=" + FAULTS,) if any(name.startswith("tests/faults") for name in files) else ()
        chosen.append(Part("chosen", " ".join(files), ("pytest", *files, *table)))
    REPORTS.mkdir(parents=True, exist_ok=True)
    os.environ.setdefault("PYTHONUNBUFFERED", "1")
    os.environ.setdefault("AETHER_SANDBOX_KEEP_COMPILED", "1")
    os.environ.setdefault("COVERAGE_CORE", "sysmon")  # the default core costs a third of the processor time
    if options.all:
        os.environ.setdefault("AETHER_SEQUENCES", "1000")  # tests/unit/test_sequences_of_rc4.py
    results = []
    for number, part in enumerate(chosen, 1):
        print("\n=== %d/%d %s: %s" % (number, len(chosen), part.name, part.what), flush=True)
        start = time.monotonic()
        passed, failed = run_part(part)
        results.append((part, passed, failed, time.monotonic() - start))
        print("=== %s: %d passed, %d failed in %.0f s" % (part.name, passed, failed, results[-1][3]), flush=True)
    print()
    for part, passed, failed, seconds in results:
        print("%-10s %4d passed %3d failed %6.0f s" % (part.name, passed, failed, seconds))
    failures = sum(r[2] for r in results)
    print("%d passed, %d failed" % (sum(r[1] for r in results), failures), flush=True)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
