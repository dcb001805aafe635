# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Role aether_monitoring says what is wrong before it touches anything.

For the exporter, it writes what the inventory has for the nodes. One play has a host for each case.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from ansible.errors import AnsibleError
from ansible_collections.pragmatica.aether.plugins.module_utils.api.admin_key import viewer_key
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.exporter_files import (
    exporter_files,
)
from support.hosts.exporter_files import written

ROOT = Path(__file__).resolve().parents[4]
ROLE = "pragmatica.aether.aether_monitoring"
NODES = {
    "hosts": {"n1": {"ansible_host": "198.51.100.11"}, "n2": {"aether_management_port": 9080}},
    "vars": {
        "aether_tls": True,
        "aether_check_path": "/cart",
        "aether_check_headers": {"A": "{{ 6 * 7 }}"},
        "aether_api_key": 'a "key" \\ of ours',
        "aether_cluster_secret": "{{ 'sesame-' ~ 'of-the-cluster' }}",
    },
}
# Host: (its variables, what it is told). Variables are without aether_monitoring_.
REFUSED = {
    "timeout": (
        {"timeout": 8},
        "aether_monitoring_timeout may be at most half of aether_monitoring_interval.",
    ),
    "percent": ({"cpu_warning": 70}, "are from 0 to 1, such as 0.7 for 70 %"),
    "alert": (
        {"for": {"AetherMemberFrozen": "1m"}},
        "aether_monitoring_for has an unknown alert. The alerts are AetherQuorumLost,",
    ),
    "time": (
        {"for": {"AetherMemberDown": "1m\n        x: y"}},
        "aether_monitoring_for has a time that Prometheus does not know",
    ),
    "unit": ({"for": {"AetherMemberDown": 5}}, "Use 0, or numbers with their units"),
    "order": ({"for": {"AetherMemberDown": "5m1h"}}, "the largest first"),
    "somebodys": ({"config_path": "somebodys.yml"}, "aether_monitoring_prometheus: files"),
}
ACCEPTED = {
    "ours": {"config_path": "ours.yml", "client_key": "client.key"},
    "at once": {"for": {"AetherMemberDown": 0, "AetherNoMargin": "1h30m"}},
    "files": {"config_path": "somebodys.yml", "prometheus": "files", "listen": "::"},
}
ANSWER = {
    "files": "{{ aether__exporter_files | rejectattr('archive', 'defined') }}",
    "configuration": "{{ aether__rules.files[1].content }}",
}
KEEP = {
    "copy": {
        "content": "{{ dict(all | zip(all | map('extract', hostvars, 'answer'))) | to_json }}",
        "dest": "{{ playbook_dir }}/answers",
    },
    "vars": {"all": "{{ groups.aether_monitoring }}"},
    "run_once": True,
}


def play(hosts, *more, **known):
    """Checks these hosts. ``known``: variables that the role need not find out."""
    role = {"name": ROLE, "tasks_from": "check.yml", "public": True}
    check = [{"include_role": role, "vars": known}, {"set_fact": {"answer": ANSWER}}]
    rescue = [{"set_fact": {"answer": "{{ ansible_failed_result.msg }}"}}]
    tasks = [{"block": check, "rescue": rescue}, *more]
    return {"hosts": ",".join(hosts), "gather_facts": False, "tasks": tasks}


def host(folder, given):
    """A host of aether_monitoring, which is this machine."""
    paths = {n: str(folder / given[n]) for n in ("config_path", "client_key") if n in given}
    given = {"config_path": str(folder / "missing.yml"), **given, **paths}
    variables = {"aether_monitoring_" + name: value for name, value in given.items()}
    return dict(variables, ansible_connection="local", ansible_python_interpreter=sys.executable)


@pytest.fixture(scope="module")
def run(tmp_path_factory):
    """(what each host was told or would write, the output)."""
    folder = tmp_path_factory.mktemp("monitoring")
    (folder / "somebodys.yml").write_text("scrape_configs: []\n")
    ours = "# Managed by the collection pragmatica.aether.\nscrape_configs: []\n"
    (folder / "ours.yml").write_text(ours)
    (folder / "client.key").write_text("a key\n")
    given = dict(ACCEPTED, **{name: variables for name, (variables, _said) in REFUSED.items()})
    hosts = {name: host(folder, variables) for name, variables in given.items()}
    inventory = {
        "aether_nodes": NODES,
        "aether_monitoring": {"hosts": hosts},
    }
    (folder / "inventory.json").write_text(json.dumps(inventory))
    others = [name for name in hosts if name != "ours"]
    plays = [play(["ours"]), play(others, KEEP, aether__exporter_files=[{}])]
    (folder / "play.yml").write_text(json.dumps(plays))
    settings = {
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_INJECT_FACT_VARS": "false",
        "ANSIBLE_DEPRECATION_WARNINGS": "true",
    }
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", "inventory.json", "play.yml"],
        cwd=folder,
        env=dict(os.environ, **settings),
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    assert done.returncode == 0, done.stdout
    return json.loads((folder / "answers").read_text()), done.stdout


