# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Calls pytest for each part, says how long each took, and ends with one line of counts."""

from __future__ import annotations

import argparse
import hashlib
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
FAULTS = "tests/faults/faults.md"
LINT = "tests/tree/test_lint.py"
SANITY = "tests/ecosystem/test_quick_sanity.py"
RUNBOOK = "tests/scenarios/test_molecule.py::test_the_main_job"
QUICKSTART = "tests/scenarios/test_quickstart_local.py"
MAIN_JOB = f"{RUNBOOK} {QUICKSTART}" if why_no_sandbox() else RUNBOOK
SWITCHOVER = "test_switchover.py::test_the_same_command_finishes_and_then_changes_nothing"
ROLES = "tests/scenarios/test_molecule.py::test_scenario[roles]"
WHOLE = "tests/scenarios/test_molecule.py::test_the_whole_runbook"
DESELECTED = f"--deselect={RUNBOOK} --deselect={WHOLE} --deselect={ROLES}"
SCENARIOS = f"tests/scenarios {DESELECTED} --ignore={QUICKSTART}"


def in_order(folder: str, names: str) -> list[str]:
    """The test files of a folder: first those in ``names``, then the others."""
    first = [f"{folder}/test_{name}.py" for name in names.split()]
    all_files = {str(path.relative_to(ROOT)) for path in ROOT.glob(folder + "/test_*.py")}
    return first + sorted(all_files - set(first))


