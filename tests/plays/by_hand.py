# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Installs nodes on sandbox hosts as an administrator would, without the collection."""

from __future__ import annotations

import base64
import json
import re
from contextlib import suppress
from functools import partial

import yaml

UNIT = "/etc/systemd/system/%s.service"
# The shape of the product's deployment runbook. With ids in the peer list, a value for the id, and
# a configuration: without these no cluster forms that serves an application.
SERVICE = """\
[Unit]
Description=Node of the shop
After=network.target

[Service]
Type=simple
User=aether
Environment=HOSTNAME=%%H SYNC_RETRY_INTERVAL_MS=300
EnvironmentFile=/etc/default/shop
ExecStart=%s -Xmx256m $JAVA_OPTS -jar /opt/aether/aether-node.jar \\
    --config=/etc/aether/aether.toml --node-id=${HOSTNAME} \\
    --port=8090 --peers=${PEERS}
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
"""
ENVIRONMENT = 'SHOP_MODE="live now"\nJAVA_OPTS=-XX:TieredStopAtLevel=1\nPEERS=%s\n'
PASSWORD = "not-for-the-screen"
TOML = """\
[cluster]
environment = "local"
tls = false
nodes = 3

[app-http]
enabled = true

[app.greet]
text = "Good day"
password = "%s"
""" % (PASSWORD,)
USER = "id aether || useradd --system --shell /bin/false aether"


def put(lab, host, path, content):
    data = content if isinstance(content, bytes) else content.encode()
    script = 'mkdir -p "${0%/*}" && base64 -d > "$0"'
    lab.pool.exec(host, "sh", "-c", script, path, input=base64.b64encode(data).decode())


def read(lab, host, path):
    return lab.pool.exec(host, "cat", path).stdout


def peers(lab, hosts):
    return ",".join("%s:%s:8090" % (host, lab.ips[host]) for host in hosts)


def install(lab, host, hosts, jars):
    """``jars``: content by path in a Maven repository."""
    java = lab.pool.exec(host, "sh", "-c", "command -v java").stdout.strip()
    lab.pool.exec(host, "sh", "-c", USER)
    home = lab.pool.exec(host, "getent", "passwd", "aether").stdout.split(":")[5]
    files = {
        "/opt/aether/aether-node.jar": lab.jar.read_bytes(),
        "/etc/aether/aether.toml": TOML,
        "/etc/default/shop": ENVIRONMENT % peers(lab, hosts),
        UNIT % "aether": SERVICE % java,
        **{"%s/.m2/repository/%s" % (home, path): jar for path, jar in jars.items()},
    }
    for path, content in files.items():
        put(lab, host, path, content)
    lab.pool.exec(host, "chown", "-R", "aether:aether", "/opt/aether", home)


def start(lab, hosts, commands=None):
    """One after the other: nodes that start together never connect. ``commands``: by host."""

    for number, host in enumerate(hosts, 1):
        started = hosts[:number]
        command = (commands or {}).get(host, "systemctl enable --now aether")
        lab.pool.exec(host, "sh", "-c", "systemctl daemon-reload && " + command)
        lab.wait(partial(_sees, lab, host, started), "%s to connect" % host, 120)
        if len(hosts) // 2 < number < len(hosts):  # the first leader may need one more node
            with suppress(AssertionError):
                lab.wait(partial(_have_a_leader, lab, started), "a leader", 15)
    lab.wait(partial(_have_a_leader, lab, hosts), "a leader", 120)


def _sees(lab, host, started):
    return lab.seen(host) == set(started)


def _have_a_leader(lab, hosts):
    return all(lab.at_one(host, hosts) for host in hosts)


def paste(lab, output):
    """Arguments for a play: the printed variables as a further inventory, and the secret."""
    printed = re.search(r"^aether_nodes:\n( .*\n)+", output, re.M)[0]
    path = lab.folder / "printed" / "hosts.yml"
    # The group_vars of the first inventory would win over variables in an inventory file.
    of_group = path.parent / "group_vars" / "aether_nodes.yml"
    of_group.parent.mkdir(parents=True, exist_ok=True)
    of_group.write_text(yaml.safe_dump(yaml.safe_load(printed)["aether_nodes"]["vars"]))
    path.write_text(printed, encoding="utf-8")
    return ["-i", str(path), "-e", json.dumps({"vault_app_greet_password": PASSWORD})]


def environment(lab, host, service="aether"):
    """Of the process that runs."""
    script = "cat /proc/$(systemctl show --value --property MainPID %s)/environ" % service
    entries = lab.pool.exec(host, "sh", "-c", script).stdout.split("\0")
    return dict(entry.split("=", 1) for entry in entries if entry)
