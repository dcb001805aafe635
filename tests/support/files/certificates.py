# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Certificates, and an inventory that names them."""

from __future__ import annotations

from ansible_collections.pragmatica.aether.plugins.module_utils.host.disk import Answers
from ansible_collections.pragmatica.aether.plugins.plugin_utils.credentials.proof import Proof
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import Inventory
from pki import Issued, private_file

ADDRESS = "127.0.0.1"
A = Issued("A")
NODE = Issued("n1", A, ADDRESS)
CLIENT = Issued("playbooks", A)


def node(issued, above=b""):
    return {"tls_cert": issued.pem + above, "tls_key": issued.key_file()}


def client(issued):
    return {"client_cert": issued.pem, "client_key": issued.key_file()}


GOOD = {"tls_ca": A.pem, "ca_path": A.pem, **node(NODE), **client(CLIENT)}


def inventory_with(folder, changes):
    variables = {"aether_tls": True, "aether_address": ADDRESS}
    for name, value in {**GOOD, **changes}.items():
        is_file = isinstance(value, bytes)
        variables[f"aether_{name}"] = private_file(folder / name, value) if is_file else value
    hosts = {"n1": variables, "n2": dict(variables)}
    return Inventory({"hostvars": hosts, "groups": {"aether_nodes": list(hosts)}})


def proof_of(inventory, silent=(), **running):
    reported = {
        name: {"authorities": files["tls_ca"].decode(), "chain": files["tls_cert"].decode()}
        for name, files in running.items()
    }
    answers = Answers(reported, dict.fromkeys(silent, "the host does not answer"))
    return Proof(inventory, inventory.access(), {}, lambda *_: answers)


def problem(folder, changes, **hosts):
    inventory = inventory_with(folder, changes)
    return proof_of(inventory, **hosts).problem(inventory.nodes[0])
