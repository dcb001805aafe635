# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the tests of gates share: a change that restarts, applications, and how a run must stop."""

from __future__ import annotations

from simrc4.repository import path_of

from support.files.slice_jars import slice_jar

OTHER_HEAP = {"aether_heap": "300m"}


def assert_stopped(run, host, task, started=()):
    assert [(failure.host, failure.task) for failure in run.failures] == [(host, task)]
    assert run.code != 0
    assert set(run.started) == set(started)
    assert not run.locked


def files_on(hosts):
    """Return the content of each file that outlasts a reboot."""
    paths = (path for name in hosts.names for path in hosts[name].root.rglob("*"))
    return {
        path: path.read_bytes()
        for path in paths
        if path.is_file() and path.relative_to(hosts.folder).parts[1] not in ("run", "proc")
    }


def artifact(name, version="1.0.0"):
    return f"org.example:{name}:{version}"


def blueprint(application, version="1.0.0", **counts):
    """Return the text of a blueprint. ``version`` is that of its slices."""
    lines = [f'id = "{artifact(application)}"']
    for name, count in counts.items():
        lines += ["[[slices]]", f'artifact = "{artifact(name, version)}"']
        lines += [f"instances = {count}", "minAvailable = 2"]
    return "\n".join(lines) + "\n"


def active_instances(hosts):
    slices = hosts.cluster.get("n1", "/slices").get("slices", [])
    return sum(each["state"] == "ACTIVE" for entry in slices for each in entry["instances"])


def put_jar(hosts, name):
    """Put the JAR of a slice on every host."""
    for host in hosts.names:
        repository = hosts[host].path("/var/lib/aether/repository")
        slice_jar(repository / path_of(artifact(name)).lstrip("/"), artifact(name))


def deploy(hosts, **counts):
    """Deploy the application shop past the collection, and wait for its instances."""
    for name in counts:
        put_jar(hosts, name)
    hosts.post("/blueprints", blueprint("shop", **counts))
    hosts.cluster.until(lambda: active_instances(hosts) == sum(counts.values()))
