# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A variable means the same wherever Ansible lets a user set it. No host is reached.

The playbook is not in the working directory, and Ansible has its default configuration.
"""

from __future__ import annotations

import json
import os
import subprocess
from dataclasses import asdict
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.host_state import HostState
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import members
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.paths import INPUTS
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import options
from support.files.node_jars import node_jar
from support.hosts.closed_ports import closed_port
from support.plays.own_plays import NOWHERE, ROOT, Play

OURS = "pragmatica.aether."
UNREACHABLE = {**NOWHERE, "ansible_port": closed_port()}
OMIT = "{{ not_set | default(omit) }}"
# Where not every value of the type will do.
VALUES = {
    "aether_address": "127.0.0.{{ inventory_hostname[1] }}",
    "aether_api": "rc4",
    "aether_api_key": "k" * 32,
    "aether_api_keys": [{"name": "ops", "key": "k" * 32, "role": "ADMIN"}],
    "aether_app_access": "jwt",
    "aether_check_path": "/orders",
    "aether_cluster_name": "my-shop",
    "aether_cluster_port": 9000,
    "aether_config": {"shop": {"host": "{{ inventory_hostname }}"}},
    "aether_group": "shop",
    "aether_heap": "{{ own_heap }}",
    "aether_host_config": {"shop": {"size": 2}, "app-http": {"jwks_url": "https://a.example/b"}},
    "aether_jar": "node.jar",
    "aether_jar_sha256": "a" * 64,
    "aether_java_options": ["-Dshop=1"],
    "aether_management_from": ["192.0.2.0/24"],
    "aether_keeper_port": closed_port(),
    "aether_management_port": closed_port(),
    "aether_node_id": "id-{{ inventory_hostname }}",
    "aether_pause": "5",
    "aether_rehearsal_java_options": ["-Dshop=2"],
    "aether_repositories": ["local"],
    "aether_slice_instances": "80%",
    "aether_window": "01:00-02:00",
}
# No cluster can have these together with the others, so the plan is made without them.
NOT_PLANNED = [
    "ca_path",
    "client_cert",
    "client_key",
    "jar_sha256",
    "jar_url",
    "keeper_api_key",
    "profile",
    "release",
    "remove",
    "use_proxy",
    "via",
]


def unusual(name, option):
    """A value that is not the default."""
    default = option.get("default")
    if name in VALUES:
        return VALUES[name]
    if option["type"] in ("int", "float"):
        return (default or 0) + 1
    choices = [choice for choice in option.get("choices", ()) if choice != default]
    text = choices[0] if choices else f"/srv/{name}" if name.endswith("_dir") else f"my_{name}"
    return {"bool": not default, "dict": {"SHOP": "1"}, "list": [text]}.get(option["type"], text)


class Project:
    def __init__(self, folder):
        self.folder = folder
        self.jar = self.write("book/files/node.jar", "")
        node_jar(self.jar, "1.0.0-rc4")

    def write(self, name, content):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        text = content if isinstance(content, str) else json.dumps(content)
        path.write_text(text, encoding="utf-8")
        return path

    def run(self, plays, *arguments, inventory=None, group="aether_nodes"):
        hosts = {f"n{n}": {**UNREACHABLE, "own_heap": f"{n}g"} for n in (1, 2, 3)}
        self.write("hosts.json", {group: {"hosts": hosts, "vars": inventory or {}}})
        self.write("book/site.yml", plays)
        environment = {
            "ANSIBLE_CONFIG": str(self.write("empty.cfg", "")),
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".dev" / "collections"),
        }
        return subprocess.run(
            [Play.playbook, "-i", "hosts.json", "book/site.yml", *arguments],
            cwd=self.folder,
            text=True,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            env={**os.environ, **environment},
        )

    def succeeds(self, *given, **named):
        done = self.run(*given, **named)
        assert done.returncode == 0 and "DEPRECATION" not in done.stdout, done.stdout[-4000:]
        return done.stdout

    def refusal(self, plays, **named):
        """A task that connects to a host would end the run with 4."""
        done = self.run(plays, **named)
        assert done.returncode == 2 and "No changes were made" in done.stdout, done.stdout[-4000:]
        return done.stdout


@pytest.fixture
def project(tmp_path):
    return Project(tmp_path)


def play(**keywords):
    return {"hosts": "n1", "gather_facts": False, **keywords}


def equal(expression, value):
    return {
        "assert": {"that": f"{expression} == {value!r}", "fail_msg": "is {{ %s }}" % expression}
    }


def write_probe(project, names):
    """The role ``probe`` writes PLAY.json."""
    plugin = Path(__file__).with_name("settings_probe.py").read_text(encoding="utf-8")
    project.write("book/action_plugins/settings_probe.py", plugin)
    project.write("book/library/settings_probe.py", "")
    planning = {OURS + "_aether_plan_info": {"change": "start", "on_refusal": "report"}}
    seen = {
        "names": names,
        "path": "%s/{{ ansible_play_name }}.json" % project.folder,
        "members": "{{ hostvars | pragmatica.aether.members(groups.shop) }}",
        "endpoints": "{{ planned.endpoints }}",
        "steps": "{{ planned.plan.steps }}",
        "refusals": "{{ planned.plan.refusals }}",
    }
    tasks = [
        {**planning, "register": "planned", "vars": {"is_plan": True}},
        {"settings_probe": seen},
    ]
    project.write("book/roles/probe/tasks/main.yml", [{"block": tasks, "run_once": True}])


@pytest.mark.every_core
@pytest.mark.processes
def test_every_variable_counts_in_every_place(project):
    public = {name: option for name, option in options().items() if name.startswith("aether_")}
    values = {name: unusual(name, option) for name, option in public.items()}
    for name in ("aether_" + name for name in NOT_PLANNED):
        values[name] = "{{ omit if is_plan is defined else %r }}" % values[name]
    write_probe(project, list(public))
    project.write("book/values.json", values)
    digests = {values["aether_config_dir"] + "/secrets.env": ""}
    empty_host = {"aether__host": asdict(HostState(digests=digests))}
    overruled = {
        name: option["default"] for name, option in public.items() if option.get("default")
    }

    def probing(name, **keywords):
        roles = [] if "tasks" in keywords else ["probe"]
        return play(**{"name": name, "hosts": "shop", "roles": roles, **keywords})

    project.write("book/roles/values/vars/main.yml", values)
    exporting = {"include_role": {"name": "values", "public": True}}
    project.write("book/imported.yml", [probing("import")])
    plays = [
        probing("vars", vars=values),
        probing("vars_files", vars_files=["values.json"]),
        {"import_playbook": "imported.yml", "vars": values},
        probing("parameters", roles=[{"role": "probe", **values}]),
        probing("import_role", tasks=[{"import_role": {"name": "probe"}, "vars": values}]),
        probing("include_role", tasks=[{"include_role": {"name": "probe"}, "vars": values}]),
        probing("public_role", tasks=[exporting, {"import_role": {"name": "probe"}}]),
    ]
    # A fact is rendered when it is set.
    facts = {name: value for name, value in values.items() if "is_plan" not in str(value)}
    rest = {name: value for name, value in values.items() if name not in facts}
    plays.append(probing("set_fact", pre_tasks=[{"set_fact": facts}], vars=rest))
    others = {"inventory": {**overruled, **empty_host}, "group": "shop"}
    project.succeeds([probing("inventory")], inventory={**values, **empty_host}, group="shop")

    def seen(place):
        return json.loads((project.folder / f"{place}.json").read_text(encoding="utf-8"))

    expected = seen("inventory")
    last = expected["settings"][-1]
    assert [name for name in public if last[name] in (None, public[name].get("default"))] == []
    assert (last["aether_heap"], last["aether_jar"]) == ("3g", str(project.jar))
    assert expected["endpoints"][2] == f"id-n3=https://127.0.0.3:{VALUES['aether_management_port']}"
    assert "id-n3-1:127.0.0.3:9000" in str(expected["steps"]), expected["refusals"]

    project.succeeds(plays, **others)
    project.succeeds([probing("extra", vars=overruled)], "-e", "@book/values.json", **others)
    for place in ("extra", *(entry.get("name", "import") for entry in plays)):
        assert seen(place) == expected, place


@pytest.mark.every_core
@pytest.mark.processes
def test_paths_omit_and_loops(project):
    for name in ("both", "book/both", "book/beside", "book/files/inside"):
        project.write(name, "")
    book = project.folder / "book"
    read = "lookup('pragmatica.aether._variable', '%s', host='n2', default='unset')"
    port = "(hostvars | pragmatica.aether.members(['n2']))[0].cluster_port"
    variables = {
        "aether_jars": ["both", "beside", "inside", "missing"],
        "aether_check_path": OMIT,
        "aether_heap": OMIT,
        "aether_config": {"shop": {"a": OMIT, "b": 1}},
        "aether_cluster_port": "{{ item }}",
        "ansible_host": "127.0.0.9",
    }
    tasks = [
        equal(read % "aether_jars", ["both", f"{book}/beside", f"{book}/files/inside", "missing"]),
        equal(read % "aether_heap", "unset"),
        equal(read % "aether_config", {"shop": {"b": 1}}),
        equal(read % "ansible_host", "127.0.0.1"),
        equal("lookup('pragmatica.aether._variable', 'aether_check_path', default='-')", "-"),
        {"assert": {"that": f"{port} == item"}, "loop": [9000, 9001]},
    ]
    project.succeeds([play(vars=variables, tasks=tasks)])


@pytest.mark.every_core
@pytest.mark.processes
def test_no_import_hides_the_variables_of_the_next(project):
    def imported(**variables):
        return {
            "import_playbook": OURS + "check_inventory",
            "vars": {"aether_change": "start", **variables},
        }

    project.write("book/files/hook.yml", [])
    of_other = "hostvars.n2.aether_cluster_port | int"
    shown = "[aether_user, aether_cluster_port | int, aether_service_name]"
    plays = [
        imported(aether_instance="green", aether_user=OMIT, aether_before_member="hook.yml"),
        play(tasks=[equal(shown, ["aether", 8290, "aether-green"])]),
        imported(aether_cluster_port=9000, aether_user="shop"),
        play(tasks=[equal(shown, ["shop", 9000, "aether"]), equal(of_other, 9000)]),
        imported(aether_heap="much"),
    ]
    done = project.run(plays, "--limit", "n1")
    assert done.returncode == 2 and "aether_heap of n1 is 'much'" in done.stdout, done.stdout


@pytest.mark.every_core
@pytest.mark.processes
def test_no_role_hides_the_variables_of_a_later_task(project):
    def role(**variables):
        settings = {"aether_lock": False, **variables}
        return play(hosts="n1,n2", roles=[OURS + "aether_lock"], vars=settings)

    def sees(port, user="aether", **variables):
        read = "lookup('pragmatica.aether._variable', 'aether_%s', host='n1', default=%r)"
        tasks = [
            equal("(hostvars | pragmatica.aether.members(['n2']))[0].cluster_port", port),
            equal(read % ("cluster_port", 8090), port),
            equal(read % ("user", "aether"), user),
        ]
        return play(vars=variables, tasks=tasks)

    plays = [
        role(aether_instance="green", aether_user=" shop"),
        sees(8090, aether_instance="blue"),
        sees(8090),
        sees(9000, "web", aether_instance="green", aether_cluster_port=9000, aether_user="web"),
        role(aether_instance="blue"),
        sees(8290, aether_instance="green"),
        play(tasks=[{"set_fact": {"aether_user": " own"}}]),
        role(),
        sees(8090, "own"),
    ]
    project.succeeds(plays)


def calling(way, **roles):
    """A play that uses each role with its parameters."""
    if way == "roles":
        return play(roles=[{"role": OURS + role, **given} for role, given in roles.items()])
    return play(
        tasks=[{way: {"name": OURS + role}, "vars": given} for role, given in roles.items()]
    )


@pytest.mark.every_core
@pytest.mark.processes
@pytest.mark.parametrize(
    ("way", "install", "roll", "sentence"),
    [
        ("roles", {"aether_jar": "node.jar"}, {}, "aether_jar is given to aether_install, but"),
        ("import_role", {"aether_heap": "1g"}, {}, "aether_heap is given to aether_install, but"),
        ("include_role", {}, {"aether_user": "shop"}, "aether_user is given to aether_roll, but"),
        ("roles", {"aether_user": "a"}, {"aether_user": "b"}, "needs the same value"),
        # The next refusal shows that these have passed.
        (
            "roles",
            {"aether_user": "a"},
            {"aether_user": "a", "aether_heap": "1g"},
            "Set aether_jar,",
        ),
    ],
)
def test_a_parameter_that_another_role_needs(project, way, install, roll, sentence):
    assert sentence in project.refusal([calling(way, aether_install=install, aether_roll=roll)])


@pytest.mark.processes
@pytest.mark.parametrize(
    ("way", "role", "given", "sentence"),
    [
        ("roles", "aether_install", {"aether_jar": "no.jar"}, "cannot be read on the controller"),
        (
            "roles",
            "aether_install",
            {"aether_jar": "node.jar", "aether_user": OMIT},
            "Set it to aether.",
        ),
        ("import_role", "aether_keeper", {"aether_keeper_service_name": "a b"}, "Use letters"),
        (
            "include_role",
            "aether_monitoring",
            {"aether_monitoring_service_name": "a b"},
            "Use letters",
        ),
        (
            "include_role",
            "aether_reboot",
            {"aether_maintenance_tasks": "no.yml"},
            "has no file no.yml",
        ),
        ("roles", "aether_lock", {}, "The group aether_nodes has no host."),
        ("import_role", "aether_preflight", {}, "The group aether_nodes has no host."),
    ],
)
def test_a_role_refuses_before_it_connects(project, way, role, given, sentence):
    assert sentence in project.refusal([calling(way, **{role: given})], group="web")


@pytest.mark.processes
def test_a_parameter_behind_an_include(project):
    tasks = calling("include_role", aether_lock={"aether_user": "shop"}, aether_roll={})["tasks"]
    project.write("book/own.yml", tasks)
    plays = [play(tasks=[{"include_tasks": "own.yml"}], vars={"aether_lock": False})]
    assert "aether_user is given to aether_lock, but aether_roll" in project.refusal(plays)


@pytest.mark.processes
def test_a_fact_that_later_batches_lack(project):
    early = [{"set_fact": {"aether_cluster_port": 9000}}]
    rolling = play(hosts="all", serial=1, pre_tasks=early, roles=[OURS + "aether_keeper"])
    assert "aether_cluster_port on n1, but not yet on n2, n3" in project.refusal([rolling])


@pytest.mark.parametrize(
    ("variables", "address"),
    [
        ({"ansible_ssh_host": "192.0.2.1"}, "192.0.2.1"),
        ({"ansible_ssh_host": "192.0.2.1", "ansible_host": "192.0.2.2"}, "192.0.2.2"),
        ({"ansible_ssh_host": "192.0.2.1", "aether_address": "192.0.2.3"}, "192.0.2.3"),
        ({"ansible_ssh_host": "127.0.0.1", "ansible_ssh_port": 2222}, "web"),
    ],
)
def test_the_older_name_of_the_address(variables, address):
    assert members({"web": variables}, ["web"])[0]["address"] == address


def test_files_are_looked_for_only_for_known_variables():
    assert set(options()) >= INPUTS
