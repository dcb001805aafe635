# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A controller that reaches nothing but the ssh of one jump host.

Playbooks run in the network of a host of their own, so the test still reaches the nodes.
"""

from __future__ import annotations

import contextlib
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import hosts as sandbox
from inventories import as_json
from lab import Lab

JUMP_HOST, CONTROLLER = "bastion", "desk"
FIREWALL = """table ip closed {
  chain leaving {
    type filter hook output priority filter;
    oifname "lo" accept
    ip daddr %s tcp dport 22 accept
    meta l4proto tcp drop
    reject
  }
}
"""
CONFIG = """Host bastion
  HostName %s
  ProxyJump none
Host *
  ProxyJump bastion
  User root
  IdentityFile %s
  StrictHostKeyChecking no
  UserKnownHostsFile /dev/null
  LogLevel ERROR
  ConnectTimeout 5
  ServerAliveInterval 5
  ServerAliveCountMax 2
"""
NO_FORWARDING = """
echo 'AllowTcpForwarding no' > /etc/ssh/sshd_config.d/05-closed.conf && systemctl reload ssh
"""


def without_ssh_options(groups: dict, stem: Path) -> Path:
    del groups["aether_nodes"]["vars"]["ansible_ssh_common_args"]
    return as_json(groups, stem)


@contextlib.contextmanager
def behind_a_jump_host(lab: Lab) -> Iterator[None]:
    """Run the lab's playbooks on that controller. The members' sshd forwards nothing."""
    lab.pool.up([JUMP_HOST, CONTROLLER])
    lab.pool.exec(CONTROLLER, "nft", "-f", "-", input=FIREWALL % lab.pool.ip(JUMP_HOST))
    for host in lab.hosts:
        lab.shell(host, NO_FORWARDING)
    config = lab.folder / "ssh.cfg"
    config.write_text(CONFIG % (lab.pool.ip(JUMP_HOST), sandbox.ssh_key()), encoding="utf-8")
    lab.program = ["nsenter", f"--net=/run/netns/{lab.pool.netns(CONTROLLER)}", *lab.program]
    lab.write_inventory = without_ssh_options
    lab.settings["ANSIBLE_SSH_ARGS"] = f"-F {config} -o ControlMaster=auto -o ControlPersist=60s"
    with tempfile.TemporaryDirectory() as sockets:
        lab.settings["ANSIBLE_SSH_CONTROL_PATH_DIR"] = sockets
        try:
            yield
        finally:
            for shared in Path(sockets).iterdir():
                end = ["ssh", "-F", "/dev/null", "-O", "exit", "-S", str(shared), JUMP_HOST]
                subprocess.run(end, capture_output=True, check=False)
