# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs an operation against a simulated cluster with the parameters a task would give; and says a view as a member would."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.api.connection import CONNECTION_SPEC
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.alpha.dialect.api import v1
from ansible_collections.pragmatica.aether.plugins.module_utils.generations.session import Session
from simnode.settings import node_info

from support.clusters.operation_rules import run_by_the_rules


def parameters(task, /, consents=True, **given):
    """The operation's parameters with their defaults, as the argument spec says.

    ``consents``: a deployment needs no check path, and may lose messages.
    """
    if consents and "auto_revert" in task.ARGUMENT_SPEC:
        given["allow"] = [*given.get("allow", ()), "no_check_path", "lost_messages"]
    spec = dict(CONNECTION_SPEC, **task.ARGUMENT_SPEC)
    unknown = set(given) - set(spec)
    assert not unknown, unknown
    return {name: given.get(name, option.get("default")) for name, option in spec.items()}


def run(task, cluster, /, check_mode=False, progress=None, ids=None, on_host=None, from_host=None, folder=None, **given):
    """The result of operation ``task`` for a SimCluster, with short timeouts: it runs at a fraction of the product's time.

    ``on_host``, ``folder``: see Session. An operation that changes counts must keep the rules of run_rules.py.
    """
    known = {"endpoints": cluster.endpoint_list(ids), "connect_timeout": 0.5, "read_timeout": 0.7}
    params = parameters(task, **dict(known, **given))

    def in_session():
        with Session(params, check_mode=check_mode, progress=progress, on_host=on_host, from_host=from_host, folder=folder) as session:
            return task.run(session.params, session)

    return run_by_the_rules(task, params, cluster, in_session, check_mode)


def host(cluster, node, /, peers=(), **seen):
    """What plugin_utils/hosts/facts.py tells _aether_plan_info of a node's host. ``seen``: what differs in _aether_host_info's answer."""
    port, management_port = cluster.ports[node]
    socket = "127.0.0.1:%d" % port
    return {
        "id": node, "host": "host-" + node, "address": "127.0.0.1", "cluster_port": port, "management_port": management_port,
        "endpoint": "%s=%s" % (node, cluster.endpoints[node]), "peer": "%s:%s" % (node, socket), "socket": socket, "in_play": True,
        "retired": False, "wanted_release": "", "installed": False, "seen": dict({"active": True, "enabled": True, "release": "0123456789ab", "peers": list(peers)}, **seen),
    }


def start_of(cluster, node, **differs):
    """What _aether_service tells of a start of a simulated node."""
    # The simulated nodes of these tests are no processes, so the lines of their settings are added.
    running = cluster.nodes.get(node)
    peers = running.settings.peers.items() if running else ()
    shown = ", ".join(node_info(peer, *place) for peer, place in peers)
    lines = [*cluster.logs.get(node, []), " Peers: [%s]" % shown, "Config: environment=local, nodes=3, heap=256m"]
    ports = {"gossip": {"held_by": "service"}}
    return dict({"running": True, "exit_code": None, "lines": lines, "ports": ports, "keys": False}, **differs)


def spoken(view):
    """{path: (status, document)} with which a member of v1 would say this view (docs/product.md 4)."""
    kinds = {"blueprint": {}, "threshold": {}}
    for what, value in view.evidence:
        kind, _, name = what.partition(" ")
        kinds[kind][name] = value
    # Every slice of a blueprint has an instance, or the list of slices would leave it out.
    count = sum(int(value.split()[0]) for value in kinds["blueprint"].values())
    slices = [{"artifact": "org.example:slice-%d:1.0.0" % i, "targetInstances": 1, "version": "1.0.0"} for i in range(count)]
    levels = {metric: [float(level) for level in value.split("/")] for metric, value in kinds["threshold"].items()}
    return {
        "/health/ready": (200 if view.ready else 503, {"status": "UP" if view.ready else "DOWN"}),
        v1.STATUS: (200, {"nodeId": view.node_id, "leader": view.leader or "none", "cluster": {"nodes": [{"id": i} for i in sorted(view.peers)]}}),
        "/api/nodes/lifecycle": (200, [{"nodeId": i, "state": state} for i, state in view.lifecycle.items()]),
        v1.SLICES: (200, {"slices": slices}),
        "/api/cluster/topology": (200, {"clusterSize": view.cluster_size, "coreNodes": sorted(view.core_nodes)}),
        "/api/blueprints": (200, {"blueprints": [{"id": name, "sliceCount": int(value.split()[0])} for name, value in kinds["blueprint"].items()]}),
        v1.THRESHOLDS: (200, {metric: {"warning": warning, "critical": critical} for metric, (warning, critical) in levels.items()}),
    }
