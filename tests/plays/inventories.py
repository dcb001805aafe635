# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The forms in which users keep an inventory. Each function writes one, and returns its file."""

from __future__ import annotations

import json
import shlex
from functools import cache
from pathlib import Path

import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

VAULT_PASSWORD, SUDO_PASSWORD = "opens-the-vault", "makes-me-root"
USER = (
    """
echo 'ansible:%s' | chpasswd
echo 'ansible ALL=(ALL) ALL' > /etc/sudoers.d/ansible
usermod --shell /bin/bash ansible
echo 'echo Authorised use only' > ~ansible/.bashrc
"""
    % SUDO_PASSWORD
)
# Ansible finds it under another path than on the other hosts, and theirs does not exist here.
OTHER_PYTHON = """
mv "$(readlink -f /usr/bin/python3)" /usr/bin/python3.10
ln -sf python3.10 /usr/bin/python3
"""


def as_json(groups: dict, stem: Path) -> Path:
    path = stem.with_suffix(".json")
    path.write_text(json.dumps(groups), encoding="utf-8")
    return path


def as_ini(groups: dict, stem: Path) -> Path:
    """Numbers, lists and dictionaries are Python's literals there, and ``true`` is a text."""
    lines = []
    for name, group in groups.items():
        lines.append("[%s]" % name)
        for host, own in group["hosts"].items():
            lines.append(shlex.join([host, *("%s=%s" % entry for entry in own.items())]))
        lines.append("[%s:vars]" % name)
        for key, value in group["vars"].items():
            lines.append("%s=%s" % (key, str(value).lower() if isinstance(value, bool) else value))
    path = stem.with_suffix(".ini")
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    return path


def as_project(groups: dict, folder: Path) -> Path:
    """YAML with group_vars, a vault, and templates in the variables of the connection."""
    hosts, shared = groups["aether_nodes"]["hosts"], groups["aether_nodes"].pop("vars")
    for own in hosts.values():
        own["private_ip"] = own.pop("ansible_host")
    shared.update(
        ssh_options=shared["ansible_ssh_common_args"],
        ansible_ssh_common_args="{{ hostvars[groups.aether_nodes[0]].ssh_options }}",
        ansible_host="{{ private_ip }}",
        ansible_user="{{ admin_user | default('ansible') }}",
        ansible_become_password="{{ vault_sudo_password }}",
    )
    variables = folder / "group_vars" / "aether_nodes"
    variables.mkdir(parents=True, exist_ok=True)
    (variables / "vault.yml").write_bytes(_vault())
    for path, content in ((variables / "main.yml", shared), (folder / "hosts.yml", groups)):
        path.write_text(yaml.safe_dump(content, sort_keys=False), encoding="utf-8")
    return folder / "hosts.yml"


@cache
def _vault() -> bytes:
    secret = VaultSecret(VAULT_PASSWORD.encode())
    return VaultLib().encrypt("vault_sudo_password: %s\n" % SUDO_PASSWORD, secret)


def make_untidy(lab) -> None:
    """Use ``as_project``, and a user whose shell greets and whose sudo wants a password.

    The second host has another Python.
    """
    lab.pool.exec(lab.hosts[1], "sh", "-ec", OTHER_PYTHON)
    for host in lab.hosts:
        lab.pool.exec(host, "sh", "-ec", USER)
    (lab.folder / "vault-password").write_text(VAULT_PASSWORD, encoding="utf-8")
    lab.settings["ANSIBLE_VAULT_PASSWORD_FILE"] = str(lab.folder / "vault-password")
    lab.write_inventory = as_project
