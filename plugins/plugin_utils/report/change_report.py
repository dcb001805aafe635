# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Records what a run does, from what its tasks return, and writes it as JSON and as a page."""

from __future__ import annotations

import json
import os
import re
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from html import escape
from operator import itemgetter
from typing import Any, Callable

from ...module_utils.basics.errors import Data
from ...module_utils.basics.files import replacing
from ...module_utils.basics.times import stamp, utc
from ...module_utils.cluster.report import columns
from ..run_state import HostResults
from .task_results import BUILDS_A_STEP, CHANGES_A_MEMBER, CHANGING

# What is read of a task's result.
READ = (
    "ansible_facts",
    "changed_files",
    "cluster",
    "history",
    "msg",
    "plan",
    "quorum",
    "starts",
    "switchover",
    "table",
)
# What a report adds to a step of the plan.
STEP: Data = {
    "outcome": "left",
    "at": None,
    "seconds": None,
    "said": "",
    "starts": 0,
    "changed_files": [],
    "waits": [],
}
SHORTEST = 1.0  # seconds; shorter work and waits would only hide the others
WIDTH = 20  # of the bars
PAGE = """<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
%s<title>%s</title>
<style>:root { color-scheme: light dark } pre { white-space: pre-wrap }</style>
<pre>%s</pre>
</html>
"""
RENEWS_ITSELF = '<meta http-equiv="refresh" content="5">\n'


def why_not_writable(folder: str, mode: int = 0o777) -> str:
    """Why no file can be written there, empty if it can. Makes the folder."""
    try:
        os.makedirs(folder, mode, exist_ok=True)
        with tempfile.TemporaryFile(dir=folder):
            return ""
    except OSError as error:
        return error.strerror or str(error)


class Report:
    """``data`` is what the JSON file has. Its times are seconds since ``began``.

    ``outcome``: ``running``, ``done``, ``nothing`` to do, ``refused`` before the first change,
    ``stopped`` by a problem, ``paused`` with steps left, or ``interrupted``. ``since``: when a
    plain restart began, which needs that to go on. ``steps``: of the plan, each ``left``,
    ``running``, ``done`` or ``failed``. ``work``: what plays did on a host beside them.
    ``moments``: the cluster from ``at`` on.
    """

    def __init__(self, clock: Callable[[], float] = time.time, **known: Any):
        self._clock, self._start = clock, clock()
        self._begun: dict[str, float] = {}  # host -> when its task began
        self._has_changed = False
        self._switchover: Data = {}  # its plan; the steps are those that form the target
        self.play = ""  # empty while hosts have their steps
        self.data: Data = {
            "format": 1,
            "began": utc(self._start),
            "seconds": 0.0,
            "outcome": "running",
            "change": "",
            "cluster": "",
            "since": "",
            "left": "",
            "steps": [],
            "problems": [],
            "moments": [],
            "work": [],
            "table": [],
            **known,
        }
        self._current_step: dict[str, Data] = {}  # by host, with its hooks and patches
        self._failed_steps: list[Data] = []

    def begin(self, host: str, module: str) -> None:
        self._begun[host] = now = self._now()
        if module == CHANGES_A_MEMBER and not self._step(host, "running"):
            self._step(host, "left").update(outcome="running", at=now)

    def skip(self, host: str) -> None:
        step = self._step(host, "running")
        if self._begun.pop(host, None) == step.get("at"):  # else it is in the middle of a reboot
            step.update(outcome="left", at=None)

    def end(
        self,
        host: str,
        task: str,
        module: str,
        result: Mapping[str, Any],
        problem: Sequence[str] = (),
    ) -> None:
        """``problem``: why the task failed, as a person is told."""
        data, now, plan = self.data, self._now(), result.get("plan")
        at = self._begun.pop(host, now)
        seconds = round(now - at, 2)
        history: Data = {"cluster": [], "waits": []}
        if module == CHANGES_A_MEMBER:  # other modules mean something else by this name
            history = result.get("history", history)
        self._has_changed |= module in CHANGING
        if module == BUILDS_A_STEP:
            self._current_step[host] = self._step(host, "left")
        elif problem and not self.play and host in self._current_step:
            self._failed_steps.append(self._current_step[host])
        self._has_changed |= module == "_aether_standby" and bool(self._switchover)
        if problem:
            data["problems"].append({"at": now, "host": host, "task": task, "lines": problem})
        elif "switchover" in result:
            self._switchover = result["switchover"]
            data["change"] = "switchover"
        elif plan:
            data["change"] = "switchover" if self._switchover else plan["change"]
            data["steps"] = [{**step, **STEP} for step in plan["steps"]]
            data["since"] = plan["since"] if plan["change"] == "restart" else ""
        data["table"] = result.get("table") or data["table"]
        left = HostResults(result.get("ansible_facts", {})).steps_left
        if left:
            data["left"] = left["msg"]
        if module == CHANGES_A_MEMBER:
            step = self._step(host, "running")
            waits = [{**w, "at": self._since(w["at"]), "what": w["for"]} for w in history["waits"]]
            step.update(
                {name: result[name] for name in STEP if name in result},
                outcome="failed" if problem else "done",
                seconds=round(now - step.get("at", at), 2),
                said=result.get("msg", ""),
                waits=[*step.get("waits", ()), *waits],
            )
        elif self.play and seconds >= SHORTEST and not problem:
            work = {"host": host, "play": self.play, "task": task, "at": at, "seconds": seconds}
            data["work"].append(work)
        moments, quorum, cluster = history["cluster"], result.get("quorum"), result.get("cluster")
        if quorum and cluster and not moments:  # else the task saw nothing while it ran
            now_seen = {
                "at": self._clock(),
                "can_lose": quorum["can_lose"],
                "majority": quorum["have"] >= quorum["needed"],
                "healthy": [m["id"] for m in cluster["members"] if m["healthy"]],
                "leader": cluster["leader"],
            }
            moments = [now_seen]
        for moment in moments:
            moment = {**moment, "at": self._since(moment["at"])}
            if not data["moments"] or {**data["moments"][-1], "at": moment["at"]} != moment:
                data["moments"].append(moment)

    def _step(self, host: str, outcome: str) -> Data:
        """The first one of this host, empty if there is none."""
        own = {"host": host, "outcome": outcome}.items()
        return next((step for step in self.data["steps"] if own <= step.items()), {})

    def finish(self, outcome: str = "") -> None:
        """``outcome``: if what was seen does not tell it."""
        self._now()
        for step in self._failed_steps:  # also if its member has started again
            step["outcome"] = "failed"
        outcomes = [step["outcome"] for step in self.data["steps"]]
        known = "paused" if "left" in outcomes else "done" if outcomes else "nothing"
        if self._switchover.get("stages"):
            known = "paused" if self._switchover["is_paused"] else "done"
        if self.data["problems"]:
            known = "stopped" if self._has_changed else "refused"
        self.data["outcome"] = outcome or known

    def _now(self) -> float:
        """Seconds since the start. The report is true until this event."""
        self.data["seconds"] = now = self._since(self._clock())
        return now

    def _since(self, at: float) -> float:
        return round(max(0.0, at - self._start), 2)


