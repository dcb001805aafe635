# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the parts of the test suite, says how long each took, and ends with one line of counts.

A part is a pytest run, counted by its own report, or one command, counted as one test. A part that runs no test has failed.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import time
import xml.etree.ElementTree as ElementTree
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import List, Tuple

ROOT = Path(__file__).resolve().parents[2]
REPORTS = ROOT / ".dev" / "reports"
QUORUM = "ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look"
FAULTS = "docs/faults.md"
LINT = "tests/tree/test_lint.py"
SANITY = "tests/ecosystem/test_quick_sanity.py"
LARGE = "tests/unit/test_large_cluster.py"


def longest_first(folder: str, *longest: str) -> List[str]:
    """The test files of a folder. Those named in ``longest`` begin."""
    first = ["%s/test_%s.py" % (folder, name) for name in longest]
    found = {str(path.relative_to(ROOT)) for path in ROOT.glob(folder + "/test_*.py")}
    return first + sorted(found - set(first))


PLAYS = longest_first("tests/plays", "plays_of_members", "plays_of_applications", "recover", "plays_on_rc4")
FAULT_TESTS = longest_first("tests/faults", "changing", "life_on_rc4", "jump_host", "full_restart", "replacing_on_rc4")
OF_README = [name for name in PLAYS if "(lab, play)" in (ROOT / name).read_text(encoding="utf-8")]
# A file stays in one process, for its tests may follow each other on one cluster.
BY_FILE = ("--dist", "loadfile", "-v", "--durations=100")
TWO_AT_A_TIME = (*BY_FILE, "-n", "2")
# Two clusters at once leave a quarter of two cores idle. Tests of faults judge by the clock, so they must not be slowed down further.
THREE_AT_A_TIME = (*BY_FILE, "-n", "3", "--no-loadscope-reorder")
# Simulated clusters run 50 times faster than the product. On a busy machine one may miss its moment: it gets one more try, which the report names.
ONCE_MORE = ("--reruns", "1", "-rR")


@dataclass(frozen=True)
class Part:
    """``command``: what to run; a pytest run when it begins with "pytest". ``always``: also without --all.

    ``beside``: it only computes, so it takes the processor time that the other parts leave while they wait. ``settings``: NAME=VALUE.
    """

    name: str
    what: str
    command: Tuple[str, ...]
    always: bool = True
    beside: bool = False
    settings: Tuple[str, ...] = ()


PARTS = (
    Part("sanity", "ansible-lint, and the quick checks of ansible-test sanity", ("pytest", LINT, SANITY, "-n", "2", "--timeout=3600"), beside=True),
    Part("tree", "what must never be in the tree, and what must be everywhere", ("pytest", "tests/tree", "--ignore=" + LINT, "-n", "2")),
    Part("unit", "decisions, client, waits, operations, and a playbook of users of earlier releases; the decisions about the quorum, in look.py, are covered by 95 % at least", ("pytest", "tests/unit", "tests/released", "--ignore=" + LARGE, "-m", "not every_core and not slow", "--cov=" + QUORUM, "--cov-report=term", "--cov-fail-under=95", "-n", "5", "--dist", "worksteal", *ONCE_MORE)),
    Part("plays", "each play of the manual once, on simulated nodes", ("pytest", *PLAYS, "-m", "not slow", *THREE_AT_A_TIME, *ONCE_MORE)),
    Part(
        "again", "no play of the manual changes anything with --check, or in a second run",
        ("pytest", *OF_README, *THREE_AT_A_TIME, *ONCE_MORE), always=False, settings=("AETHER_PLAYS_AGAIN=1",),
    ),
    Part("slow", "long series, and further runs of plays", ("pytest", "tests/unit", "tests/released", "tests/plays", "-m", "slow", "-n", "3", *ONCE_MORE), always=False),
    Part("large", "simulated nodes grow from 3 to 15 members, and shrink again", ("pytest", LARGE), always=False),
    Part("contract", "the simulated node against recordings of the product, for changes of that node", ("pytest", "tests/contract", "-n", "4", *ONCE_MORE), always=False),
    Part(
        "faults", "everything that may go wrong, and the Molecule scenarios; writes docs/faults.md",
        ("pytest", "tests/scenarios", *FAULT_TESTS, *THREE_AT_A_TIME, "--faults-table=" + FAULTS), always=False,
    ),
    Part(
        "ecosystem", "what a collection passes on its way to others: each core, ansible-test, the importer, the site of its documentation, and every example",
        ("pytest", "tests/ecosystem", "--ignore=" + SANITY, *TWO_AT_A_TIME), always=False,
    ),
)


FORMER = {"lint": "tree", "sandbox": "faults"}


@dataclass(frozen=True)
class Outcome:
    """``output``: of a part that ran beside the others. They print theirs at once."""

    passed: int
    failed: int
    seconds: float
    output: str


def run_part(part: Part) -> Outcome:
    report, start = REPORTS / (part.name + ".xml"), time.monotonic()
    report.unlink(missing_ok=True)
    command = [sys.executable, "-m", *part.command, *([] if "-v" in part.command else ["-q"]), "--color=no", "-p", "no:cacheprovider", "--junitxml=%s" % report]
    before = ["env", *part.settings, *(("nice", "-n", "19") if part.beside else ())]
    kept = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT} if part.beside else {}
    done = subprocess.run([*before, *command], cwd=ROOT, stdin=subprocess.DEVNULL, text=True, **kept)
    return Outcome(*count(report, done.returncode), time.monotonic() - start, done.stdout or "")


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
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # else each process of a part compiles all tests, for 12 s
    if os.environ.setdefault("AETHER_SANDBOX_KEEP_COMPILED", "1"):
        os.environ["AETHER_COMPILED"] = str(ROOT / ".dev" / "compiled")
        os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, [str(ROOT / "tests" / "sandbox" / "compiled"), os.environ.get("PYTHONPATH")]))
    os.environ.setdefault("COVERAGE_CORE", "sysmon")  # the default core costs a third of the processor time
    if options.all:
        os.environ.setdefault("AETHER_SEQUENCES", "1000")  # tests/unit/test_sequences_of_rc4.py
    results, start = {}, time.monotonic()
    with ThreadPoolExecutor() as pool:
        begun = {part: pool.submit(run_part, part) for part in chosen if part.beside}
        for number, part in enumerate(sorted(chosen, key=lambda part: part.beside), 1):
            print("\n=== %d/%d %s: %s" % (number, len(chosen), part.name, part.what), flush=True)
            done = results[part.name] = begun[part].result() if part.beside else run_part(part)
            print("%s=== %s: %d passed, %d failed in %.0f s" % (done.output, part.name, done.passed, done.failed, done.seconds), flush=True)
    print()
    for name, done in results.items():
        print("%-10s %4d passed %3d failed %6.0f s" % (name, done.passed, done.failed, done.seconds))
    print("%-32s %6.0f s" % ("together", time.monotonic() - start))
    failures = sum(done.failed for done in results.values())
    print("%d passed, %d failed" % (sum(done.passed for done in results.values()), failures), flush=True)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
