# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Release 0.3.2 forms a cluster whose nodes need their JARs. This release goes on with it."""

from __future__ import annotations

import subprocess

import pytest
from lab import ROOT, Lab
from support.files.slice_jars import slice_jar

FORMER = "df76dc8"
THREE = ["n1", "n2", "n3"]
CART = "org.example:cart:1.0.0"
SHOP = 'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "%s"\ninstances = 3\n' % CART
JARS = "/var/lib/aether/repository"
# All but the saved states. The keeper's files go, too, so that it does not see the empty host.
FRESH = "systemctl disable --now aether-keeper; rm -rf /opt/aether-keeper"


@pytest.fixture(scope="module")
def former(tmp_path_factory):
    """A folder of collections with the former release."""
    folder = tmp_path_factory.mktemp("former")
    own = folder / "ansible_collections" / "pragmatica" / "aether"
    own.mkdir(parents=True)
    packed = subprocess.run(["git", "archive", FORMER], cwd=ROOT, capture_output=True, check=False)
    if packed.returncode:
        pytest.skip("this clone lacks the history")
    subprocess.run(["tar", "-x"], cwd=own, input=packed.stdout, check=True)
    return folder


@pytest.fixture
def own_lab(tmp_path):

    switches = {"formation": "ok", "artifacts": "none"}
    with Lab("t-former-jars", THREE, tmp_path, time_factor=0.2, **switches) as made:
        made.variables = {"aether_keeper": True, "aether_min_healthy_time": 1}
        (tmp_path / "shop.toml").write_text(SHOP)
        slice_jar(tmp_path / "cart-1.0.0.jar", CART, routes=[("GET", "/notes/count", "public")])
        yield made


def shell(lab, host, command):
    return lab.pool.exec(host, "sh", "-c", command, check=False).stdout


def wait_until_saved_with_jar(lab):
    command = "ls /var/lib/aether-state/*/artifacts"
    lab.wait(lambda: all("cart" in shell(lab, h, command) for h in THREE), "states with the JAR")


def test_its_state_comes_back_on_fresh_hosts(own_lab, former):
    lab = own_lab
    lab.more = {"ANSIBLE_COLLECTIONS_PATH": str(former)}
    lab.play("site", THREE)
    lab.play("deploy", THREE, "-e", "blueprint=%s/shop.toml" % lab.folder)  # its name in 0.3.2
    wait_until_saved_with_jar(lab)

    lab.more, started = {}, [lab.started(host) for host in THREE]
    lab.play("site", THREE)
    assert [lab.started(host) for host in THREE] == started

    # The play restores it in a new cluster, whose nodes look on their disks first.
    for host in THREE:
        shell(lab, host, FRESH)
    lab.empty()
    lab.play("site", THREE)
    assert lab.active("n2") == 3

    # The keepers take the JARs of a new state from the disks.
    for host in THREE:
        shell(lab, host, "systemctl stop aether-keeper; rm -r /var/lib/aether-state/*")
    for host in THREE:
        shell(lab, host, "systemctl start aether-keeper")
    wait_until_saved_with_jar(lab)

    # They restore it without a play, although the disks have lost the JARs.
    for host in THREE:
        shell(lab, host, "rm -r %s/org; sync" % JARS)
        lab.pool.kill(host)
    for host in THREE:
        lab.pool.boot(host, wait=False)
    lab.wait(lambda: all(lab.active(host) == 3 for host in THREE), "the application", 200)
