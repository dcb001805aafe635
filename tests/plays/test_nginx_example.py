# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manual's hook for nginx edits a list on this machine."""

import json
import subprocess

import yaml
from lab import ROOT

OTHERS = "# server 192.0.2.1:8070;\nserver 192.0.2.11:8070;\n"


def run_hook(folder, hook, action):
    """Returns the output. The member's ssh address is not its address in the cluster."""
    editing = yaml.safe_load((ROOT / "docs/site/examples/nginx_member.yml").read_text())[0]
    editing["vars"].update(
        members_file=str(folder / "list"), aether_hook=hook, aether_action=action
    )
    play = {"hosts": "n1", "gather_facts": False, "tasks": [editing]}
    (folder / "play.yml").write_text(json.dumps([play]))
    (folder / "hosts").write_text(
        "n1 ansible_host=127.0.0.2 aether_address=192.0.2.1\n"
        "[load_balancers]\nlb ansible_connection=local\n"
    )
    command = ["ansible-playbook", "-i", folder / "hosts", folder / "play.yml"]
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def test_the_line_with_the_cluster_address_changes(tmp_path):
    servers = tmp_path / "list"
    before = OTHERS + "  server 192.0.2.1:8070 weight=2; # n1\n"
    servers.write_text(before)
    output = run_hook(tmp_path, "before", "restart")
    assert servers.read_text() == before.replace("weight=2", "weight=2 down"), output
    run_hook(tmp_path, "after", "restart")
    assert servers.read_text() == before


def test_only_a_new_member_may_lack_its_line(tmp_path):
    servers = tmp_path / "list"
    servers.write_text(OTHERS)
    assert "on lb has no line for 192.0.2.1:8070" in run_hook(tmp_path, "before", "restart")
    assert servers.read_text() == OTHERS
    run_hook(tmp_path, "after", "start")
    assert servers.read_text() == OTHERS + "server 192.0.2.1:8070;\n"
