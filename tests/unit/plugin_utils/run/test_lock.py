# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lock: never two runs have it, and what the file on one host says."""

from __future__ import annotations

import json
import os
import subprocess
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.files import read_json
from ansible_collections.pragmatica.aether.plugins.module_utils.host import inspection
from ansible_collections.pragmatica.aether.plugins.module_utils.host.notes import locking
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import lifetime as controller
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.locking import lock_verdict
from hypothesis import given, settings
from hypothesis import strategies as st
from support.hosts.modules import call


class Host:
    """``record``: in memory, so it is gone after a reboot."""

    def __init__(self):
        self.record, self.boot = {}, "boot-1"

    def ask(self, state, run, boot="", now=0.0, seconds=120.0):
        """Whether the run has the lock of this host then."""
        lock = {"run": run, "seconds": seconds, "boot": boot, "instead_of": ()}
        self.record = locking.decide(self.record, state, lock, self.boot, now)
        return self.record.get("run") == run


def verdict(answers, size):
    """What follows from these answers of hosts 0, 1, 2, and so on."""
    hosts = [str(number) for number in range(size)]
    told = {host: {"aether__lock": answer} for host, answer in zip(hosts, answers)}
    return lock_verdict({**dict.fromkeys(hosts, {}), **told}, hosts, hosts)


def test_an_inspection_counts_instead_of_the_answers_of_an_earlier_play():
    held = {"held": True, "holder": {"run": "this"}, "boot": "1"}
    refused = {"held": False, "holder": {"run": "other"}, "msg": "ann has it."}

    def after(*seen, outside=None):
        told = {h: {"aether__lock": held, "aether__host": one} for h, one in zip("ab", seen)}
        others = {"results": [dict(outside or {}, item="c")]}
        return lock_verdict({**told, "c": {}}, "abc", "ab", {}, others, (), True)

    assert after({"lock": held}, {"lock": held})["inside"]
    assert after({"lock": held}, {"unreachable": True}, outside=held)["inside"]
    refusal = after({"lock": held}, {"unreachable": True})["msg"]
    assert "[lock_majority]" in refusal
    assert "If they are gone for good, run status" in refusal
    denied = {"unreachable": True, "msg": "via ssh: ann@b: Permission denied (publickey)."}
    refusal = after({"lock": held}, denied, outside=denied)["msg"]
    assert "ssh says: ann@b: Permission denied (publickey). Repair the login to b, c" in refusal
    assert "gone for good" not in refusal
    assert "[locked]" in after({"lock": held}, {"lock": refused}, outside=held)["msg"]
    assert "[locked]" in after({"lock": held}, {"lock": held}, outside=refused)["msg"]


def play(hosts, run, inside):
    """What the role does, one module at a time, with a pause between any two."""
    answers, boots = [], [host.boot for host in hosts]
    for number, host in enumerate([hosts[0], *hosts]):
        held = host.ask("taken", run)
        answers.append({"held": held, "msg": "", "holder": {"run": ""}})
        yield
        if number == 0 and not held:
            break
    if verdict(answers[1:] or answers, len(hosts))["inside"]:
        inside.add(run)
        for host, boot in zip(hosts * 2, boots * 2):
            yield
            if not host.ask("kept", run, boot):
                break
        inside.discard(run)
    for host in hosts:
        host.ask("freed", run)
        yield


@settings(max_examples=400)
@given(
    size=st.integers(2, 5),
    runs=st.integers(2, 3),
    turned=st.booleans(),
    order=st.lists(st.integers(0, 5), min_size=10, max_size=80),
)
def test_whatever_the_order_of_the_steps_never_two_have_the_lock(size, runs, turned, order):
    """``turned``: their inventories name the hosts in opposite orders. The last host reboots."""
    inside, hosts = set(), [Host() for _number in range(size)]
    going = [play(hosts[::-1] if turned and i else hosts, "run%d" % i, inside) for i in range(runs)]
    for turn in order + list(range(runs)) * 40:
        if turn < runs:
            next(going[turn], None)
        else:
            hosts[-1].record, hosts[-1].boot = {}, hosts[-1].boot + "."
        assert len(inside) <= 1
    assert [host.record for host in hosts] == [{}] * size


def test_what_the_hosts_answered():
    mine, other, silent = (
        {"held": True, "holder": {"run": "here/1/1"}},
        {"held": False, "msg": "bob@there …", "holder": {"run": "there/2/2"}},
        {"unreachable": True},
    )
    assert verdict([mine, mine, silent], 3)["inside"]
    assert "aether_break_lock=there/2/2" in verdict([mine, mine, other], 3)["msg"]
    assert "Only 1 of the 3 hosts" in verdict([mine, silent, silent], 3)["msg"]
    assert not verdict([mine, mine], 4)["inside"] and not verdict([], 1)["inside"]


def module(path, check=False, **parameters):
    """(exit code, answer)."""
    return call("_aether_lock", check, path=str(path), **parameters)


