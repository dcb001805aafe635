# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts that were copied, renamed, removed, or changed by another collection version.

Each test runs the command that the message advises.
"""

import re
import shlex
import subprocess
from pathlib import Path

import pytest
from lab import Lab

THREE = ["n1", "n2", "n3"]
FIVE = [*THREE, "n4", "n5"]
PACK = """tar -cz /etc/passwd /etc/group /etc/shadow /etc/gshadow /etc/aether* /opt/aether* \
/var/lib/aether* /var/lib/private /etc/systemd/system/aether* \
/etc/systemd/system/multi-user.target.wants/aether* | base64"""
MISLEADING = re.compile(r"purge|remove_node|firewall|aether\.(add_node|recover|rolling_restart)")


def said(result):
    """Join the lines that a table has wrapped."""
    return re.sub(r'", " *', " ", result.text)


def shell(lab, host, script, **options):
    return lab.pool.exec(host, "sh", "-c", script, **options)


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    """The tests run in their order, on one cluster."""
    with Lab("t-past", FIVE, tmp_path_factory.mktemp("past"), 0.2, formation="ok") as made:
        made.variables = {"aether_keeper": True, "aether_yes": True}
        made.form(THREE)
        yield made


def test_renamed_and_swapped_hosts_are_explained(lab):
    ids = {"n1": "web1", "n2": "n3", "n3": "n2"}
    for play in ("status", "site"):
        text = said(lab.play(play, THREE, ok=play == "status", ids=ids))
        assert "set aether_node_id of n1 to n1" in text and "n2 and n3 are swapped" in text, text
        assert not MISLEADING.search(text), text


def test_a_copy_of_a_member_is_cleaned_and_added(lab):
    shell(lab, "n4", "base64 -d | tar -xzpC /", input=shell(lab, "n3", PACK).stdout)
    lab.pool.kill("n4")
    lab.pool.boot("n4", wait=False)
    lab.wait(lambda: lab.pool.init_pid("n4"), "n4 to boot")
    lab.wait(lambda: ":22 " in shell(lab, "n4", "ss -lnt", check=False).stdout, "ssh on n4")
    started = lab.started("n3")
    for play in ("add_node", "status"):
        text = said(lab.play(play, FIVE, ok=play == "status"))
        assert "n4 is a copy of n3" in text and not MISLEADING.search(text), text
    command = re.search(r"ansible n4 .*?parts=[\w,]+", text)[0]
    program, *words = shlex.split(command.replace("INVENTORY", str(lab.inventory(FIVE))))
    words.insert(0, Path(lab.playbook).with_name(program))
    subprocess.run(words, env=lab.environment(), stdin=subprocess.DEVNULL, check=True)
    assert lab.started("n3") == started
    assert "5 of 5 healthy" in lab.play("add_node", FIVE).text


def test_a_removed_host_that_returns_is_named(lab):
    """Only without the packet filter can it connect again. test_firewall.py has the other case."""
    lab.variables["aether_firewall"] = False
    lab.pool.kill("n4")
    removal = lab.play("remove_node", FIVE, aether_remove="n4,n5", aether_remove_dead=True)
    assert "removed n4, n5" in removal.text and "lost_host" not in removal.text, removal.tail()
    assert "The services of n4 could not be disabled" in removal.text
    lab.pool.boot("n4", wait=False)
    lab.wait(lambda: "n4" in lab.request("GET", "n1", "/api/nodes/lifecycle"), "n4", 180)
    lab.wait(lambda: "n4" in lab.seen("n1"), "n4 to connect", 180)
    text = said(lab.play("status", THREE))
    assert "n4 is connected to the members" in text, text
    shell(lab, "n4", re.search(r"systemctl [\w -]+", text)[0])
    lab.wait(lambda: all("n4" not in lab.seen(host) for host in THREE), "n4 to disappear")
    assert "n4 is connected" not in said(lab.play("status", THREE))


def test_a_keeper_is_not_downgraded_in_silence_nor_below_its_state(lab):
    config = "/etc/aether-keeper/keeper.json"
    for host in ("n1", "n2"):
        shell(lab, host, f"""sed -i 's/"collection": "[^"]*"/"collection": "99.0.0"/' {config}""")
    shell(lab, "n2", """sed -i 's/"format": 3/"format": 99/' /var/lib/aether-state/*/manifest*""")
    refused = lab.play("site", THREE, ok=False)
    assert "[newer_release]" in refused.text and refused.changed == 0, refused.tail()
    text = lab.play("keeper", THREE, ok=False).text
    assert "downgrades the keeper of n1 from 99.0.0" in text and "[newer_release]" in text, text
    assert "99.0.0" in shell(lab, "n2", f"cat {config}").stdout
