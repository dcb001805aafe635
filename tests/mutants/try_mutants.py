# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: runs the collected tests against each mutant, and writes down the survivors.

cosmic-ray's own runner changes files on disk, and starts pytest for each mutant. Here a fork
replaces one function, runs only the tests that call it, and ends at the first failure.
"""

from __future__ import annotations

import gc
import json
import multiprocessing
import os
import resource
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass, replace
from functools import cache
from pathlib import Path
from types import CodeType, FunctionType

import pytest
from hypothesis import Phase, given, settings, strategies

EXAMPLES = 40  # of each property
ENDLESS = 30  # seconds of processor time after which a mutant counts as killed
FORKS = multiprocessing.get_context("fork")
real_path = cache(os.path.realpath)


@dataclass(frozen=True)
class Mutant:
    path: str
    function: str
    first_line: int
    last_line: int
    body: str
    diff: str

    @property
    def place(self) -> tuple[str, str]:
        return real_path(self.path), self.function

    def without_fault(self) -> Mutant:
        lines = Path(self.path).read_text(encoding="utf-8").splitlines(keepends=True)
        return replace(self, body="".join(lines[self.first_line - 1 : self.last_line]))

    def compiled(self) -> CodeType:
        lines = Path(self.path).read_text(encoding="utf-8").splitlines(keepends=True)
        lines[self.first_line - 1 : self.last_line] = [self.body]
        module = compile("".join(lines), self.path, "exec")
        return next(code for code in _nested(module) if code.co_qualname == self.function)


class Trials:
    """The collected tests, with what each one calls and costs."""

    def __init__(self, session: pytest.Session) -> None:
        self.session = session
        self.functions = {
            _place(each.__code__): each for each in gc.get_objects() if type(each) is FunctionType
        }
        self.current_test = FORKS.RawValue("i")
        self.kills: Counter = Counter()
        gc.freeze()
        reader, writer = FORKS.Pipe(duplex=False)
        FORKS.Process(target=lambda: writer.send(self._measure())).start()
        writer.close()
        try:
            self.calls, self.seconds = reader.recv()
        except EOFError:
            pytest.exit(f"{session.items[self.current_test.value].nodeid} fails without a mutant.")

    def survives(self, mutant: Mutant) -> bool:
        tests = [test for test, places in enumerate(self.calls) if mutant.place in places]
        if not tests:
            return True
        tests.sort(key=lambda test: self.seconds[test] / (1 + 10 * self.kills[mutant.place, test]))
        function = self.functions[mutant.place]
        original = function.__code__
        function.__code__ = mutant.compiled()
        has_passed = _succeeds_in_fork(lambda: [self._run(test) for test in tests])
        function.__code__ = original
        if not has_passed:
            self.kills[mutant.place, self.current_test.value] += 1
        return has_passed

    def _measure(self) -> tuple[list[set], list[float]]:
        calls = []
        seconds = []
        for test in range(len(self.session.items)):
            codes: dict[int, CodeType] = {}
            start = time.process_time()
            sys.settrace(
                lambda frame, *_, codes=codes: codes.update({id(frame.f_code): frame.f_code})
            )
            self._run(test)
            sys.settrace(None)
            seconds.append(time.process_time() - start)
            calls.append(set(map(_place, codes.values())))
        return calls, seconds

    def _run(self, test: int) -> None:
        self.current_test.value = test
        self.session.ihook.pytest_runtest_protocol(item=self.session.items[test], nextitem=None)


def _succeeds_in_fork(work: Callable) -> bool:
    def limited() -> None:
        resource.setrlimit(resource.RLIMIT_CPU, (ENDLESS, ENDLESS))
        work()

    process = FORKS.Process(target=limited)
    process.start()
    process.join()
    return process.exitcode == 0


def _place(code: CodeType) -> tuple[str, str]:
    return real_path(code.co_filename), code.co_qualname


def _nested(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _nested(constant)


def _shorten_property(test: Callable) -> None:
    """Give it a few fixed examples, and no shrinking. A profile would lose to @settings."""
    if own := getattr(test, "_hypothesis_internal_use_settings", None):
        phases = (Phase.explicit, Phase.generate)
        short = settings(own, max_examples=EXAMPLES, derandomize=True, database=None, phases=phases)
        test._hypothesis_internal_use_settings = short


def _warm_up() -> None:
    """Load what each fork would load again. Hypothesis first reads all modules for constants."""
    import direct_reads  # noqa: F401

    given(strategies.integers())(lambda _number: None)()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--mutants", type=Path, help="the output of make_mutants.py")
    parser.addoption("--survivors", type=Path, help="where to write those that no test kills")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_makereport(call: pytest.CallInfo) -> None:
    if call.excinfo and not call.excinfo.errisinstance(pytest.skip.Exception):
        os._exit(1)  # a report takes longer than the test


@pytest.hookimpl(tryfirst=True)
def pytest_runtestloop(session: pytest.Session) -> bool:
    _warm_up()
    for item in session.items:
        _shorten_property(item.function)
    trials = Trials(session)
    options = session.config.option
    mutants = [Mutant(**fields) for fields in json.loads(options.mutants.read_text())]
    if not trials.survives(mutants[0].without_fault()):
        pytest.exit("The tests also fail without a fault, so no kill would prove anything.")
    survivors = [asdict(mutant) for mutant in mutants if trials.survives(mutant)]
    options.survivors.write_text(json.dumps(survivors))
    return True
