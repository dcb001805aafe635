# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts that are not like Debian 13 with sudo, and a controller with a cache of facts."""

from __future__ import annotations

import pytest
from habits import keeps
from lab_rc4 import CART, ROUTE, SHOP, Rc4Lab
from support.files.slice_jars import slice_jar

THREE, PASSWORD = ["n1", "n2", "n3"], "Pw-4711"
USER = {"ansible_user": "ansible", "ansible_become_password": PASSWORD}
ASKS = "echo 'ansible ALL=(ALL) ALL' > /etc/sudoers.d/ansible"
# As on Red Hat and SUSE: the commands are too old, and newer ones are elsewhere.
ELSEWHERE = """
ln -s /usr/bin/python3.13 /usr/local/bin/python3; rm /usr/bin/python3 /usr/bin/java
printf '#!/bin/sh\\necho Python 3.6.15; [ "$1" = --version ]' > /usr/bin/python3
printf '#!/bin/sh\\necho openjdk version \\\\"17.0.1\\\\" >&2' > /usr/bin/java
chmod 755 /usr/bin/python3 /usr/bin/java
"""
OF_HOSTS = {
    "n1": {**USER, "ansible_become_method": "su"},
    "n2": {**USER, "ansible_python_interpreter": "/usr/bin/python3.13"},
}


@pytest.fixture
def lab(tmp_path):
    with Rc4Lab("t-systems", THREE, tmp_path, 0.2) as made:
        made.jar, made.variables["aether_cluster_secret"] = made.april, ""
        made.variables["aether_address"] = "{{ ansible_facts.eth0.ipv4.address }}"
        made.more = {
            "ANSIBLE_CACHE_PLUGIN": "jsonfile",
            "ANSIBLE_CACHE_PLUGIN_CONNECTION": str(tmp_path / "facts"),
            "ANSIBLE_GATHERING": "smart",
        }
        for host in THREE:
            made.pool.exec(host, "chpasswd", input=f"root:{PASSWORD}\nansible:{PASSWORD}")
        made.pool.exec("n2", "sh", "-c", ASKS + ELSEWHERE)
        yield made


def test_su_a_password_other_places_and_stale_facts(lab):
    hosts = lab.of_hosts(**OF_HOSTS)
    assert "so the node uses /usr/lib/jvm/" in lab.play("preflight", THREE, *hosts).text
    lab.play("site", THREE, *hosts)
    unit = lab.pool.exec("n2", "cat", "/etc/systemd/system/aether.service").stdout
    assert "ExecStart=/usr/lib/jvm/" in unit and "ExecStartPre=-/usr/bin/python3.13 " in unit

    (cached,) = (lab.folder / "facts").glob("*n3")
    assert lab.ips["n3"] in cached.read_text()
    cached.write_text(cached.read_text().replace(lab.ips["n3"], lab.ips["n1"]))
    assert "3 of 3 healthy" in lab.play("status", THREE, *hosts).text

    (lab.folder / "shop.toml").write_text(SHOP % (CART, 3))
    slice_jar(lab.folder / "cart-1.0.0.jar", CART, routes=[("GET", ROUTE, "public")])
    lab.play("deploy", THREE, *hosts, given={"aether_blueprint": "shop.toml\n"})
    assert lab.serves(THREE)
    lab.wait(lambda: all(keeps(lab, host) for host in THREE), "the keepers to save the state")