@pytest.mark.processes
def test_what_does_not_fit_is_refused(run):
    unsaid = {name for name, (_variables, said) in REFUSED.items() if said not in run[0][name]}
    assert not unsaid, run[0]


@pytest.mark.processes
def test_what_fits_is_accepted(run):
    """Also somebody's Prometheus that is left alone, and our own."""
    assert all(isinstance(run[0][name], dict) for name in ACCEPTED), run[0]


@pytest.mark.processes
def test_output(run):
    assert "The exporter asks n1, n2 of aether every 15 s." in run[1]
    assert "[DEPRECATION WARNING]" not in run[1]


@pytest.mark.processes
def test_what_the_nodes_have_is_what_the_exporter_gets(run):
    """Variables of the group aether_nodes, which a host of another group does not see by itself."""
    config, secrets = written(run[0]["ours"]["files"])
    assert config == {
        "cluster": "aether",
        "listen": "127.0.0.1",
        "port": 9185,
        "keeper_port": 9186,
        "timeout": 4.0,
        "group": "aether_nodes",
        "secret_suffix": "",
        "application_ports": {"n1": 8070, "n2": 8070},
        "other_sides": [],
        "watched_elsewhere": [],
        "options": {
            "endpoints": ["n1=https://198.51.100.11:8080", "n2=https://n2:9080"],
            "members": ["n1", "n2"],
            "ca_path": "/etc/aether-monitoring/ca.pem",
            "client_cert": "",
            "client_key": "/etc/aether-monitoring/client.key",
        },
    }
    assert secrets == [
        f'AETHER_API_KEY="{viewer_key("sesame-of-the-cluster")}"',
        r'AETHER_PROBE="{\"headers\": {\"A\": \"42\"}, \"path\": \"/cart\"}"',
    ]
    assert "- 127.0.0.1:9185\n" in run[0]["ours"]["configuration"]


@pytest.mark.processes
def test_an_exporter_that_listens_on_every_address_is_asked_on_its_host(run):
    assert "- 127.0.0.1:9185\n" in run[0]["files"]["configuration"]


# --- the files, without a play --------------------------------------------------------------------


def files_with(hosts=("n1",), **differs):
    """The exporter's files for these members and options."""
    given = dict.fromkeys(["api_key", "ca_path", "client_cert", "client_key", "venv"], "")
    given.update(cluster="shop", cluster_secret="", listen="::", port=1, keeper_port=2)
    given.update(service_name="exporter", user="exporter", timeout=4, python="/usr/bin/python3")
    given.update({"config_dir": "/etc/exporter", "dir": "/opt/exporter"}, **differs)
    variables = {"aether_monitoring_" + option: value for option, value in given.items()}
    groups = {"aether_nodes": list(hosts)}
    return exporter_files(variables, {host: {} for host in hosts}, groups, "aether_nodes", [])


def test_the_exporter_may_have_its_own_key():
    config, secrets = written(files_with(api_key="reader"))
    assert secrets == ['AETHER_API_KEY="reader"']
    assert config["listen"] == "::"


@pytest.mark.parametrize(
    ("name", "value", "said"),
    [
        ("user", "x\nExecStartPre=/bin/false", "aether_monitoring_user is"),
        ("service_name", "../cron", "aether_monitoring_service_name is"),
        ("config_dir", "/etc/a\nUser=root", "aether_monitoring_config_dir is"),
        ("python", "/usr/bin/python3\nUser=root", "aether_monitoring_python is"),
        ("dir", "/opt/a\nUser=root", "aether_monitoring_dir is"),
    ],
)
def test_values_that_would_change_the_unit(name, value, said):
    with pytest.raises(ValueError, match=said):
        files_with(**{name: value})


def test_no_exporter_without_members():
    with pytest.raises(AnsibleError, match="the group of the cluster, aether_group, has no host"):
        files_with(hosts=())