def page(report: Mapping[str, Any]) -> str:
    """One page without scripts and other files."""
    title = "%s: %s" % (report["change"].replace("_", " ").capitalize(), report["outcome"])
    lines = [title, "", "%(cluster)s, %(began)s, %(user)s: " % report + _time(report["seconds"])]
    renews = ""
    if report["outcome"] == "running":
        renews = RENEWS_ITSELF
        lines += ["If this time stands still for longer than a step takes, the run was lost here."]
    for problem in report["problems"]:
        lines += ["", "%(host)s: %(task)s" % problem, *problem["lines"]]
    if report["outcome"] in ("stopped", "interrupted"):
        option = ", with -e aether_since=%s" % report["since"] if report["since"] else ""
        lines += ["", "To resume, fix the cause and run the same command again%s." % option]
    lines += [report["left"], ""]
    total, table = report["seconds"] or 1, [["AFTER", "TOOK", "", "HOST", "WHAT"]]
    for at, seconds, host, what in sorted(_rows(report), key=itemgetter(0)):
        span = " " * min(WIDTH - 1, int(WIDTH * at / total))
        span += "━" * max(1, round(WIDTH * seconds / total))
        table.append([_time(at), _time(seconds), span, host, what])
    text = "\n".join([*lines, *columns(table), "", *report["table"], "", report["command"]])
    return PAGE % (renews, escape(title), escape(text))


def _rows(report: Mapping[str, Any]) -> Iterator[tuple[float, float, str, str]]:
    """When it began, how long it took until the last event, where, and what."""
    end, names = report["seconds"], {"left": "not begun", "running": "not finished"}
    for step in report["steps"]:
        at, outcome = end if step["at"] is None else step["at"], step["outcome"]
        what = "%s: %s" % (names.get(outcome, outcome), step["reason"])
        yield at, step["seconds"] or end - at, step["host"], what
        for wait in step["waits"]:
            if wait["seconds"] >= SHORTEST:
                yield wait["at"], wait["seconds"], step["host"], "waited: " + wait["what"]
    for work in report["work"]:
        yield work["at"], work["seconds"], work["host"], "%(play)s: %(task)s" % work
    for moment in reversed(report["moments"]):
        what = "The cluster can lose %(can_lose)d members." % moment
        what = what if moment["majority"] else "The cluster has no majority."
        yield moment["at"], end - moment["at"], "", what
        end = moment["at"]


def _time(seconds: float) -> str:
    return str(timedelta(seconds=round(seconds)))


def path_of(folder: str, cluster: str, change: str) -> str:
    """Of a new report, without its suffix."""
    path = os.path.join(folder, re.sub(r"[^\w.-]", "_", "-".join([stamp(), cluster, change])))
    while os.path.exists(path + ".html"):
        path += "-again"
    return path


def write(path: str, report: Mapping[str, Any]) -> None:
    """``report``: the data without secrets. Raises OSError."""
    data = json.dumps(report, indent=1, ensure_ascii=False)
    for suffix, text in ((".json", data + "\n"), (".html", page(report))):
        with replacing(path + suffix, 0o666, durable=False) as file:
            file.write(text.encode(errors="replace"))
