# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook of a user who has updated the collection: it runs, and gets what it got before."""

from __future__ import annotations

import functools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path

import pytest
import yaml
from simnode.testing import SimCluster, with_application
from support.files.example_files import make_files

pytestmark = pytest.mark.processes

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
# Keys that are data: ids of nodes, names of artifacts and files.
DATA = re.compile(r"^n\d$|[.:/]")
KEY = "key-of-the-operator-4711"
# Where the nodes look for JARs in a cluster that release 0.3.2 has formed, and in a later one.
FORMER_ORDER, NEW_ORDER = '"builtin", "local"', '"local", "builtin"'
ON_EACH_HOST = {"pragmatica.aether.aether_host_info", "pragmatica.aether.aether_preflight_info"}
SYSTEMCTL = """#!/bin/sh
printf '%%s\\n' LoadState=loaded ActiveState=active SubState=running MainPID=%d ExecMainCode=0 \\
  ExecMainStatus=0 Result=success NRestarts=0 InvocationID= ControlGroup= WorkingDirectory=/
"""


def tasks():
    return yaml.safe_load((HERE / "playbook.yml").read_text(encoding="utf-8"))


def inventory(cluster, folder):
    host = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ansible_become_method": "ansible.builtin.su",
        "ansible_host": "127.0.0.1",
    }
    hosts = {
        node: dict(
            host,
            aether_cluster_port=port,
            aether_management_port=management,
            aether_data_dir=str(folder / "data" / node),
        )
        for node, (port, management) in cluster.ports.items()
    }
    variables = {
        "aether_jar": str(folder / "my-slice-1.0.0.jar"),
        "aether_lock_path": str(folder / "lock"),
        "aether_user": "root",  # this machine has no user for nodes
    }
    return {"aether_nodes": {"hosts": hosts, "vars": variables}}


@contextmanager
def cluster_in(folder, order):
    """Its nodes start no slice without its JAR, and each has a disk of its own."""
    with SimCluster(3, api_keys={KEY: "ADMIN"}, artifacts="none") as cluster:
        cluster.key = KEY
        cluster.start_all(toml=lambda node: with_application(node).replace('"builtin"', order))
        for name, node in cluster.nodes.items():
            (folder / "data" / name).mkdir(parents=True)
            node.settings.local = str(folder / "data" / name / "repository")
        yield cluster


def run(folder, collections=ROOT / ".dev" / "collections"):
    """{task: its result} of the playbook, with the collection in ``collections``."""
    with cluster_in(folder, FORMER_ORDER) as cluster:
        for name in ("cart", "invoices", "reports"):
            path = "/repository/org/example/%s/1.0.0/%s-1.0.0.jar" % (name, name)
            cluster.request("PUT", "n1", path, b"a slice")
        return results(cluster, folder, tasks(), collections)


