# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The report of a change: its data, and the page that is made from them."""

from __future__ import annotations

import re
from html.parser import HTMLParser

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report.change_report import (
    Report,
    page,
    path_of,
    why_not_writable,
    write,
)

FIVE = ["n1", "n2", "n3", "n4", "n5"]
BEGAN = 1767225600.0
NODE = "aether_node"
WITHOUT_END = {"meta", "link", "br"}


class Run:
    """A run with a clock that only the test moves."""

    def __init__(self, change="upgrade", hosts=("n2", "n3")):
        self.now = BEGAN
        known = {"user": "anna@ops", "command": "ansible-playbook x.yml", "cluster": "shop"}
        self.report = Report(lambda: self.now, versions={}, **known)
        steps = [
            dict(number=n, node=h, host=h, action="restart", reason="%s restarts." % h)
            for n, h in enumerate(hosts, 1)
        ]
        plan = {"change": change, "steps": steps, "since": "2026-01-01T00:00:00Z"}
        self.report.end("n1", "Plan", "_aether_plan_info", dict(plan=plan, **seen(2, FIVE)))

    def step(self, host, seconds=10, **result):
        self.report.begin(host, NODE)
        self.now += seconds
        self.report.end(host, "Change", NODE, dict(result, changed=True))

    def fail(self, host, *lines, **result):
        self.report.begin(host, NODE)
        self.now += 5
        self.report.end(host, "Change", NODE, result, lines)

    def end(self, outcome=""):
        self.report.finish(outcome)
        return self.report.data


def seen(can_lose, healthy):
    members = [{"id": i, "healthy": i in healthy} for i in FIVE]
    quorum = {"can_lose": can_lose, "have": len(healthy), "needed": 3}
    return {"quorum": quorum, "cluster": {"leader": "n1", "members": members}}


class Reader(HTMLParser):
    """Fails where an element is not closed in its order, and collects texts and addresses."""

    def __init__(self, text):
        super().__init__()
        self.open, self.texts, self.addresses, self.tags = [], [], [], set()
        self.feed(text)
        self.close()
        assert self.open == []

    def handle_starttag(self, tag, attrs):
        self.tags.add(tag)
        self.addresses += [value for name, value in attrs if name in ("href", "src")]
        if tag not in WITHOUT_END:
            self.open.append(tag)

    def handle_endtag(self, tag):
        assert self.open.pop() == tag

    def handle_data(self, data):
        self.texts.append(data)


def text_of(report):
    return re.sub(r"\s+", " ", " ".join(Reader(page(report)).texts))


# --- the data -------------------------------------------------------------------------------------


def test_file_has_the_keys_that_others_read():
    """Format 1. What is there may get more keys, and no other meaning."""
    run = Run("restart")
    run.report.play = "Prepare"
    run.report.begin("n2", "copy")
    run.now += 3
    run.report.end("n2", "Copy", "copy", {})
    waits = [{"at": BEGAN + 5, "seconds": 4.0, "for": "n2: not ready"}]
    files = ["/etc/aether/aether.toml"]
    history = {"cluster": [], "waits": waits}
    run.step("n2", starts=2, msg="in sync", changed_files=files, history=history)
    run.fail("n3", "no")
    report = run.end()
    begin = {"began": "2026-01-01T00:00:00Z", "since": "2026-01-01T00:00:00Z", "format": 1}
    known = {"user": "anna@ops", "command": "ansible-playbook x.yml", "versions": {}, "left": ""}
    end = {"outcome": "stopped", "seconds": 18, "change": "restart", "cluster": "shop", "table": []}
    assert {**begin, **known, **end}.items() <= report.items()
    assert report["problems"] == [{"at": 18, "host": "n3", "task": "Change", "lines": ("no",)}]
    work = {"host": "n2", "play": "Prepare", "task": "Copy", "at": 0, "seconds": 3}
    assert report["work"] == [work]
    moment = {"at": 0, "can_lose": 2, "majority": True, "healthy": FIVE, "leader": "n1"}
    assert report["moments"] == [moment]
    first, second = report["steps"]
    assert first == {
        **{"number": 1, "node": "n2", "host": "n2", "action": "restart", "reason": "n2 restarts."},
        **{"outcome": "done", "at": 3, "seconds": 10, "said": "in sync", "starts": 2},
        **{"changed_files": files, "waits": [{**waits[0], "at": 5, "what": "n2: not ready"}]},
    }
    assert (second["outcome"], second["at"], second["seconds"]) == ("failed", 13, 5)


def test_reserve_of_the_cluster_over_time():
    run = Run()
    less = {"can_lose": 1, "majority": True, "healthy": FIVE[1:], "leader": "n2"}
    lost = {"can_lose": 0, "majority": False, "healthy": [], "leader": None, "at": BEGAN + 4}
    cluster = [dict(less, at=BEGAN + 2), dict(less, at=BEGAN + 3), lost]
    run.step("n2", history={"cluster": cluster, "waits": []})
    run.report.end("n1", "Verify", "aether_quorum_check", seen(2, FIVE))
    run.now += 2
    report = run.end()
    assert [(m["at"], m["can_lose"]) for m in report["moments"]] == [
        *[(0, 2), (2, 1), (4, 0), (10, 2)]
    ]
    lines = [line for line in page(report).splitlines() if "The cluster" in line]
    assert [re.findall(r":(\d\d) |no majority|lose \d", line)[:2] for line in lines] == [
        *[["00", "02"], ["02", "02"], ["04", "06"], ["10", "02"]]
    ]
    assert "lose 1" in lines[1] and "no majority" in lines[2]


