# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A sandbox host notices each change of its packet filter, and repairs it."""

from __future__ import annotations

import pytest
from lab import Lab

TABLE = "inet pragmatica_aether"
ADMISSION = {
    "cluster_ports": ["8090/udp", "8190/udp"],
    "management_ports": ["8080/tcp", "8080/udp"],
    "members": {f"n{number}": [f"192.0.2.{number}"] for number in range(1, 6)},
    "clients": {"office": ["198.51.100.0/24"]},
}
GUESTS = ("192.0.2.40", "2001:db8::40")
CHANGES = [
    f"flush chain {TABLE} input",
    f"add element {TABLE} clients_ip6 {{ ::/0 }}",
    f"add element {TABLE} members_ip {{ 192.0.2.66 }}",
    f"add element {TABLE} members_ip {{ 192.0.2.66 timeout 10d }}",
    f"delete element {TABLE} members_ip {{ 192.0.2.2 }}",
    f"delete element {TABLE} members_ip {{ 192.0.2.2 }};"
    f" add element {TABLE} members_ip {{ 192.0.2.2 timeout 10m }}",
    f"insert rule {TABLE} strangers accept",
    f"add chain {TABLE} more {{ type filter hook input priority 0; }}",
    f"add table {TABLE} {{ flags dormant; }}",
]


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    with Lab("repair", ["n1"], tmp_path_factory.mktemp("repair")) as made:
        guests = {"members": {"n6": list(GUESTS)}}
        run(made, change("loaded", ADMISSION), change("guests", guests), *expect("is_in_order"))
        yield made


def change(state, admission=None):
    return {"pragmatica.aether._aether_filter": {"state": state, "admission": admission or {}}}


def expect(condition):
    """Return the tasks that check a field of the host's FilterState."""
    reading = {**change("read"), "register": "found"}
    return [reading, {"ansible.builtin.assert": {"that": f"found.firewall.{condition}"}}]


def run(lab, *tasks):
    lab.play(lab.own_play(tasks=tasks), hosts=["n1"])


def shell(lab, script):
    return lab.pool.exec("n1", "sh", "-ec", script).stdout


def is_unchanged(lab):
    return not lab.pool.exec("n1", "sh", "/etc/aether-firewall.sh", "check", check=False).returncode


def listing(lab):
    return shell(lab, f"nft --stateless list table {TABLE}")


@pytest.mark.parametrize("command", CHANGES)
def test_a_change_is_noticed_and_repaired_and_the_guests_stay(lab, command):
    before = listing(lab)
    assert all(f"{guest} timeout 10m" in before for guest in GUESTS)
    shell(lab, f"systemctl stop aether-firewall.timer; nft '{command}'")
    assert not is_unchanged(lab)
    shell(lab, "systemctl start aether-firewall")
    assert listing(lab) == before
    assert is_unchanged(lab)


def test_an_unchanged_table_is_not_loaded_again(lab):
    handle = f"nft --handle --stateless list table {TABLE} | head -1"
    before = shell(lab, handle)
    shell(lab, "systemctl start aether-firewall")
    assert shell(lab, handle) == before
    run(lab, *expect(f"guests == {list(GUESTS)}"))


def test_a_table_from_other_rules_is_noticed_after_the_file_is_restored(lab):
    rules = "/etc/aether-firewall.nft"
    shell(lab, f"cp {rules} /root/rules; sed -i '/dport 8080/d' {rules}; nft -f {rules}")
    shell(lab, f"systemctl start aether-firewall; cp /root/rules {rules}")
    run(lab, *expect("is_in_order is false"), change("loaded", ADMISSION), *expect("is_in_order"))


def test_the_timer_brings_a_flushed_table_back(lab):
    before = listing(lab)
    shell(lab, "nft flush ruleset")
    lab.wait(lambda: is_unchanged(lab), "the timer to load the table", 60)
    assert listing(lab) == before
    assert "was changed" in shell(lab, "journalctl --sync; journalctl -u aether-firewall")


def test_a_stopped_timer_is_noticed_and_a_removal_leaves_nothing(lab):
    shell(lab, "systemctl stop aether-firewall.timer")
    run(lab, *expect("is_in_order is false"), change("loaded", ADMISSION), change("absent"))
    units = "systemctl list-units --all --no-legend 'aether*'"
    assert shell(lab, f"nft list ruleset; find /etc /run -name '*aether-firewall*'; {units}") == ""
