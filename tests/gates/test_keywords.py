# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""With each keyword of Ansible, and each option that chooses hosts or tasks, a play works, or it is
refused before the lock. A keyword has cases, or a reason why it needs none.
"""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import permutations

import pytest
from ansible.playbook.block import Block
from ansible.playbook.handler import Handler
from ansible.playbook.play import Play
from ansible.playbook.role import Role
from local_hosts import play

ALL = ("n1", "n2", "n3")
REVERSED = ALL[::-1]
ROLL = "pragmatica.aether.aether_roll"
INCLUDE = {"include_role": {"name": ROLL}}
IS_MEMBER = "'aether_nodes' in group_names"
WITH_STRANGERS = "web1,aether_nodes,web2"


@dataclass(frozen=True, eq=False)
class Case:
    """Each node needs a restart. ``refusal``: a part of the only error, if the play has to fail."""

    name: str
    plays: Sequence[dict]
    arguments: Sequence[str] = ()
    started: Sequence[str] = ALL
    refusal: str = ""


def refused(name, plays, refusal, arguments=()):
    return Case(name, plays, arguments, started=(), refusal=refusal)


def roll(on_role=None, **on_play):
    return [play(roles=[{"role": ROLL, **(on_role or {})}], **on_play)]


def tasks(*entries, **on_play):
    return [play(tasks=entries, **on_play)]


def two_plays(on_role=None, **on_play):
    """The keywords are those of the play that plans."""
    role = {"role": "pragmatica.aether.aether_plan", "aether_change": "apply", **(on_role or {})}
    planning = play(roles=[role], serial=None, **on_play)
    return [planning, *roll(hosts="aether_nodes_planned")]


def after_change_on(*hosts):
    own = {"debug": {}, "changed_when": f"inventory_hostname in {list(hosts)}", "register": "own"}
    return tasks(own, {**INCLUDE, "when": "own is changed"})


def unless_fact_on(host, condition):
    """The host gets its fact in its own batch."""
    gather = {"setup": {"gather_subset": "!all,!min,local", "fact_path": f"/etc/{host}-facts"}}
    return roll({"when": condition}, pre_tasks=[gather])


WITH_DEFAULT = "not ansible_facts.ansible_local.own.skips | default(false)"
OPEN = {"aether_window": "00:00-23:59"}
EACH_ROLE = {"include_role": {"name": "pragmatica.aether.{{ item }}"}}
THREE_ROLES = ["aether_install", "aether_tls", "aether_roll"]
NOTIFY = {"debug": {}, "changed_when": True, "notify": "restart"}

# A run takes seconds, so keywords that have to work share these.
HARMLESS = Case(
    "harmless together",
    roll(
        {"delegate_facts": True, "run_once": True, "tags": "a"},
        any_errors_fatal=True,
        connection="local",  # the inventory's wins
        force_handlers=True,
        hosts="n2,n3,n1",
        ignore_unreachable=True,
        max_fail_percentage=100,
        order="sorted",
        serial="40%",
        timeout=600,
    ),
    ["--tags", "a", "--skip-tags", "always"],
)
BLOCK = {
    "block": [{"debug": {}}],
    "rescue": [{"fail": {}}],
    "always": [{**EACH_ROLE, "with_items": ["aether_roll"]}],
    "when": "inventory_hostname != 'n1'",
}
NESTED = Case(
    "nested and not on the last host",
    [play(post_tasks=[BLOCK], hosts="n2,n3,n1", order="reverse_sorted", strategy="host_pinned")],
    started=("n3", "n2"),
)
LOOPED = Case(
    "three roles in a free play",
    tasks(
        {**EACH_ROLE, "loop": THREE_ROLES, "when": IS_MEMBER},
        hosts="n2,n3,web2",
        strategy="free",
        vars=OPEN,
    ),
    started=("n2", "n3"),
)
PLANNED = Case(
    "planned among others",
    two_plays({"when": IS_MEMBER}, hosts=WITH_STRANGERS, order="shuffle"),
    ["--forks", "1"],
    started=("n2", "n3", "n1"),  # the leader is last
)

ROLE_CASES = {
    "always": [NESTED],
    "any_errors_fatal": [HARMLESS],
    "block": [NESTED],
    "check_mode": [
        refused("true", roll(check_mode=True), "use --check"),
        refused("false", roll({"check_mode": False}), "use --check", ["--check"]),
    ],
    "connection": [HARMLESS],
    "delegate_facts": [HARMLESS],
    "delegate_to": [refused("member", roll({"delegate_to": "n2"}), "Remove delegate_to")],
    "force_handlers": [HARMLESS],
    "hosts": [
        refused("stranger", roll(hosts="aether_nodes,web2"), "web2 is in this play"),
        refused("stranger plans", two_plays(hosts="aether_nodes,web2"), "web2 is in this play"),
        refused("no group", roll(vars={"aether_group": "none"}), "[no_hosts]"),
    ],
    "ignore_errors": [refused("refusal", roll(ignore_errors=True, serial=None), "[not_serial]")],
    "ignore_unreachable": [HARMLESS],
    "loop": [
        LOOPED,
        Case("twice", tasks({**INCLUDE, "loop": [1, 2]})),
    ],
    "loop_with": [NESTED],
    "max_fail_percentage": [HARMLESS],
    "order": [
        Case("reverse_inventory", roll(order="reverse_inventory"), started=REVERSED),
        HARMLESS,
        NESTED,
        refused("shuffle", roll(order="shuffle"), "Remove order: shuffle"),
        PLANNED,
    ],
    "post_tasks": [NESTED],
    "rescue": [NESTED],
    "run_once": [
        HARMLESS,
        refused("no serial", roll({"run_once": True}, serial=None), "[not_serial]"),
        refused("plan", two_plays({"run_once": True}), "Remove run_once"),
    ],
    "serial": [
        HARMLESS,
        refused("share of two", roll(serial="70%"), "n1, n2 at once"),
        refused("growing", roll(serial=[1, 2]), "n2, n3 at once"),
    ],
    "strategy": [
        LOOPED,
        NESTED,
        refused("no serial", roll(strategy="free", serial=None), "[not_serial]"),
        refused("pause", roll(strategy="free", vars={"aether_pause": "1"}), "strategy: linear"),
        refused("free plan", two_plays(strategy="free"), "strategy: linear"),
        refused("pinned plan", two_plays(strategy="host_pinned"), "strategy: linear"),
        refused("lock", [play("aether_lock", strategy="free", serial=None)], "strategy: linear"),
    ],
    "tags": [Case("only the include", tasks({**INCLUDE, "tags": "a"}), ["-t", "a"], started=())],
    "throttle": [refused("no serial", roll(throttle=1, serial=None), "[not_serial]")],
    "timeout": [HARMLESS],
    "when": [
        Case("strangers", roll({"when": IS_MEMBER}, hosts=WITH_STRANGERS)),
        PLANNED,
        Case("result on two", after_change_on("n1", "n3"), started=("n1", "n3")),
        Case("fact with a default", unless_fact_on("n3", WITH_DEFAULT), started=("n1", "n2")),
        Case("result on one", after_change_on("n2"), started=("n2",)),
    ],
    "--check": [
        Case("dry run", roll(), ["--check"], started=()),
    ],
    "--forks": [PLANNED],
    "--limit": [Case("one", roll(), ["--limit", "n2"], started=("n2",))],
    "--skip-tags": [HARMLESS],
    "--start-at-task": [
        Case(
            "after the role",  # only the first batch skips tasks
            roll(post_tasks=[{"name": "Own", "debug": {}}]),
            ["--start-at-task", "Own"],
            started=("n2", "n3"),
        ),
        refused("gate", roll(), "--start-at-task", ["--start-at-task", "Check the play, and*"]),
        refused("step", roll(), "--start-at-task", ["--start-at-task", "Plan, and change*"]),
    ],
    "--step": [
        refused("continue", roll(), "With --step", ["--step"]),
        Case("dry run", roll(), ["--step", "--check"], started=()),
    ],
    "--tags": [HARMLESS],
}

OWN = "{{ inventory_hostname }}"
RESTART = {"pragmatica.aether.aether_node": {"name": OWN, "state": "restarted"}}
IN_BACKGROUND = refused("restart", tasks({**RESTART, "async": 60}, serial=None), "Remove async")
UNTIL = {"register": "done", "until": "done is success", "retries": 1, "delay": 1}
RETRIED = Case(
    "one restart",
    tasks({**RESTART, **UNTIL, "run_once": True, "timeout": 600}, hosts="n2,n3", serial=None),
    started=("n2",),
)
NOTIFIED = Case(
    "restart",
    tasks(NOTIFY, handlers=[{"name": "restart", **RESTART}], hosts="n2,n3"),
    started=("n2", "n3"),
)
# Where members take turns, their order is open.
MODULE_CASES = {
    "async": [IN_BACKGROUND],
    "async_val": [IN_BACKGROUND],
    "delay": [RETRIED],
    "handlers": [NOTIFIED],  # Ansible allows no role there
    "poll": [refused("restart", tasks({**RESTART, "async": 60, "poll": 0}), "Remove async")],
    "retries": [RETRIED],
    "run_once": [RETRIED],
    "timeout": [RETRIED],
    "until": [RETRIED],
}
WITHOUT_CASES = {
    "Each case has it": "action args name roles tasks --inventory",
    "It is another form of a keyword with cases": """
        listen loop_control notify pre_tasks --connection --force-handlers""",
    "It says how to log in": """
        become become_exe become_flags become_method become_user port remote_user
        --ask-become-pass --ask-pass --become --become-method --become-password-file --become-user
        --connection-password-file --private-key --scp-extra-args --sftp-extra-args
        --ssh-common-args --ssh-extra-args --timeout --user""",
    "It gives values, or says where to find them": """
        collections environment fact_path gather_facts gather_subset gather_timeout module_defaults
        validate_argspec vars vars_files vars_prompt --ask-vault-password --extra-vars
        --flush-cache --module-path --vault-id --vault-password-file""",
    "It judges or shows a result": """
        changed_when debugger diff failed_when no_log register --diff --verbose""",
    "No task runs": "--help --list-hosts --list-tags --list-tasks --syntax-check --version",
}
CASES = {
    case: f"{keyword}: {case.name}"
    for table in (ROLE_CASES, MODULE_CASES)
    for keyword, cases in table.items()
    for case in cases
}


def test_the_table_has_each_keyword_and_option_of_ansible():
    usage = subprocess.run(
        ["ansible-playbook", "--help"], input="", capture_output=True, text=True, check=True
    )
    options = re.findall(r"^  (?:-\w[ A-Z_]*, )?(--[\w-]+)", usage.stdout, re.M)
    keywords = [name for kind in (Play, Role, Block, Handler) for name in kind.fattributes]
    listed = {*ROLE_CASES, *MODULE_CASES, *" ".join(WITHOUT_CASES.values()).split()}
    assert "--limit" in options
    assert {*keywords, *options} - listed == set()


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES, ids=CASES.get)
def test_a_play_works_or_is_refused_before_the_lock(hosts, case):
    hosts.variables["aether_heap"] = "300m"
    hosts["n3"].write("/etc/n3-facts/own.fact", '{"skips": true}')
    (hosts.folder / "web.ini").write_text("[web]\nweb[1:2] ansible_connection=host_folder\n")
    program = hosts.folder / "playbook"  # it answers --step
    program.write_text('#!/bin/sh\nyes continue | ansible-playbook "$@"\n')
    program.chmod(0o755)
    run = hosts.run(case.plays, "-i", "web.ini", *case.arguments, program=program)
    assert list(dict.fromkeys(run.started)) == list(case.started)
    assert not run.locked
    assert "already in use" not in run.output
    assert (run.code != 0) == bool(run.failures) == bool(case.refusal)
    if case.refusal:
        assert all(case.refusal in failure.message for failure in run.failures)
        assert len({failure.host for failure in run.failures}) == len(run.failures)
        assert not run.of_task("Take the lock on the first host")
        assert not run.of_task("Return the cluster's lock")


@pytest.mark.slow
@pytest.mark.parametrize("is_gathered_earlier", [True, False], ids=["earlier play", "own batch"])
@pytest.mark.parametrize(("skipped", "is_down"), [("n2", False), ("n2", True), ("n3", True)])
def test_a_host_that_a_fact_skips_is_left_out(hosts, is_gathered_earlier, skipped, is_down):
    hosts[skipped].write(f"/etc/{skipped}-facts/own.fact", '{"skips": true}')
    plays = unless_fact_on(skipped, WITH_DEFAULT)
    if is_gathered_earlier:
        plays = tasks(*plays[0].pop("pre_tasks"), serial=None) + plays
    if is_down:
        hosts.lose(skipped)
    else:
        hosts.variables["aether_heap"] = "300m"
    run = hosts.run(plays)
    assert run.code == 0
    assert not run.locked
    assert set(run.started) == (set() if is_down else {"n1", "n3"})
    reported = " ".join(re.findall("Changed: .*", run.output))
    assert set(re.findall(r"n\d", reported)) == set(run.started)
    assert (f"left out {skipped}" in run.output) == is_down


@pytest.mark.slow
def test_a_member_that_is_down_starts_if_its_facts_allow_that(hosts):
    hosts["n2"].stop()
    run = hosts.run(unless_fact_on("n2", WITH_DEFAULT))
    assert run.code == 0
    assert set(run.started) == {"n2"}
    assert not run.locked


FIXED_SHUFFLE = """#!{python}
from ansible.cli.playbook import main
from ansible.inventory import manager

manager.shuffle = lambda hosts: hosts.sort(key=lambda host: {order}.index(host.name))
main()
"""


@pytest.mark.slow
@pytest.mark.parametrize("order", list(permutations(["n1", "n2", "n3"])), ids="-".join)
def test_a_dry_run_only_warns_however_the_hosts_are_shuffled(hosts, order):
    hosts.variables["aether_heap"] = "300m"
    program = hosts.folder / "playbook"
    program.write_text(FIXED_SHUFFLE.format(python=sys.executable, order=order))
    program.chmod(0o755)
    run = hosts.run(roll(order="shuffle"), "--check", program=program)
    assert run.code == 0
    assert "Without --check, this run is refused" in run.output
    assert not run.started
    assert not run.locked
