# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs an operation against a simulated cluster with the parameters a task would give."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.api.connection import CONNECTION_SPEC
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.session import Session
from simrc4.world import SECRET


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
    """The result of operation ``task`` for a simulated cluster, with short timeouts. ``on_host``, ``folder``: see Session."""
    known = {"endpoints": cluster.endpoint_list(ids), "cluster_secret": SECRET, "connect_timeout": 0.5, "read_timeout": 0.7}
    params = parameters(task, **dict(known, **given))
    with Session(params, check_mode=check_mode, progress=progress, on_host=on_host, from_host=from_host, folder=folder) as session:
        return task.run(session.params, session)


def host(cluster, node, /, peers=(), **seen):
    """What plugin_utils/hosts/facts.py tells _aether_plan_info of a node's host. ``seen``: what differs in _aether_host_info's answer."""
    _, port, management_port, _ = cluster.ports(node)
    socket = "127.0.0.1:%d" % port
    return {
        "id": node, "host": "host-" + node, "address": "127.0.0.1", "cluster_port": port, "management_port": management_port,
        "endpoint": "%s=%s" % (node, cluster.url(node)), "peer": "%s:%s" % (node, socket), "socket": socket, "in_play": True,
        "retired": False, "wanted_release": "", "installed": False, "seen": dict({"active": True, "enabled": True, "release": "0123456789ab", "peers": list(peers)}, **seen),
    }
