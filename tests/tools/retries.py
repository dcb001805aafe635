# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: with AETHER_RETRY=1, a test with the mark ``retry(reason)`` may run again.

Only a failed set-up gets that second try. A failure of the test itself counts at once.

A test gets the mark here if it, a fixture or a helper of it uses one of ``TIMED``, and it
runs on the real clock. ``pytest --collect-only -q -m retry`` lists the marked tests.
"""

from __future__ import annotations

import functools
import inspect
import os
from collections.abc import Iterator
from pathlib import Path
from types import CodeType

import pytest
from unit_clock import has_virtual_time

TESTS = str(Path(__file__).resolve().parents[1])
ACCELERATED = "an accelerated simulated cluster can miss its moment on a busy machine"
ON_HOSTS = "sandbox hosts share the processors, and their nodes have short timeouts"
REAL_CLOCK = "it waits or measures by the real clock, which runs on while the machine is busy"
TIMED = {
    "simrc4.testing.Cluster": ACCELERATED,
    "hosts.Pool": ON_HOSTS,
    "simrc4.free_ports.free_ports": "it listens on real ports, and waits for answers there",
    "time.monotonic": REAL_CLOCK,
    "time.sleep": REAL_CLOCK,
}
HAS_VERDICT = pytest.StashKey[bool]()


def names_in(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in filter(inspect.iscode, code.co_consts):
        yield from names_in(constant)


def is_test_code(value: object) -> bool:
    """Whether it is a function or a class of the test suite."""
    if not (inspect.isfunction(value) or inspect.isclass(value)):
        return False
    return (getattr(inspect.getmodule(value), "__file__", None) or "").startswith(TESTS)


@functools.cache
def used_by(definition) -> list:
    """The functions and classes that a function or a class names: ours, and built-in ones."""
    if inspect.isbuiltin(definition):
        return []
    if inspect.isclass(definition):
        used = [*definition.__bases__, *vars(definition).values()]
    else:
        function = inspect.unwrap(definition)
        names = set(names_in(function.__code__))
        used = [function.__globals__.get(name) for name in names]
        modules = list(filter(inspect.ismodule, used))
        used += [vars(module).get(name) for module in modules for name in names]
    used = [value.func if isinstance(value, functools.partial) else value for value in used]
    return [value for value in used if is_test_code(value) or inspect.isbuiltin(value)]


def reason_to_retry(item: pytest.Function) -> str | None:
    """Follows what a test uses and returns the first reason of ``TIMED`` that applies."""
    fixtures = item._fixtureinfo.name2fixturedefs.values()
    functions = [item.function, *(each.func for overrides in fixtures for each in overrides)]
    pending = [getattr(function, "__func__", function) for function in functions]
    pending = list(filter(is_test_code, [*pending, item.cls]))
    seen = set()
    while pending:
        definition = pending.pop()
        if definition not in seen:
            seen.add(definition)
            pending.extend(used_by(definition))
    names = {f"{definition.__module__}.{definition.__name__}" for definition in seen}
    return next((reason for name, reason in TIMED.items() if name in names), None)


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "retry(reason): depends on timing, so it may run again")


def pytest_itemcollected(item: pytest.Function) -> None:
    if not has_virtual_time(item) and (reason := reason_to_retry(item)):
        item.add_marker(pytest.mark.retry(reason))
    mark = item.get_closest_marker("retry")
    if item.get_closest_marker("flaky") or (mark and not mark.args):
        raise pytest.UsageError(f'{item.nodeid}: give a reason, as in mark.retry("because")')
    if mark and os.environ.get("AETHER_RETRY") == "1":
        item.add_marker(
            pytest.mark.flaky(reruns=1, condition=lambda: HAS_VERDICT not in item.stash)
        )


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Function) -> None:
    """Notes a second try in the JUnit report, where bin/test counts it."""
    if getattr(item, "execution_count", 1) > 1:
        item.user_properties.append(("retried", item.get_closest_marker("retry").args[0]))


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_makereport(item: pytest.Function, call: pytest.CallInfo) -> None:
    if call.excinfo and call.when != "setup":
        item.stash[HAS_VERDICT] = True


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Shows why the first tries have failed."""
    for report in terminalreporter.stats.get("rerun", ()):
        terminalreporter.write_sep("_", f"first try of {report.nodeid}")
        terminalreporter.write_line(report.longreprtext)
