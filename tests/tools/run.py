# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Calls pytest for each part, says how long each took, and ends with one line of counts."""

from __future__ import annotations

import argparse
import os
import re
import shlex
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "sandbox"))
from compiled_code import keep_compiled_code
from hosts_rootfs import why_no_sandbox
from outcome import Outcome, read_outcome

ROOT = Path(__file__).resolve().parents[2]
REPORTS = ROOT / ".dev" / "reports"
PROGRESS_EVERY = 25  # seconds
LINT = "tests/tree/test_lint.py"
RUNBOOK = "tests/scenarios/test_molecule.py::test_the_main_job"
QUICKSTART = "tests/scenarios/test_quickstart_local.py"
MAIN_JOB = f"{RUNBOOK} {QUICKSTART}" if why_no_sandbox() else RUNBOOK
# Two clusters at once leave a quarter of two cores idle.
CORES = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
CLUSTERS = min(max(3, CORES * 3 // 2), 6)
ON_HOSTS = f"-v --durations=30 -n {CLUSTERS}"
WITHOUT_HOSTS = "tests/unit tests/released tests/gates tests/contract"
RETRY_MARKED = "AETHER_RETRY=1"  # see retries.py


@dataclass(frozen=True)
class Part:
    """One run of pytest."""

    name: str
    what: str
    arguments: str  # as in a shell
    beside: bool = False  # it only computes, with the processor time that other parts leave
    settings: tuple[str, ...] = ()  # of the environment, as NAME=VALUE


QUICK_PARTS = (
    Part(
        "tree",
        "ruff, and what must or must not be in the tree",
        f"tests/tree --ignore={LINT} -m 'not lengthy'",
        beside=True,
    ),
    Part(
        "unit",
        "decisions, client and operations, in virtual time",
        "tests/unit tests/released -m quick",
        beside=True,
    ),
    Part(
        "gates",
        "each safety condition is true and false, and gates fail on hosts that need no root",
        "tests/gates -m quick",
        beside=True,
    ),
    Part(
        "runbook",
        "add_node, as in the scaling runbook: in Molecule, or without hosts as the quickstart",
        f"{MAIN_JOB} -v",
        settings=(RETRY_MARKED,),
    ),
)
LONGER_PARTS = (
    Part(
        "lengthy",
        "the longer unit tests and gates, the recordings of real nodes, and the type checker",
        f"{WITHOUT_HOSTS} tests/tree --ignore={LINT} -n {CLUSTERS}"
        " -m 'not quick and not slow' --durations=30",
        settings=(RETRY_MARKED,),
    ),
    Part(
        "ecosystem",
        "ansible-lint, ansible-test, the oldest and the newest ansible-core, and the installation",
        f"{LINT} tests/ecosystem -m 'not slow' -v --durations=30 -n {CORES}",
    ),
    Part(
        "hosts",
        "what needs a kernel or systemd: kills, reboots, nftables and ssh",
        f"tests/scenarios tests/plays --deselect={RUNBOOK} -m 'not slow' {ON_HOSTS}",
        settings=(RETRY_MARKED,),
    ),
)
PARTS_ON_REQUEST = (
    Part(
        "series",
        "long series of random changes and faults",
        f"{WITHOUT_HOSTS} tests/plays -m slow {ON_HOSTS}",
        settings=("AETHER_SEQUENCES=1000",),
    ),
    Part("mutants", "the unit tests notice small faults in safety decisions", "tests/mutants"),
    Part(
        "release",
        "all of ansible-test sanity, Galaxy's importer, and the site of the manual",
        "tests/ecosystem -m slow -v",
    ),
)
PARTS = (*QUICK_PARTS, *LONGER_PARTS, *PARTS_ON_REQUEST)


@dataclass(frozen=True)
class Finished:
    """A part that has run."""

    outcome: Outcome
    seconds: float


def say(text: str) -> None:
    """In one write, so that the lines of several threads stay whole."""
    print(f"{text}\n", end="", flush=True)


def log_of(part: Part) -> Path:
    """It exists while the part runs. Only one that runs beside others writes there."""
    return REPORTS / f"{part.name}.log"


def progress_line(parts: list[Part], seconds: float) -> str:
    running = []
    for part in parts:
        with suppress(FileNotFoundError):
            shares = re.findall(rb"(\d+%)\]", log_of(part).read_bytes()) or [b"running"]
            running.append(f"{part.name}: {shares[-1].decode()}")
    return f"--- after {seconds:.0f} s: {', '.join(running)}"


@contextmanager
def showing_progress(parts: list[Part], every: float = PROGRESS_EVERY) -> Iterator[None]:
    """Print a line now and then, because a part may be silent for long."""
    start = time.monotonic()
    has_ended = threading.Event()

    def show() -> None:
        while not has_ended.wait(every):
            say(f"\n{progress_line(parts, time.monotonic() - start)}")

    for part in parts:
        log_of(part).unlink(missing_ok=True)  # of a run that was stopped
    thread = threading.Thread(target=show)
    thread.start()
    try:
        yield
    finally:
        has_ended.set()
        thread.join()


def run_part(part: Part) -> Finished:
    """A part that runs beside others prints its output only at its end."""
    say(f"=== {part.name}: {part.what}")
    start = time.monotonic()
    report = REPORTS / f"{part.name}.xml"
    report.unlink(missing_ok=True)
    priority = ("nice", "-n", "10") if part.beside else ()
    command = ["env", *part.settings, *priority, sys.executable, "-m", "pytest"]
    command += shlex.split(part.arguments)
    command += ["--color=no", "-rfER", "-p", "no:cacheprovider", f"--junitxml={report}"]
    if "-v" not in command:
        command.append("-q")
    with log_of(part).open("w+", errors="replace") as log:
        captured = {"stdout": log, "stderr": log} if part.beside else {}
        done = subprocess.run(command, cwd=ROOT, stdin=subprocess.DEVNULL, **captured)
        log.seek(0)
        output = log.read()
    log_of(part).unlink(missing_ok=True)
    outcome = read_outcome(report, done.returncode)
    seconds = time.monotonic() - start
    say(f"\n{output}=== {part.name}: {outcome} in {seconds:.0f} s")
    return Finished(outcome, seconds)


def run_parts(parts: list[Part]) -> dict[str, Finished]:
    """Run them in their order, and meanwhile those that only compute."""
    if len(parts) == 1:
        parts = [replace(parts[0], beside=False)]
    with showing_progress(parts), ThreadPoolExecutor(len(parts)) as pool:
        begun = {part.name: pool.submit(run_part, part) for part in parts if part.beside}
        results = {part.name: run_part(part) for part in parts if not part.beside}
    results.update((name, future.result()) for name, future in begun.items())
    return {part.name: results[part.name] for part in parts}


def parse(argv: list[str]) -> argparse.Namespace:
    parts = "".join(f"  {part.name:<12} {part.what}\n" for part in PARTS)
    parser = argparse.ArgumentParser(
        prog="bin/test",
        description="Run the parts that are quick enough for every change, or those named.",
        epilog=f"parts:\n{parts}\nbin/test real --help: the playbooks on the real product.",
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--all", action="store_true", help="also the parts that take longer")
    parser.add_argument(
        "--after-quick",
        dest="only_longer",
        action="store_true",
        help="with --all: leave out what a plain bin/test has just run",
    )
    parser.add_argument("parts", nargs="*", metavar="PART", help="a part, or a file of tests")
    options = parser.parse_args(argv)
    options.files = [name for name in options.parts if "/" in name]
    options.parts = [name for name in options.parts if "/" not in name]
    known = [part.name for part in PARTS]
    if unknown := sorted(set(options.parts) - set(known)):
        parser.error(f"there is no part {', '.join(unknown)}; the parts are {', '.join(known)}")
    return options


def chosen_parts(options: argparse.Namespace) -> list[Part]:
    if not options.parts and not options.files:
        return list(QUICK_PARTS)
    chosen = [part for part in PARTS if part.name in options.parts]
    if options.files:
        arguments = f"{shlex.join(options.files)} -m 'quick or not quick'"  # also a whole folder
        chosen.append(Part("chosen", " ".join(options.files), arguments))
    return chosen


def main(argv: list[str]) -> int:
    keep_compiled_code()
    if argv[:1] == ["real"]:
        return subprocess.run([sys.executable, "tests/real/run.py", *argv[1:]], cwd=ROOT).returncode
    options = parse(argv)
    REPORTS.mkdir(parents=True, exist_ok=True)
    os.environ.setdefault("PYTHONUNBUFFERED", "1")
    # tests/conftest.py is too late for its own process.
    os.environ.setdefault("PYTHONHASHSEED", "0")
    start = time.monotonic()
    results = {} if options.only_longer else run_parts(chosen_parts(options))
    if options.all:
        results |= run_parts(list(LONGER_PARTS))
    total = sum((done.outcome for done in results.values()), Outcome())
    print("", *total.remarks(), sep="\n")
    for name, done in results.items():
        print(f"{name:<12} {done.seconds:5.0f} s  {done.outcome}")
    print(f"{'together':<12} {time.monotonic() - start:5.0f} s  {total}")
    print(f"{total.passed} passed, {total.failed} failed")
    return 0 if total.passed and not total.failed else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
