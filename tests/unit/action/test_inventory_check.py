# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Ansible would ignore silently is refused, translated or warned of, first of all."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory import (
    cluster_group as groups_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster_group import (
    cluster_group,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.ignored_input import (
    leaves_out_everything,
    only_this_collection,
    typing_errors,
    unread_folders,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import options
from support.hosts.closed_ports import closed_port
from support.plays.own_plays import NOWHERE, ROOT, Play

NODES = ["n1", "n2", "n3"]
UNREACHABLE = {**NOWHERE, "ansible_port": closed_port(), "aether_management_port": closed_port()}


def ansible(folder, *arguments, variables=None, groups=None):
    """(exit code, what is shown) of a play about three hosts that nobody can reach."""
    members = {"hosts": dict.fromkeys(NODES, UNREACHABLE), "vars": variables or {}}
    (folder / "hosts").mkdir(exist_ok=True)
    inventory = folder / "hosts" / "all.json"
    inventory.write_text(json.dumps(dict(groups or {}, aether_nodes=members)), encoding="utf-8")
    settings = {
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".dev" / "collections"),
        "ANSIBLE_STDOUT_CALLBACK": "pragmatica.aether.progress",
        "ANSIBLE_NOCOLOR": "1",
        "COLUMNS": "1000",
    }
    done = subprocess.run(
        [Play.playbook, "-i", "hosts/all.json", *arguments],
        cwd=folder,
        text=True,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        env=dict(os.environ, **settings),
    )
    return done.returncode, re.sub(r"\s+", " ", done.stdout)


def write_play(folder, *plays):
    path = folder / "own.yml"
    path.write_text(json.dumps(plays), encoding="utf-8")
    return path.name


@pytest.mark.processes
def test_every_play_gets_the_answers_of_a_form_as_they_are_meant(tmp_path):
    show = "{{ aether_min_healthy_time | default(10) }} {{ aether_remove }}"
    check = {"import_playbook": "pragmatica.aether.check_inventory"}
    play = {"hosts": "aether_nodes", "gather_facts": False, "tasks": [{"debug": {"msg": show}}]}
    form = {"aether_min_healthy_time": "", "aether_group": None, "aether_remove": ["n4", "n5"]}
    code, shown = ansible(tmp_path, write_play(tmp_path, check, play), "-e", json.dumps(form))
    assert code == 0 and "10 n4,n5" in shown, shown


@pytest.mark.processes
def test_a_variable_stays_on_its_host_and_in_its_play(tmp_path):
    """There a list of names is a text, as the roles need it."""
    check = {"import_playbook": "pragmatica.aether.check_inventory"}
    check["vars"] = {"aether_remove": ["n4", "n5"], "aether_jars": "a.jar"}
    text = "{{ inventory_hostname }} {{ aether_java_options | default('no') }} {{ aether_remove }}"
    show = {"debug": {"msg": text + " {{ aether_jars }}"}}
    play = {"hosts": "aether_nodes", "gather_facts": False, "tasks": [show]}
    play["vars"] = {"aether_remove": ["n6", "n7"], "aether_jars": "b.jar"}
    first = {"hosts": {"n1": {}}, "vars": {"aether_java_options": "-Da=1 -Db=2"}}
    code, shown = ansible(tmp_path, write_play(tmp_path, check, play), groups={"first": first})
    assert code == 0 and "n1 ['-Da=1', '-Db=2'] n6,n7 b.jar" in shown, shown
    assert "n2 no n6,n7 b.jar" in shown


@pytest.mark.every_core
@pytest.mark.processes
def test_all_reasons_are_in_one_message(tmp_path):
    given = ["-e", "aether_change=add", "-e", "aether_serial=2", "-e", "aether_heep=1g"]
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars" / "aether_nodes.yml").write_text("aether_heap: 200m\n")
    code, shown = ansible(tmp_path, "pragmatica.aether.rolling_restart", *given)
    assert code == 2 and "aether_change is not a variable to set" in shown, shown
    assert "Unknown variable aether_serial." in shown
    assert "Unknown variable aether_heep. Did you mean aether_heap?" in shown
    unbroken = shown.replace(" ", "")  # Ansible breaks a long path
    assert "donotread%s/group_vars." % tmp_path in unbroken


@pytest.mark.every_core
@pytest.mark.processes
def test_tags_that_leave_everything_out_are_refused(tmp_path):
    """But a larger playbook may leave out the cluster, even if the inventory has none."""
    code, shown = ansible(tmp_path, "pragmatica.aether.rolling_restart", "--tags", "restart")
    assert code == 2 and "--tags or --skip-tags leaves out every step" in shown, shown
    status = {"import_playbook": "pragmatica.aether.status"}
    web = {"hosts": "localhost", "gather_facts": False, "tags": "web", "tasks": [{"debug": {}}]}
    code, shown = ansible(tmp_path, write_play(tmp_path, status, web), "--tags", "web")
    assert code == 0 and "Hello world!" in shown, shown


def test_leaving_out_follows_ansible():
    assert not leaves_out_everything(["always"], ["all"], [])
    assert leaves_out_everything(["always"], ["restart"], [])
    assert leaves_out_everything(["always"], ["all"], ["all"])
    assert not leaves_out_everything(["always"], ["all"], ["restart"])
    assert not leaves_out_everything(["always"], ["untagged"], [])
    assert not leaves_out_everything(["always", "cluster"], ["cluster"], [])


def test_playbooks_of_this_collection_alone(tmp_path):
    own = {"import_playbook": "pragmatica.aether.site"}
    path = str(tmp_path / write_play(tmp_path, own))
    assert only_this_collection(["pragmatica.aether.site", path])
    path = str(tmp_path / write_play(tmp_path, own, {"hosts": "web"}))
    assert not only_this_collection([path])


def test_folders_of_variables_that_are_not_read(tmp_path):
    """Only those with variables for this cluster."""
    names = ("group_vars/aether_nodes.yml", "host_vars/n1.local/a", "inventory/group_vars/all")
    for name in names:
        path = tmp_path / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
    sources = [str(tmp_path / "inventory" / "hosts.yml")]
    both = [str(tmp_path / name) for name in ("group_vars", "host_vars")]
    places = [str(tmp_path), str(tmp_path / "inventory")]
    assert [*unread_folders(places, sources, ["all", "aether_nodes", "n1.local"])] == both
    assert not [*unread_folders(places, sources, ["all", "n2"])]
    assert not [*unread_folders(places, [str(tmp_path)], ["n1"])]


@pytest.mark.parametrize(
    "name", ["Aether_Management_Port", "AETHER_MANAGEMENT_PORT", "aether-management-port"]
)
def test_another_spelling_is_a_typing_error(name):
    assert typing_errors([name], set(options())) == [(name, "aether_management_port")]


def test_typing_errors():
    known = set(options())
    names = [
        "aether_heep",
        "aether_jarr",
        "aether_heap",
        "aether_shop_version",
        "aether__plan",
        "x",
    ]
    assert typing_errors(names, known) == [
        ("aether_heep", "aether_heap"),
        ("aether_jarr", "aether_jar"),
    ]
    assert [name for name in known if typing_errors([name], known - {name})] != []


@pytest.mark.parametrize(
    ("group", "others", "host", "meant"),
    [
        ("aether_node", {}, "n1", None),  # misspelled
        ("staging", {"staging": ["s1"]}, "s1", "staging"),
        ("blue", {"blue": ["n1"]}, "n1", "blue"),  # one of two clusters in aether_nodes
        ("svc", {"svc": ["m1"]}, "n1", None),
    ],
)
def test_a_stranger_never_counts_as_a_member(group, others, host, meant):
    groups = dict(others, aether_nodes=NODES)
    if meant is None:
        with pytest.raises(AnsibleError, match="aether_user_group"):
            cluster_group(group, groups, host)
    else:
        assert cluster_group(group, groups, host) == meant


def test_the_group_in_the_command_is_that_of_the_inventory(monkeypatch):
    monkeypatch.setattr(groups_of, "given_by_command", lambda: True)
    assert cluster_group("svc", {"aether_nodes": NODES}, "n1") == "svc"


@pytest.mark.processes
def test_values_that_cannot_be_used_are_refused_at_once(tmp_path):
    """A change needs every variable, status only those that lead to the members."""
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    wrong = {"aether_jar": "{{ folder }}/a.jar", "aether_stop_timeout": "soon"}
    given = dict(local, aether_heap="{{ ansible_facts.memtotal_mb }}m", **wrong)
    check = {"import_playbook": "pragmatica.aether.check_inventory"}
    change = write_play(tmp_path, dict(check, vars={"aether_change": "start"}))
    code, shown = ansible(tmp_path, change, variables=given)
    assert code == 2 and "aether_stop_timeout of n1, n2, n3 is 'soon'." in shown, shown
    assert "aether_jar of n1, n2, n3 has a template ({{ folder }}/a.jar) that" in shown
    assert "aether_heap" not in shown  # its facts were gathered
    code, shown = ansible(tmp_path, write_play(tmp_path, check), variables=given)
    assert code == 0, shown
