# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_config_check: checks a node's configuration against the product's rules.

It asks no member.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ...basics.errors import AetherError, Data, Options
from ...basics.names import is_node_id
from ...basics.options import options
from ...basics.text_files import toml
from ...host.config.config_rules import list_findings, peer_findings, port_findings
from ...host.config.configuration import SIZES, broken_rule, values
from ..generation import Generation
from ..session import Session

KEY_SPEC = {
    "key": {"required": True, "no_log": True},
    "name": {"required": True},
    **options(role="VIEWER", app_roles=list),
}
FILE_OPTIONS = ("tls_key",)  # a relative path may lie beside the play
ARGUMENT_SPEC: Data = {
    "node_id": {"required": True},
    "peers": {"type": "list", "elements": "str", "required": True},
    **dict.fromkeys(("socket", "heap", "gc", "environment", "content"), {}),
    **options(cluster_port=8090, management_port=8080, app_http_port=8070),
    **options(running_lists={}, leaving=[], tls=False, tls_files=[]),
    **options("path", own_ca=""),
    "tls_key": {"type": "path", "default": "", "no_log": False},
    "api_keys": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "no_log": False,
        "options": KEY_SPEC,
    },
}

NEEDS_CLUSTER = False


def run(params: Options, sessions: type[Session]) -> Data:
    """Raises AetherError (``bad_config``) with all findings at once."""
    findings, node = list(check(params, sessions.with_api(params["api"]))), params["node_id"]
    if findings:
        text = "The configuration of %s is refused, nothing was written. %s"
        raise AetherError("bad_config", text % (node, " ".join(findings)), findings=findings)
    text = "The configuration of %s is valid (%d peers)." % (node, len(params["peers"]))
    return {"changed": False, "msg": text, "findings": []}


def check(config: Mapping[str, Any], generation: Generation) -> Iterator[str]:
    node, peers = config["node_id"], config["peers"]
    if not generation.api.HAS_IDS:  # a peer is only its address, and no member shows its list
        yield from peer_findings(config["socket"], peers, has_ids=False)
    else:
        yield from peer_findings(generation.members.own_peer(node), peers)
        known = [*config["leaving"], *(peer.split(":")[0] for peer in peers)]
        yield from list_findings(known, config["running_lists"])
    if not is_node_id(node):
        yield "aether_node_id is %r. Without a valid id, the node would take a random one." % node
    document: Data = {}
    if config["content"] and not toml:
        yield "aether.toml cannot be checked: this Python lacks the library 'tomli'."
    elif config["content"]:
        try:
            document = toml.loads(config["content"])
        except toml.TOMLDecodeError as error:
            yield (
                "aether.toml: %s. Aether would drop the whole file and run with defaults,"
                " without keys and TLS." % error
            )
    given = {"node.heap": config["heap"], "node.gc": config["gc"]}
    given["cluster.environment"] = config["environment"]
    in_file = dict(values(document))
    for name, value in [*((n, v) for n, v in given.items() if v), *in_file.items()]:
        wrong = broken_rule(name, value)
        if wrong:
            yield "%s %s." % (name, wrong)
    for name in ("cluster", "management"):
        port = config[name + "_port"]
        if in_file.get("cluster.ports." + name, port) != port:
            yield "cluster.ports.%s is not %d, with which the service is started." % (name, port)
    nodes = in_file.get("cluster.nodes", SIZES[0])
    yield from port_findings(config, nodes if config["content"] and nodes in SIZES else 1)
    yield from generation.node.secret_findings(config, config["own_ca"], config["tls_files"])
