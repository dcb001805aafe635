# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the parts of the test suite, says how long each took, and ends with one line of counts.

Each part is one run of pytest.
"""

from __future__ import annotations

import argparse
import hashlib
import os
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
from hosts_rootfs import why_no_sandbox
from outcome import Outcome, read_outcome

ROOT = Path(__file__).resolve().parents[2]
REPORTS = ROOT / ".dev" / "reports"
PROGRESS_EVERY = 25  # seconds
QUORUM = "ansible_collections.pragmatica.aether.plugins.module_utils.cluster.look"
FAULTS = "docs/faults.md"
SANITY = "tests/ecosystem/test_quick_sanity.py"
RUNBOOK = "tests/scenarios/test_molecule.py::test_the_main_job"
QUICKSTART = "tests/scenarios/test_quickstart_local.py"
MAIN_JOB = (RUNBOOK, QUICKSTART) if why_no_sandbox() else (RUNBOOK,)
SWITCHOVER = (
    "tests/faults/test_switchover.py::test_the_same_command_finishes_and_then_changes_nothing"
)
ROLES = "tests/scenarios/test_molecule.py::test_scenario[roles]"
SCENARIOS = (
    "tests/scenarios",
    "--deselect=" + RUNBOOK,
    "--deselect=" + ROLES,
    "--ignore=" + QUICKSTART,
)
LARGE = "tests/unit/module_utils/generations/alpha/test_large_cluster.py"


def in_order(folder: str, *names: str) -> list[str]:
    """The test files of a folder: first those in ``names``, then the others."""
    first = ["%s/test_%s.py" % (folder, name) for name in names]
    all_files = {str(path.relative_to(ROOT)) for path in ROOT.glob(folder + "/test_*.py")}
    return first + sorted(all_files - set(first))


# The longest files begin first. The part again runs recover.
PLAYS = in_order(
    "tests/plays",
    "disasters",
    "plays_of_applications",
    "plays_of_members",
    "plays_on_rc4",
    "recover",
    "how_a_run_ends",
)
FAULT_TESTS = in_order(
    "tests/faults",
    "own_roles",
    "changing",
    "life_on_rc4",
    "jump_host",
    "full_restart",
    "replacing_on_rc4",
)
OF_README = [name for name in PLAYS if "(lab, play)" in (ROOT / name).read_text(encoding="utf-8")]
# A file stays in one process, for its tests may follow each other on one cluster.
BY_FILE = ("--dist", "loadfile", "-v", "--durations=100")
TWO_AT_A_TIME = (*BY_FILE, "-n", "2")
# Two clusters at once leave a quarter of two cores idle. Tests of faults judge by the clock, so
# they must not be slowed down further.
THREE_AT_A_TIME = (*BY_FILE, "-n", "3", "--no-loadscope-reorder")
UNIT = ("tests/unit", "tests/released")
COVERAGE = ("--cov=" + QUORUM, "--cov-report=term", "--cov-fail-under=95")
if sys.version_info < (3, 12):  # without sys.monitoring, it would cost a third of the time
    COVERAGE = ()
QUICK = "not every_core and not slow"
IN_VIRTUAL_TIME = QUICK + " and not processes"
TWO_WORKERS = ("-n", "2", "--dist", "loadfile")
SAME_ORDER = "PYTHONHASHSEED=0"  # of sets, so that each run of a simulated cluster is the same
RETRY_MARKED = "AETHER_RETRY=1"  # see retries.py


@dataclass(frozen=True)
class Part:
    """One run of pytest."""

    name: str
    what: str
    arguments: tuple[str, ...]
    always: bool = True  # also without --all
    beside: bool = False  # it only computes, with the processor time that other parts leave
    settings: tuple[str, ...] = ()  # of the environment, as NAME=VALUE


PARTS = (
    Part(
        "tree",
        "ansible-lint, ruff, mypy, and what must or must not be in the tree",
        ("tests/tree", "-m", "not slow"),
        beside=True,
    ),
    Part(
        "unit",
        "decisions, client and operations, in virtual time",
        (
            *UNIT,
            "--ignore=" + LARGE,
            "-m",
            IN_VIRTUAL_TIME + " and not lengthy",
            *COVERAGE,
            *TWO_WORKERS,
        ),
        beside=True,
        settings=(SAME_ORDER,),
    ),
    Part(
        "gates",
        "each safety condition is true and false, and gates fail on hosts that need no root",
        ("tests/gates", "-m", "not slow and not processes", "-n", "2"),
    ),
    Part(
        "runbook",
        "the scaling runbook: in Molecule on sandbox hosts, else as the quickstart",
        (*MAIN_JOB, "-v"),
        settings=(RETRY_MARKED,),
    ),
    Part(
        "processes",
        "further gates, and unit tests that wait for programs such as ansible-playbook",
        (*UNIT, "tests/gates", "--ignore=" + LARGE, "-m", QUICK + " and processes"),
        always=False,
        settings=(RETRY_MARKED,),
    ),
    Part(
        "lengthy",
        "further unit tests, such as those of monitoring and of several slices",
        (*UNIT, "-m", IN_VIRTUAL_TIME + " and lengthy"),
        always=False,
        beside=True,
        settings=(SAME_ORDER,),
    ),
    Part(
        "sanity",
        "the quick checks of ansible-test sanity",
        (SANITY,),
        always=False,
        beside=True,
    ),
    Part(
        "quickstart",
        "bin/quickstart without privileges",
        (QUICKSTART, "-v"),
        always=False,
    ),
    Part(
        "switchover",
        "one switchover under requests, and a second run without a change",
        (SWITCHOVER, "-v"),
        always=False,
    ),
    Part(
        "plays",
        "the roles, disasters, and each playbook except the runbook's and switchover",
        (ROLES, *PLAYS, "-m", "not slow and not in_molecule", *THREE_AT_A_TIME),
        always=False,
        settings=(RETRY_MARKED,),
    ),
    Part(
        "again",
        "no playbook of the manual changes anything with --check, or in a second run",
        (*OF_README, *THREE_AT_A_TIME),
        always=False,
        settings=(RETRY_MARKED, "AETHER_PLAYS_AGAIN=1"),
    ),
    Part(
        "slow",
        "long series, the playbook recover, and further runs of playbooks",
        (*UNIT, "tests/tree", "tests/gates", "tests/plays", "-m", "slow", *THREE_AT_A_TIME),
        always=False,
        settings=(RETRY_MARKED,),
    ),
    Part(
        "large",
        "simulated nodes grow from 3 to 15 members, and shrink again",
        (LARGE,),
        always=False,
    ),
    Part(
        "mutants",
        "the unit tests notice small faults in the decisions about safety",
        ("tests/mutants",),
        always=False,
    ),
    Part(
        "contract",
        "the simulated node against recordings of the product",
        ("tests/contract", "-n", "4"),
        always=False,
        settings=(RETRY_MARKED, SAME_ORDER),
    ),
    Part(
        "faults",
        "everything that may go wrong, the quickstart, more Molecule; writes docs/faults.md",
        (*SCENARIOS, *FAULT_TESTS, *THREE_AT_A_TIME, "--faults-table=" + FAULTS),
        always=False,
    ),
    Part(
        "ecosystem",
        "each core, ansible-test, Galaxy's importer, the documentation and its examples",
        ("tests/ecosystem", "--ignore=" + SANITY, *TWO_AT_A_TIME),
        always=False,
    ),
)
FORMER = {"lint": "tree", "sandbox": "faults"}


@dataclass(frozen=True)
class Finished:
    """A part that has run."""

    outcome: Outcome
    seconds: float


def say(text: str) -> None:
    """In one write, so that the lines of several threads stay whole."""
    print(f"{text}\n", end="", flush=True)


def progress_file(part: Part) -> Path:
    """It exists while the part runs."""
    return REPORTS / f"{part.name}.progress"


def progress_line(parts: list[Part], seconds: float) -> str:
    running = []
    for part in parts:
        with suppress(FileNotFoundError):
            running.append(f"{part.name}: {progress_file(part).read_text() or 'running'}")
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
        progress_file(part).unlink(missing_ok=True)  # of a run that was stopped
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
            part = replace(part, arguments=(*part.arguments, f"--kept={kept}"))
        prepared.append(part)
    return prepared


def run_part(part: Part) -> Finished:
    """A part that runs beside others prints its output only at its end."""
    say(f"=== {part.name}: {part.what}")
    start = time.monotonic()
    report = REPORTS / f"{part.name}.xml"
    report.unlink(missing_ok=True)
    progress_file(part).write_text("starting")
    priority = ("nice", "-n", "10") if part.beside else ()
    command = ["env", *part.settings, *priority, sys.executable, "-m", "pytest", *part.arguments]
    command += ["--color=no", "-rfER", "-p", "no:cacheprovider", f"--junitxml={report}"]
    command.append(f"--progress={progress_file(part)}")
    if "-v" not in command:
        command.append("-q")
    captured = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT} if part.beside else {}
    done = subprocess.run(command, cwd=ROOT, stdin=subprocess.DEVNULL, text=True, **captured)
    progress_file(part).unlink(missing_ok=True)
    outcome = read_outcome(report, done.returncode)
    seconds = time.monotonic() - start
    say(f"\n{done.stdout or ''}=== {part.name}: {outcome} in {seconds:.0f} s")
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
    parts = "".join(f"  {part.name:<10} {part.what}\n" for part in PARTS)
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
    options.parts = [FORMER.get(name, name) for name in options.parts if "/" not in name]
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
        arguments = tuple(options.files)
        if any(name.startswith("tests/faults") for name in options.files):
            arguments += ("--faults-table-lines=" + FAULTS,)  # they renew only their own lines
        chosen.append(Part("chosen", " ".join(options.files), arguments))
    return chosen


def keep_compiled_code() -> None:
    """Ansible shares the processors with all nodes, so it should take little of them."""
    if os.environ.setdefault("AETHER_SANDBOX_KEEP_COMPILED", "1"):
        os.environ["AETHER_COMPILED"] = str(ROOT / ".dev" / "compiled")
        paths = [str(ROOT / "tests" / "sandbox" / "compiled"), os.environ.get("PYTHONPATH")]
        os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, paths))


def set_environment(is_all: bool) -> None:
    os.environ.setdefault("PYTHONUNBUFFERED", "1")
    keep_compiled_code()
    if sys.version_info >= (3, 12):
        os.environ.setdefault("COVERAGE_CORE", "sysmon")  # the default costs a third of the time
    if is_all:
        os.environ.setdefault(
            "AETHER_SEQUENCES", "1000"
        )  # tests/unit/module_utils/generations/rc4/test_sequences_of_rc4.py


def main(argv: list[str]) -> int:
    if argv[:1] == ["real"]:
        keep_compiled_code()
        return subprocess.run([sys.executable, "tests/real/run.py", *argv[1:]], cwd=ROOT).returncode
    options = parse(argv)
    REPORTS.mkdir(parents=True, exist_ok=True)
    set_environment(options.all)
    start = time.monotonic()
    results = run_parts(keeping_results(chosen_parts(options), options.continues))
    total = sum((done.outcome for done in results.values()), Outcome())
    print("", *total.remarks(), sep="\n")
    for name, done in results.items():
        print(f"{name:<10} {done.seconds:5.0f} s  {done.outcome}")
    print(f"{'together':<10} {time.monotonic() - start:5.0f} s  {total}")
    print(f"{total.passed} passed, {total.failed} failed")
    return 0 if total.passed and not total.failed else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
