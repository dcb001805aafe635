# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays for applications and for looking, on hosts with 1.0.0-rc4, and then a power cut."""

from __future__ import annotations

import httpx
from lab_rc4 import CART, Rc4Lab
from support.files import lending_library

THREE = ["n1", "n2", "n3"]
FIVE = [*THREE, "n4", "n5"]
PLAYS, DESK = "the-key-of-the-plays", "the-key-of-the-desk"


def test_an_application_is_watched_and_saved_until_the_power_is_cut(tmp_path):
    with Rc4Lab("t-rc4-apps", THREE, tmp_path) as lab:
        lab.variables.update(aether_bundle_dir=str(tmp_path), aether_window_seconds=1)
        lab.play("site")
        lab.release_shop(THREE)
        fewer = lab.play(
            "scale_slices", ok=False, given={"aether_artifact": CART, "aether_instances": 2}
        )
        assert "few_instances" in fewer.text
        status = lab.play("status").text
        assert (
            "n2-1" in status and "Aether version: 1.0.0-rc4" in status and "Saved state" in status
        )
        assert "Needs attention" not in status
        assert "org.example" in lab.play("slices").text
        for play in ("capacity", "migrations", "preflight"):
            lab.play(play)

        lab.pool.kill("n3")
        lab.boot("n3")  # with its service stopped
        assert "The host of n3 is up" in lab.play("status").text
        lab.pool.kill("n2")
        lab.wait(lambda: not lab.runs("n1"), "the last node to halt")
        lab.pool.exec("n1", "systemctl", "stop", "aether")  # or its launcher forms a new cluster
        lab.boot("n2")
        assert "The cluster has halted" in lab.play("status").text
        assert "The support bundle is" in lab.play("support_bundle").text
        assert not any(map(lab.runs, THREE))

        lab.play("site")
        assert lab.serves(THREE)
        for play in ("thresholds", "save_state", "undeploy", "restore_state"):
            given = {"undeploy": {"aether_blueprint": "org.example:shop"}}.get(play)
            if play == "restore_state":
                given = {"aether_state_path": str(max((tmp_path / "states").iterdir()))}
            lab.play(play, given=given)
        assert lab.serves(THREE)


def test_an_application_of_twenty_slices_is_whole_after_add_node(tmp_path):
    def get(host, port, path, key):
        url = "http://%s:%d%s" % (lab.ips[host], port, path)
        return httpx.get(url, headers={"X-API-Key": key}, trust_env=False)

    with Rc4Lab("t-rc4-twenty", FIVE, tmp_path) as lab:
        lab.variables.update(
            aether_api_key=PLAYS,
            aether_api_keys=[
                {"key": PLAYS, "name": "plays", "role": "ADMIN"},
                {"key": DESK, "name": "desk", "app_roles": ["clerk"]},
            ],
            aether_app_http_port=8171,
            aether_config={"database": {"username": "lending"}},
            aether_keeper=False,
        )
        lab.play("site", THREE)
        jar = lending_library.build(tmp_path, "1.0.0")
        lab.play(
            "deploy", THREE, given={"aether_blueprint": str(jar), "aether_check_path": "/book/find"}
        )
        lab.play("add_node", FIVE)
        shown = get("n5", 8080, "/api/v1/slices", PLAYS).json()["slices"]
        states = {s["artifact"]: [i["state"] for i in s["instances"]] for s in shown}
        assert states == dict.fromkeys(lending_library.artifacts("1.0.0"), ["ACTIVE"] * 3)
        answers = [get("n5", 8171, "/fee/audit", key) for key in (DESK, PLAYS)]
        assert [answer.status_code for answer in answers] == [200, 403]
