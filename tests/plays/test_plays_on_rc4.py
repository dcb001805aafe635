# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members of 1.0.0-rc4 change while the cluster runs. tests/faults has the long ways."""

from __future__ import annotations

import re

from lab import ROOT
from lab_rc4 import Rc4Lab
from simrc4.settings import derived_key

FIVE = ["n1", "n2", "n3", "n4", "n5"]
THREE = FIVE[:3]
ENTITIES = "entity:orders/2"
OF_LAUNCHER = (
    "/opt/aether/launcher/aether_launcher.py",
    "/opt/aether/current/admission/OwnHosts.class",
    "/var/lib/aether/launches.json",
)
PRINTING_LEADER = """
void main(String[] lines) {
    new OwnHosts();
    System.out.println(String.join("\\n", lines));
}
"""


def print_with_adapter(lab, *lines):
    """Return what a JVM prints for these lines once it has loaded the installed adapter."""
    lab.pool.exec("n1", "tee", "/tmp/Leader.java", input=PRINTING_LEADER)
    class_path = "/opt/aether/current/aether-node.jar:/opt/aether/current/admission"
    return lab.pool.exec("n1", "java", "-cp", class_path, "/tmp/Leader.java", *lines).stdout


def drain_playbook(lab):
    """Save README's drain.yml, and return its name for ``play``."""
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    example = re.search(r"`drain\.yml`.*?```yaml\n(.*?)```", readme, re.S)[1]
    (lab.folder / "drain.yml").write_text(example, encoding="utf-8")
    return str(lab.folder / "drain")


def test_a_cluster_grows_shrinks_and_leaves_nothing(tmp_path):
    with Rc4Lab("t-rc4-size", FIVE, tmp_path, streams=ENTITIES) as lab:
        lab.variables["aether_keeper"] = False
        on_new_hosts = lab.traces(FIVE)
        with lab.watched() as witness:
            lab.play("site", THREE)
            founders = lab.node_ids(THREE)

            lab.play("add_node")
            assert lab.is_cluster(FIVE)
            assert [*map(lab.admitted, FIVE)] == [FIVE] * 5

            lab.play("remove_node", given={"aether_remove": "n4,n5", "aether_purge": True})
            assert lab.is_cluster(THREE) and lab.node_ids(THREE) == founders
            assert [*map(lab.admitted, THREE)] == [THREE] * 3
            assert not any(lab.runs(host) or lab.enabled(host) for host in ("n4", "n5"))

            lab.pool.exec("n1", "ls", *OF_LAUNCHER)
            with witness.excusing("uninstall"):
                lab.play("uninstall")
        assert lab.traces(FIVE) == on_new_hosts


def test_members_return_after_a_crash_a_restart_and_a_drain(tmp_path):
    with Rc4Lab("t-rc4", THREE, tmp_path, streams=ENTITIES) as lab, lab.watched():
        lab.play("site")
        printed = print_with_adapter(lab, "before", derived_key("secret"), "after")
        assert printed.splitlines() == ["before", "(hidden)", "after"]
        lab.release_shop(THREE)

        lab.crash("n3")
        lab.wait_for_successor("n3", "n3-1", THREE)

        before = lab.node_ids(THREE)
        assert "There is a downtime" not in lab.play("rolling_restart").text
        assert lab.is_cluster(THREE) and lab.serves(THREE)
        assert lab.node_ids(THREE).isdisjoint(before)

        before = lab.node_ids(THREE)
        drained = lab.node_id("n2")
        lab.play(drain_playbook(lab))
        assert lab.is_cluster(THREE) and lab.serves(THREE)
        assert before - lab.node_ids(THREE) == {drained}
