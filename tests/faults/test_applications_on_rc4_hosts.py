# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays for applications and for looking, on hosts with 1.0.0-rc4, and then a power cut."""

from __future__ import annotations

from lab_rc4 import CART, Rc4Lab

THREE = ["n1", "n2", "n3"]


def test_an_application_is_watched_and_saved_until_the_power_is_cut(tmp_path):
    with Rc4Lab("t-rc4-apps", THREE, tmp_path) as lab:
        lab.variables.update(aether_bundle_dir=str(tmp_path), aether_window_seconds=1)
        lab.play("site")
        lab.release_shop(THREE)
        fewer = lab.play("scale_slices", ok=False, given={"artifact": CART, "instances": 2})
        assert "[few_instances]" in fewer.text
        status = lab.play("status").text
        assert "n2-1" in status and "Release: 1.0.0-rc4" in status and "Saved state" in status
        assert "Needs attention" not in status
        assert "org.example" in lab.play("slices").text
        for play in ("capacity", "migrations", "preflight"):
            lab.play(play)

        lab.pool.kill("n3")
        lab.pool.boot("n3")
        assert "The host of n3 is up" in lab.play("status").text
        lab.pool.kill("n2")
        lab.wait(lambda: not lab.runs("n1"), "the last node to halt")
        lab.pool.boot("n2")
        assert "The cluster has halted" in lab.play("status").text
        assert "The support bundle is" in lab.play("support_bundle").text
        assert not any(map(lab.runs, THREE))

        lab.play("site")
        assert lab.serves(THREE)
        for play in ("thresholds", "save_state", "undeploy", "restore_state"):
            given = {"undeploy": {"blueprint": "org.example:shop"}}.get(play)
            if play == "restore_state":
                given = {"aether_state_path": str(max((tmp_path / "states").iterdir()))}
            lab.play(play, given=given)
        assert lab.serves(THREE)
