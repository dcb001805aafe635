# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pytest plugin: with ``--kept=FILE``, a file of tests that has passed does not run again.

FILE gets a line with the reports of each such file. A later run passes them to the other plugins as
if its tests had just run, so the counts, the JUnit report and the table of faults are whole.
Less than a file is not kept, because its tests may follow each other on one cluster.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Generator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

Reports = list[dict[str, Any]]
FIELDS = ("nodeid", "location", "outcome", "longrepr", "when", "duration", "user_properties")


def file_of(nodeid: str) -> str:
    return nodeid.partition("::")[0]


def read_kept(path: Path) -> dict[str, Reports]:
    """Return the reports by test file. The last line may be cut off."""
    kept = {}
    for line in path.read_text(encoding="utf-8").splitlines() if path.exists() else ():
        with suppress(ValueError):
            kept.update(json.loads(line))
    return kept


class Selection:
    """In each process that collects: leaves out the files that have passed."""

    def __init__(self, kept: dict[str, Reports]) -> None:
        self._kept = kept

    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> None:
        items[:] = [item for item in items if file_of(item.nodeid) not in self._kept]


class Keeping:
    """In the process that reports: repeats the kept reports, and keeps the new ones."""

    def __init__(self, path: Path, kept: dict[str, Reports]) -> None:
        self._path = path
        self._kept = kept
        self._selected: dict[str, set[str]] = defaultdict(set)  # by file
        self._reports: dict[str, list[pytest.TestReport]] = defaultdict(list)  # by test

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node: Any) -> None:
        """A worker that replaces a crashed one must select the same tests as the others."""
        node.workerinput["kept"] = dict.fromkeys(self._kept, ())

    def pytest_collection_finish(self, session: pytest.Session) -> None:
        self.pytest_xdist_node_collection_finished([item.nodeid for item in session.items])

    @pytest.hookimpl(optionalhook=True)
    def pytest_xdist_node_collection_finished(self, ids: Sequence[str]) -> None:
        for nodeid in ids:
            self._selected[file_of(nodeid)].add(nodeid)

    @pytest.hookimpl(wrapper=True)
    def pytest_runtestloop(self, session: pytest.Session) -> Generator:
        """Repeat them at the end, where they do not count as progress."""
        result = yield
        for reports in self._kept.values():
            for fields in reports:
                session.config.hook.pytest_runtest_logreport(report=_report(fields))
            session.testscollected += len({fields["nodeid"] for fields in reports})
        return result

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.when == "setup":  # of a second try, too
            self._reports[report.nodeid].clear()
        self._reports[report.nodeid].append(report)
        file = file_of(report.nodeid)
        tests = sorted(self._selected[file])
        if report.when == "teardown" and tests and all(map(self._has_passed, tests)):
            reports = [_fields(each) for test in tests for each in self._reports[test]]
            with self._path.open("a", encoding="utf-8") as kept:
                kept.write(f"\n{json.dumps({file: reports})}")

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        for file in self._kept:
            terminalreporter.write_line(f"Kept from an earlier run: {file}")

    def _has_passed(self, nodeid: str) -> bool:
        reports = self._reports[nodeid]
        has_ended = bool(reports) and reports[-1].when == "teardown"
        return has_ended and all(report.passed or report.skipped for report in reports)


def _fields(report: pytest.TestReport) -> dict[str, Any]:
    fields = {name: getattr(report, name) for name in FIELDS}
    if hasattr(report, "wasxfail"):
        fields.update(longrepr=None, wasxfail=report.wasxfail)
    return fields


def _report(fields: dict[str, Any]) -> pytest.TestReport:
    """JSON has made lists of the tuples."""
    tuples = {name: tuple(fields[name]) for name in ("location", "longrepr") if fields[name]}
    return pytest.TestReport(keywords={}, **{**fields, **tuples})


def pytest_configure(config: pytest.Config) -> None:
    if hasattr(config, "workerinput"):
        config.pluginmanager.register(Selection(config.workerinput.get("kept", {})))
    elif path := config.getoption("--kept"):
        kept = read_kept(path)
        config.pluginmanager.register(Selection(kept))
        config.pluginmanager.register(Keeping(path, kept))