def results(cluster, folder, wanted, collections):
    make_files(folder)
    shutil.copytree(folder, folder / ".m2" / "repository")
    (folder / "bin").mkdir()
    for name, text in (("systemctl", SYSTEMCTL % os.getpid()), ("journalctl", "#!/bin/sh\n")):
        (folder / "bin" / name).write_text(text)
        (folder / "bin" / name).chmod(0o755)
    names = {}
    for number, task in enumerate(wanted):
        if not {"ansible.builtin.include_role", "ansible.builtin.import_role"} & set(task):
            names[task["name"]] = task.setdefault("register", "result%d" % number)
            task["run_once"] = not ON_EACH_HOST & set(task)
    content = "{{ {%s} | to_json }}" % ", ".join("%r: %s" % item for item in names.items())
    keep = {"content": content, "dest": str(folder / "results.json"), "mode": "0600"}
    port, management = cluster.ports["n1"]
    own = {
        "aether_lock": {"path": str(folder / "lock")},
        "aether_service": {"cluster_port": port, "management_port": management, "settle": 0},
        "aether_drain": {"intent_path": str(folder / "drains")},
        "aether_host_info": {"data_dir": "/var/lib/aether"},  # a service sees nothing in /tmp
    }
    play = {
        "hosts": "aether_nodes",
        "gather_facts": False,
        "environment": {"PATH": "%s:%s" % (folder / "bin", os.environ["PATH"])},
        "module_defaults": {"pragmatica.aether." + name: value for name, value in own.items()},
        "ignore_errors": True,  # to see all that fails at once
        "tasks": [*wanted, {"ansible.builtin.copy": keep, "run_once": True}],
    }
    (folder / "ansible.cfg").write_text("[defaults]\ninternal_poll_interval = 0.01\n")
    (folder / "inventory.json").write_text(json.dumps(inventory(cluster, folder)))
    (folder / "playbook.json").write_text(json.dumps([play]))
    environment = {
        "HOME": str(folder),
        "AETHER_API_KEY": KEY,
        "ANSIBLE_COLLECTIONS_PATH": str(collections),
        "ANSIBLE_CONFIG": str(folder / "ansible.cfg"),
    }
    done = subprocess.run(
        [
            Path(sys.executable).with_name("ansible-playbook"),
            "-i",
            "inventory.json",
            "playbook.json",
        ],
        cwd=folder,
        env=dict(os.environ, **environment),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    assert done.returncode == 0, done.stdout[-6000:]
    return json.loads((folder / "results.json").read_text())


def form(value):
    """The keys and the kinds of values, at every depth. None: anything."""
    if isinstance(value, dict):
        forms = {key: form(inner) for key, inner in value.items()}
        return {"*": merged(forms.values())} if any(map(DATA.search, forms)) else forms
    if isinstance(value, list):
        return [merged(map(form, value))] if value else []
    return None if value is None else type(value).__name__


def merged(forms):
    """What all of them have."""
    return functools.reduce(common, forms)


def common(one, other):
    if isinstance(one, dict) and isinstance(other, dict):
        return {key: common(one[key], other[key]) for key in one if key in other}
    if isinstance(one, list) and isinstance(other, list) and one and other:
        return [common(one[0], other[0])]
    return one or other if one == other or not one or not other else None


def lost(wanted, found, place):
    """Places in a result where a key is missing, or has another kind of value."""
    if not wanted or found is None or not found and isinstance(found, (dict, list)):
        return []  # what a list has nothing of, it says nothing about
    if type(wanted) is not type(found) or isinstance(wanted, str) and wanted != found:
        return ["%s is %s, was %s" % (place, found, wanted)]
    if isinstance(wanted, list):
        return lost(wanted[0], found[0], place + "[]")
    if isinstance(wanted, dict):
        missing = [place + "." + key for key in wanted if key not in found]
        inner = (lost(wanted[key], found[key], place + "." + key) for key in wanted if key in found)
        return missing + [sentence for sentences in inner for sentence in sentences]
    return []


def documented(task, collections):
    """The results that the module's documentation names."""
    (module,) = (key for key in task if "." in key)
    path = collections / "ansible_collections" / "pragmatica" / "aether" / "plugins" / "modules"
    path /= module.rpartition(".")[2] + ".py"
    found = re.search(r'(?s)RETURN = r"""(.*?)"""', path.read_text()) if path.exists() else None
    return {"changed", "msg", *(yaml.safe_load(found[1]) if found else ())}


def recorded(collections):
    """For results.yml: {task: {documented key: its form}}.

    Equal forms are one object, which YAML writes once.
    """
    with tempfile.TemporaryDirectory() as folder:
        found, known = run(Path(folder), collections), {}
    for task, name in ((task, task["name"]) for task in tasks() if task["name"] in found):
        keys = sorted(documented(task, collections) & set(found[name]))
        forms = {key: form(found[name][key]) for key in keys}
        found[name] = {key: known.setdefault(str(inner), inner) for key, inner in forms.items()}
    return found


def test_the_playbook_of_a_user_gets_what_it_got_before(tmp_path):
    released = yaml.safe_load((HERE / "results.yml").read_text(encoding="utf-8"))
    found = run(tmp_path)
    may_fail = {task["name"] for task in tasks() if task.get("ignore_errors")}
    assert {t: r["msg"] for t, r in found.items() if r.get("failed") and t not in may_fail} == {}
    assert list(found) == list(released)
    assert [s for task in found for s in lost(released[task], form(found[task]), task)] == []


if __name__ == "__main__":  # prints results.yml for the collection in a folder of collections
    forms = recorded(Path(sys.argv[1]).resolve())
    print(yaml.safe_dump(forms, width=150, default_flow_style=None, sort_keys=False))
