# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The main job from a controller that reaches only the ssh of a bastion."""

from __future__ import annotations

import shutil

from cluster import Cluster, ScenarioFailed
from gate import SAID, behind_a_gate
from release import next_version, release_well
from upgrade import build

WHERE = " behind a bastion"


def behind_a_jump_host(cluster: Cluster) -> None:
    """form, release, grow and upgrade from a controller that reaches only the ssh of a bastion"""
    lab, first, former = cluster.lab, cluster.lab.jar, cluster.slice
    cluster.wipe()
    earlier = len(lab.results)
    try:
        with behind_a_gate(lab):
            cluster.measure("`site`: form 3" + WHERE, "site", cluster.with_new("n1", "n2", "n3"))
            shutil.copy(former.jar, lab.folder)  # beside the blueprint
            cluster.play_first(
                "deploy", cluster.members, "-e", "aether_blueprint=%s" % cluster.blueprint
            )
            good = next_version(former, lab.folder / "good.jar")
            release_well(cluster, good, "a new version" + WHERE)
            cluster.measure("`add_node`: 3 -> 5" + WHERE, "add_node", cluster.with_new("n4", "n5"))
            lab.jar = lab.folder / "build.jar"
            build(first, lab.jar)
            cluster.measure("`upgrade`: 5" + WHERE, "upgrade", cluster.members)
    finally:
        lab.jar, cluster.slice = first, former
    direct = [result.name for result in lab.results[earlier:] if SAID not in result.text]
    if direct:
        raise ScenarioFailed("%s did not go through the hosts" % ", ".join(direct))
    cluster.wipe()