# The longest files begin first. The part again runs recover.
PLAYS = in_order(
    "tests/plays",
    "disasters plays_of_applications plays_of_members plays_on_rc4 recover how_a_run_ends",
)
FAULT_TESTS = in_order(
    "tests/faults", "own_roles changing life_on_rc4 jump_host full_restart replacing_on_rc4"
)
OF_README = [name for name in PLAYS if "(lab, play)" in (ROOT / name).read_text(encoding="utf-8")]
# Two clusters at once leave a quarter of two cores idle. Tests of faults judge by the clock, so
# they must not be slowed down further.
CORES = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
CLUSTERS = min(max(3, CORES * 3 // 2), 6)
ON_HOSTS = f"-v --durations=100 -n {CLUSTERS}"
UNIT = "tests/unit tests/released"
IN_CI = "not every_core and not slow and not large"
RETRY_MARKED = "AETHER_RETRY=1"  # see retries.py


@dataclass(frozen=True)
class Part:
    """One run of pytest."""

    name: str
    what: str
    arguments: str  # as in a shell
    always: bool = False  # also without --all
    beside: bool = False  # it only computes, with the processor time that other parts leave
    settings: tuple[str, ...] = ()  # of the environment, as NAME=VALUE


PARTS = (
    Part(
        "tree",
        "ruff, and what must or must not be in the tree",
        f"tests/tree --ignore={LINT} -m 'not slow and not lengthy'",
        always=True,
        beside=True,
    ),
    Part(
        "unit",
        "decisions, client and operations, in virtual time",
        f"{UNIT} -m quick -n logical",
        always=True,
        beside=True,
    ),
    Part(
        "gates",
        "each safety condition is true and false, and gates fail on hosts that need no root",
        "tests/gates -m quick -n logical --dist=load",
        always=True,
        beside=True,
    ),
    Part(
        "runbook",
        "add_node, as in the scaling runbook: in Molecule, or without hosts as the quickstart",
        f"{MAIN_JOB} -v",
        always=True,
        settings=(RETRY_MARKED,),
    ),
    Part(
        "processes",
        "further gates, and unit tests that wait for programs such as ansible-playbook",
        f"{UNIT} tests/gates -m 'processes and {IN_CI}'",
        settings=(RETRY_MARKED,),
    ),
    Part(
        "lengthy",
        "the longer unit tests, such as those that move instances, and mypy and other rules",
        f"{UNIT} tests/tree tests/gates -m 'lengthy and not processes and {IN_CI}' -n {CORES // 2}",
        beside=True,
    ),
    Part("ansible-lint", "its profile production", f"{LINT} -m 'not slow'", beside=True),
    Part("sanity", "the quick checks of ansible-test sanity", SANITY, beside=True),
    Part("quickstart", "bin/quickstart without privileges", f"{QUICKSTART} -v"),
    Part(
        "switchover",
        "one switchover under requests, and a second run without a change",
        f"tests/faults/{SWITCHOVER} -v",
    ),
    Part(
        "overrides",
        "only its own variable lifts a refusal of a playbook, or allows a loss",
        f"tests/gates -m overrides -n {CLUSTERS} --dist=load",
        settings=(RETRY_MARKED,),
    ),
    Part(
        "plays",
        "the whole runbook, the roles, disasters, and each other playbook except switchover",
        f"{WHOLE} {ROLES} {' '.join(PLAYS)} -m 'not slow and not in_molecule' {ON_HOSTS}",
        settings=(RETRY_MARKED,),
    ),
    Part(
        "again",
        "no playbook of the manual changes anything with --check, or in a second run",
        f"{' '.join(OF_README)} {ON_HOSTS}",
        settings=(RETRY_MARKED, "AETHER_PLAYS_AGAIN=1"),
    ),
    Part(
        "slow",
        "long series, the playbook recover, and further runs of playbooks",
        f"{UNIT} tests/tree tests/gates tests/plays -m slow {ON_HOSTS}",
        settings=(RETRY_MARKED,),
    ),
    Part("large", "simulated nodes grow to 15 members, and shrink again", "tests/unit -m large"),
    Part("mutants", "the unit tests notice small faults in safety decisions", "tests/mutants"),
    Part(
        "contract",
        "the simulated node against recordings of the product",
        f"tests/contract -n {2 * CORES} --dist=load",
        settings=(RETRY_MARKED,),
    ),
    Part(
        "faults",
        f"everything that may go wrong, the quickstart, more Molecule; writes {FAULTS}",
        f"{SCENARIOS} {' '.join(FAULT_TESTS)} {ON_HOSTS} --faults-table={FAULTS}",
    ),
    Part(
        "ecosystem",
        "each core, ansible-test, Galaxy's importer, the documentation and its examples",
        f"tests/ecosystem --ignore={SANITY} -v --durations=100 -n 2",
    ),
)
FORMER = {"lint": ("tree", "ansible-lint"), "sandbox": ("faults",)}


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


def version_of_code() -> str | None:
    """Name the commit, with the changes to it. The tests themselves write the table of faults."""
    changes = ("diff", "HEAD", "--", ".", f":!{FAULTS}")
    try:
        commit, difference = (
            subprocess.run(["git", *words], cwd=ROOT, capture_output=True, check=True).stdout
            for words in (("rev-parse", "--short=12", "HEAD"), changes)
        )
    except (OSError, subprocess.CalledProcessError):
        return None
    sign = f"-{hashlib.sha256(difference).hexdigest()[:8]}" if difference else ""
    return commit.decode().strip() + sign


def keeping_results(parts: list[Part], continues: bool) -> list[Part]:
    """Let the longer parts keep their results. Unless they continue, they begin without any."""
    version = None if all(part.always for part in parts) else version_of_code()
    prepared = []
    for part in parts:
        if version and not part.always:
            kept = REPORTS / f"{part.name}-{version}.kept"
            if not continues:
                kept.unlink(missing_ok=True)
            elif not kept.exists():
                say(f"{part.name} has no results of {version}, so it runs from its beginning.")
            part = replace(part, arguments=f"{part.arguments} --kept={shlex.quote(str(kept))}")
        prepared.append(part)
    return prepared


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
        "--continue",
        dest="continues",
        action="store_true",
        help="in those parts, skip the files that have passed with this code, and count them",
    )
    parser.add_argument("parts", nargs="*", metavar="PART", help="a part, or a file of tests")
    options = parser.parse_args(argv)
    options.files = [name for name in options.parts if "/" in name]
    names = [name for name in options.parts if "/" not in name]
    options.parts = [part for name in names for part in FORMER.get(name, [name])]
    if options.continues and not version_of_code():
        parser.error("--continue needs git and a clone, to know that the code is the same")
    known = [part.name for part in PARTS]
    if unknown := sorted(set(options.parts) - set(known)):
        parser.error(f"there is no part {', '.join(unknown)}; the parts are {', '.join(known)}")
    return options


def chosen_parts(options: argparse.Namespace) -> list[Part]:
    if not options.parts and not options.files:
        return [part for part in PARTS if part.always or options.all]
    chosen = [part for part in PARTS if part.name in options.parts]
    if options.files:
        arguments = f"{shlex.join(options.files)} -m 'quick or not quick'"  # also a whole folder
        if any(name.startswith("tests/faults") for name in options.files):
            arguments += f" --faults-table-lines={FAULTS}"  # they renew only their own lines
        chosen.append(Part("chosen", " ".join(options.files), arguments))
    return chosen


def set_environment(is_all: bool) -> None:
    os.environ.setdefault("PYTHONUNBUFFERED", "1")
    os.environ.setdefault(
        "PYTHONHASHSEED", "0"
    )  # tests/conftest.py is too late for its own process
    if is_all:
        os.environ.setdefault("AETHER_SEQUENCES", "1000")  # for test_sequences_of_rc4.py


def main(argv: list[str]) -> int:
    keep_compiled_code()
    if argv[:1] == ["real"]:
        return subprocess.run([sys.executable, "tests/real/run.py", *argv[1:]], cwd=ROOT).returncode
    options = parse(argv)
    REPORTS.mkdir(parents=True, exist_ok=True)
    set_environment(options.all)
    start = time.monotonic()
    results = run_parts(keeping_results(chosen_parts(options), options.continues))
    total = sum((done.outcome for done in results.values()), Outcome())
    print("", *total.remarks(), sep="\n")
    for name, done in results.items():
        print(f"{name:<12} {done.seconds:5.0f} s  {done.outcome}")
    print(f"{'together':<12} {time.monotonic() - start:5.0f} s  {total}")
    print(f"{total.passed} passed, {total.failed} failed")
    return 0 if total.passed and not total.failed else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