def test_the_file_says_who_has_it_and_is_gone_afterwards(tmp_path):
    path = tmp_path / "lock"
    assert (
        module(path, check=True, run="here/1/1", owner="ann@here")[1]["held"] and not path.exists()
    )
    code, first = module(path, run="here/1/1", owner="ann@here", doing="add_node.yml", seconds=60)
    assert (code, first["held"], first["changed"]) == (0, True, False)
    code, second = module(path, run="there/2/2", owner="bob@there", doing="site.yml")
    assert (code, second["held"]) == (0, False)
    assert second["holder"]["run"] == "here/1/1" and 50 < second["holder"]["left"] <= 60
    assert (
        second["msg"].startswith("ann@here, run here/1/1, has the lock since 20")
        and " for add_node.yml; it expires in " in second["msg"]
    )
    code, kept = module(path, state="kept", run="here/1/1", owner="ann@here", seconds=900)
    assert (
        code == 0
        and kept["holder"]["left"] > 800
        and kept["holder"]["doing"] == "add_node.yml"
        and kept["holder"]["since"] == second["holder"]["since"]
    )
    code, again = module(
        path, run="here/1/1", owner="ann@here", seconds=60
    )  # the next round of the same run looks and plans
    assert code == 0 and again["holder"]["left"] > 800
    assert module(path, state="freed", run="there/2/2")[0] == 0 and path.exists()
    path.unlink()
    assert module(path, state="kept", run="here/1/1", boot=kept["boot"])[0] == 1, (
        "nothing but a reboot takes it away"
    )
    assert module(path, state="kept", run="here/1/1", owner="ann@here", boot="another")[1]["held"]
    code, lost = module(path, state="kept", run="there/2/2")
    assert (
        code == 1
        and lost["msg"].startswith("This run has lost the lock of the cluster: ann@here, ")
        and lost["msg"].endswith("run this playbook again. [lock_lost]")
    )
    assert module(path, run="there/2/2", owner="bob@there", instead_of=["here/1/1"])[1]["held"]
    assert module(path, state="kept", run="here/1/1", boot="another")[0] == 1
    assert module(path, state="freed", run="there/2/2")[0] == 0 and not path.exists()


# As these releases write them.
RECORD = {
    "run": "a/b/1/1",
    "owner": "ann@a",
    "doing": "add_node.yml",
    "since": "2026-12-21T12:00:00Z",
    "until": 1e11,
}
OLD = [
    dict(RECORD, changes=True, before=None),
    dict(RECORD, format=1, changes=False, before=dict(RECORD, until=1.0)),
]


@pytest.mark.parametrize("record", OLD, ids=["d242e35", "df76dc8"])
def test_a_lock_of_an_older_release_is_respected(tmp_path, record):
    path = tmp_path / "lock"
    path.write_text(json.dumps(record))
    code, answer = module(path, run="here/1/1")
    assert (code, answer["held"], answer["holder"]["run"]) == (0, False, "a/b/1/1")
    path.write_text(json.dumps(dict(record, until=1.0)))
    assert module(path, run="here/1/1")[1]["held"]


def test_a_lock_of_a_newer_release_is_respected(tmp_path):
    (tmp_path / "lock").write_text(json.dumps({"format": 2, "holder": {"run": "a/b/1/1"}}))
    code, answer = module(tmp_path / "lock", run="here/1/1")
    assert (
        code == 1
        and "made by a newer version " in answer["msg"]
        and answer["msg"].endswith("[newer_lock]")
    )


@pytest.mark.parametrize(
    "text",
    [
        "",
        "{",
        "[]",
        '{"run": "x"}',
    ],
)
def test_a_file_that_is_no_lock_is_none(tmp_path, text):
    path = tmp_path / "lock"
    path.write_text(text)
    assert module(path, run="here/1/1", owner="ann@here")[1]["held"]


def test_a_directory_that_is_not_there_is_said(tmp_path):
    code, answer = module(tmp_path / "no" / "lock", run="here/1/1")
    assert code == 1 and answer["msg"].startswith(
        "The lock cannot be read or written in %s: " % (tmp_path / "no")
    )


def test_other_users_can_read_the_lock_whatever_the_umask(tmp_path):
    before = os.umask(0o077)
    try:
        module(tmp_path / "lock", run="here/1/1")
        modes = [(tmp_path / name).stat().st_mode & 0o777 for name in ("lock", "lock.guard")]
    finally:
        os.umask(before)
    assert modes == [0o644, 0o600]
    assert read_json(str(tmp_path / "lock"))["run"] == "here/1/1"


def test_a_process_that_is_gone_is_told_from_one_that_lives():
    process = subprocess.Popen(["sleep", "60"])
    try:
        run = controller.name_of(process.pid)
        assert not controller.dead(run)
        where, _, start = run.rpartition("/")
        assert controller.dead(where + "/1" + start)  # the same number, but another process
        assert not controller.dead(
            run.replace(controller.controller(), "elsewhere/0")
        )  # nobody can tell
    finally:
        process.kill()
        process.wait()
    assert controller.dead(run)
    assert not controller.dead("nonsense") and not controller.dead("")
    assert not controller.dead(controller.name_of(1))


@pytest.mark.parametrize(
    "seconds, silence, keeper_waits, is_stale",
    [
        (3600, 80, True, False),
        (3600, 100, False, True),
        (0, 80, True, False),
        (0, 100, False, False),
    ],
)
def test_keepers_follow_the_heartbeat_and_controllers_the_expiry(
    tmp_path, seconds, silence, keeper_waits, is_stale
):
    path = tmp_path / "lock"
    module(path, run="here/1/1", seconds=seconds)
    os.utime(path, (0, time.time() - silence))
    assert locking.is_locked(str(path)) == keeper_waits
    assert bool(inspection.stale_lock(str(path))) == is_stale
    assert module(path, run="there/2/2")[1]["held"] == (seconds == 0)


def test_a_run_without_a_heartbeat_lives_until_its_lock_expires(tmp_path):
    path = tmp_path / "lock"
    path.write_text(json.dumps(RECORD))
    os.utime(path, (0, time.time() - 1200))
    assert locking.is_locked(str(path)) and not inspection.stale_lock(str(path))
