# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Saves the state of a simulated cluster as save_state.yml and a keeper do.

    PYTHONPATH=tests:tests/sandbox/node:.dev/collections python tests/stored/record.py FOLDER

Run it when the stored form changes, before the release, and commit FOLDER under the name of the
release. test_stored_states.py restores the states of every folder here. None is ever changed.
"""

from __future__ import annotations

import io
import sys
import zipfile
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.instances.intents import (  # noqa: E501
    Intents,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state.gathered import (
    Gathered,
    store,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.saved import writing
from simnode.testing import SimCluster
from support.clusters.fakes import parameters, run

NODE = '[slice]\nrepositories = ["local", "builtin"]\n'
GREETER = "com.example:greeter:1.0.0"
BLUEPRINTS = (
    'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "org.example:cart:1.0.0"\n'
    "instances = 2\nminAvailable = 1\n",
    'id = "com.example:app:1.0.0"\n[[slices]]\nartifact = "%s"\n'
    "instances = 1\nminAvailable = 1\n" % GREETER,
)


def fill(cluster: SimCluster) -> None:
    """Give the cluster something of everything that it can lose."""
    jar = io.BytesIO()
    with zipfile.ZipFile(jar, "w") as archive:
        archive.writestr(zipfile.ZipInfo("text"), "one")
    path = "/repository/com/example/greeter/1.0.0/greeter-1.0.0.jar"
    cluster.request("PUT", "n1", path, jar.getvalue())
    for text in BLUEPRINTS:
        cluster.request("POST", "n1", "/api/blueprint", text)
    cluster.post("n1", "/api/scale", {"artifact": "org.example:cart:1.0.0", "instances": 3})
    cluster.post("n1", "/api/thresholds", {"metric": "cpu.usage", "warning": 0.6, "critical": 0.8})
    cluster.request("DELETE", "n1", "/api/thresholds/heap.usage")
    cluster.post("n1", "/api/logging/levels", {"logger": "org.example", "level": "DEBUG"})
    cluster.post("n1", "/api/config", {"key": "greeting", "value": "hello"})
    cluster.post("n1", "/api/config", {"key": "shop.password", "value": "hidden-by-the-api"})
    cluster.wait(lambda: active(cluster) == [4, 4, 4], "every slice to be active")


def active(cluster: SimCluster) -> list[int]:
    slices = [cluster.get(node, "/api/slices")["slices"] for node in cluster.ids]
    instances = [[i["state"] for s in of_one for i in s["instances"]] for of_one in slices]
    return [states.count("ACTIVE") for states in instances]


def record(cluster: SimCluster, folder: Path) -> None:
    allow, overrides = ["blueprint"], {"shop.password": "hidden-by-the-api"}
    path = str(folder / "save_state")
    run(state, cluster, state="saved", path=path, allow=allow, overrides=overrides)
    keep(cluster, folder / "keeper")
    drains = Intents(str(folder / "drains"), list(cluster.endpoints.values()))
    drains.store(drains.make("n3", {"org.example:cart:1.0.0": {"from": 3, "to": 2}}, hold=True))


def keep(cluster: SimCluster, path: Path) -> None:
    """Save the state as a keeper does."""
    given = parameters(state, endpoints=cluster.endpoint_list(), path=str(path))
    about = {"number": 7, "at": "2026-12-20T18:27:31Z", "digest": "d", "cluster": "aether"}
    with Session(given) as session, writing(str(path)) as folder:
        store(folder, Gathered.read(session, session.look()), **about)


if __name__ == "__main__":
    with SimCluster(3, artifacts="") as simulated:
        simulated.start_all(toml=NODE)
        fill(simulated)
        record(simulated, Path(sys.argv[1]).absolute())