@pytest.mark.parametrize(
    "happens, outcome",
    [
        (lambda run: run.fail("n2", "no"), "stopped"),
        (lambda run: run.report.end("n1", "Check", "assert", {}, ["no"]), "refused"),
        (lambda run: run.step("n2"), "paused"),
        (lambda run: [run.step("n2"), run.step("n3")], "done"),
    ],
)
def test_outcomes(happens, outcome):
    run = Run()
    happens(run)
    assert run.end()["outcome"] == outcome


def test_nothing_to_do():
    assert Run(hosts=()).end()["outcome"] == "nothing"


@pytest.mark.parametrize("history", [None, {"history_mb": 27}])
def test_the_history_of_capacity_is_not_that_of_a_step(history):
    run = Run()
    run.report.end("n1", "Measure", "aether_capacity_info", {"history": history, **seen(1, FIVE)})
    assert run.end()["moments"][-1]["can_lose"] == 1


def test_skipped_task_is_no_step():
    run = Run()
    run.report.begin("n2", NODE)
    run.report.skip("n2")
    assert run.end()["steps"][0]["outcome"] == "left"


# --- the page -------------------------------------------------------------------------------------


def test_page_of_a_failure_says_what_happened():
    run = Run()
    run.step("n2")
    run.fail("n3", "n3 is not ready. Correct its JAR.")
    text = text_of(run.end())
    assert "Upgrade: stopped" in text and "0:00:15" in text
    assert "0:00:00 0:00:10 ━━━━━━━━━━━━━ n2 done: n2 restarts." in text
    assert "0:00:10 0:00:05 ━━━━━━━ n3 failed: n3 restarts." in text
    assert "n3 is not ready. Correct its JAR." in text and "run the same command again." in text


def test_page_of_a_restart_says_how_to_go_on():
    run = Run("restart")
    run.fail("n2", "no")
    text = text_of(run.end())
    assert "again, with -e aether_since=2026-01-01T00:00:00Z." in text
    assert "not begun: n3 restarts." in text


def test_page_needs_nothing_else():
    run = Run()
    run.step("n2")
    read = Reader(page(run.end("interrupted")))
    assert read.addresses == [] and not read.tags & {"script", "img", "iframe"}


def test_page_escapes_every_text():
    evil = '<script>alert("x")</script>'
    run = Run()
    run.step("n2", history={"cluster": [], "waits": [{"at": BEGAN, "seconds": 9, "for": evil}]})
    run.fail("n3", evil)
    report = run.end()
    report.update(cluster=evil, command=evil, user=evil, table=[evil], left=evil)
    for entry in (*report["problems"], *report["steps"]):
        entry.update({n: evil for n in ("host", "task", "reason") if n in entry})
    read = Reader(page(report))
    assert "script" not in read.tags and "".join(read.texts).count(evil) > 10


def test_page_of_a_run_that_goes_on_is_true_whenever_it_is_read():
    run = Run()
    run.now += 30
    run.report.begin("n2", NODE)
    text = text_of(run.report.data)
    assert "anna@ops: 0:00:30" in text and "not begun: n3" in text
    assert "0:00:30 0:00:00 ━ n2 not finished: n2 restarts." in text
    assert 'http-equiv="refresh"' in page(run.report.data)


def test_page_of_a_run_that_was_cancelled():
    run = Run()
    run.report.begin("n2", NODE)
    run.now += 7
    report = run.end("interrupted")
    assert "0:00:07 ━━━━━━━━━━━━━━━━━━━━ n2 not finished: n2 restarts." in text_of(report)
    assert 'http-equiv="refresh"' not in page(report)


# --- the files ------------------------------------------------------------------------------------


def test_two_runs_in_one_second_have_two_reports(tmp_path):
    report = Run().end()
    pages = []
    for _ in range(2):
        pages.append(path_of(str(tmp_path), "a/../b", "upgrade"))
        write(pages[-1], report)
    assert len(set(pages)) == 2 and len(list(tmp_path.iterdir())) == 4


def test_folder_is_made_or_refused(tmp_path):
    assert why_not_writable(str(tmp_path / "a" / "b")) == ""
    (tmp_path / "file").touch()
    assert why_not_writable(str(tmp_path / "file" / "b")) == "Not a directory"


def test_a_step_with_failed_patches_is_not_done():
    run = Run("restart")
    run.report.end("n2", "Build", "_aether_step", {})
    run.step("n2", unfinished=True)
    run.report.end("n2", "Patch", "command", {}, ["No space left."])
    run.step("n2")
    run.report.finish()
    assert [step["outcome"] for step in run.report.data["steps"]] == ["failed", "left"]
