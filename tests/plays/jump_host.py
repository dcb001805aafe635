# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A controller that reaches nothing but the ssh of one jump host.

Plays run in the network of a host of their own, so the test still reaches the nodes.
"""

from __future__ import annotations

import contextlib
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import hosts as sandbox
from lab import Lab

GATE, CONTROLLER = "gate", "desk"
SAID = "The requests go through the hosts"
FIREWALL = """table ip closed
delete table ip closed
table ip closed {
  chain leaving {
    type filter hook output priority filter;
    oifname "lo" accept
    ip daddr %s tcp dport 22 accept
    meta l4proto tcp %s
    reject
  }
}
"""
CONFIG = """Host gate
  HostName %s
  ProxyJump none
Host *
  ProxyJump gate
  User root
  IdentityFile %s
  StrictHostKeyChecking no
  UserKnownHostsFile /dev/null
  LogLevel ERROR
  ConnectTimeout 5
  ServerAliveInterval 5
  ServerAliveCountMax 2
"""
NO_FORWARDING = (
    "echo 'AllowTcpForwarding no' > /etc/ssh/sshd_config.d/05-gate.conf && systemctl reload ssh"
)
SHARED = "-o ControlMaster=auto -o ControlPersist=60s"


def close_ports(lab: Lab, how: str) -> None:
    """``how``: what the firewall does, in the words of nft."""
    words = ["ip", "netns", "exec", lab.pool.netns(CONTROLLER), "nft", "-f", "-"]
    subprocess.run(words, input=FIREWALL % (lab.pool.ip(GATE), how), text=True, check=True)


@contextlib.contextmanager
def behind_a_gate(lab: Lab) -> Iterator[Path]:
    """Packets to other ports are dropped. Returns the configuration of ssh, which the plays get."""
    lab.pool.up([GATE, CONTROLLER])
    close_ports(lab, "drop")
    for host in lab.hosts:
        lab.pool.exec(host, "sh", "-c", NO_FORWARDING)
    config = lab.folder / "ssh.cfg"
    config.write_text(CONFIG % (lab.pool.ip(GATE), sandbox.ssh_key()), encoding="utf-8")
    command, more = lab.command, lab.more
    inside = ["nsenter", "--net=/run/netns/" + lab.pool.netns(CONTROLLER)]

    def from_the_controller(*arguments, **variables):
        words = [*inside, *command(*arguments, **variables)]
        for path in lab.folder.glob("inventory-*.json"):  # they have the options of the sandbox
            text = path.read_text(encoding="utf-8")
            given = ', "ansible_ssh_common_args": "%s"' % " ".join(sandbox.SSH_OPTIONS)
            path.write_text(text.replace(given, ""), encoding="utf-8")
        return words

    with tempfile.TemporaryDirectory() as sockets:
        lab.command = from_the_controller
        lab.more = {
            **more,
            "ANSIBLE_SSH_ARGS": "-F %s %s" % (config, SHARED),
            "ANSIBLE_SSH_CONTROL_PATH_DIR": sockets,
        }
        try:
            yield config
        finally:
            del lab.command
            lab.more = more
            for shared in Path(sockets).iterdir():
                end = ["ssh", "-F", "/dev/null", "-O", "exit", "-S", str(shared), GATE]
                subprocess.run(end, capture_output=True, check=False)
