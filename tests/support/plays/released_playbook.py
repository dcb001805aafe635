# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the tasks of earlier releases' users, and notes what each of them gets."""

from __future__ import annotations

import json
import shutil
import zipfile
from contextlib import closing, contextmanager

from local_hosts import LocalHosts

from support.files.slice_jars import blueprint_jar, slice_jar
from support.plays.gate_checks import artifact, blueprint, put_jar

ROUTES = [("GET", "/notes/count", "public")]
ROLE_TASKS = {"ansible.builtin.include_role", "ansible.builtin.import_role"}


@contextmanager
def formed_hosts(folder):
    """Three members, beside the files that the examples name."""
    build = folder / "build"
    (build / "target").mkdir(parents=True)
    (build / "shop.toml").write_text(blueprint("shop", cart=3))
    for version in ("1.0.0", "1.1.0"):
        slice_jar(build / f"cart-{version}.jar", artifact("cart", version), routes=ROUTES)
    second = blueprint("shop", "1.1.0", cart=3).replace("shop:1.0.0", "shop:1.1.0")
    blueprint_jar(build / "target/shop-1.1.0-blueprint.jar", second, "V001__notes.sql")
    with zipfile.ZipFile(build / "my-slice-1.0.0.jar", "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\n")
    shutil.copytree(build, folder, dirs_exist_ok=True)
    shutil.copytree(build, folder / ".m2/repository")
    with closing(LocalHosts(folder)) as hosts:
        hosts.variables["aether_config"] = {"database": {"name": "shop"}}  # for the migration
        hosts.form()
        for name in ("invoices", "reports"):
            put_jar(hosts, name)
        yield hosts


def results(hosts, tasks):
    """Run the tasks, and return the result of each by its name."""
    registers = {}
    for number, task in enumerate(tasks):
        if ROLE_TASKS.isdisjoint(task):
            registers[task["name"]] = task.setdefault("register", f"result{number}")
            task["run_once"] = True
    entries = ", ".join(f"{name!r}: {register}" for name, register in registers.items())
    file = hosts.folder / "results.json"
    keep = {"content": f"{{{{ {{{entries}}} | to_json }}}}", "dest": str(file), "mode": "0600"}
    play = {
        "hosts": "aether_nodes",
        "ignore_errors": True,  # to see all that fails at once
        "tasks": [*tasks, {"ansible.builtin.copy": keep, "run_once": True}],
    }
    assert hosts.run([play]).code == 0
    return json.loads(file.read_text())
