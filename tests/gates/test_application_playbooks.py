# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks for applications, run as their messages advise."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from support.files.slice_jars import slice_jar
from support.plays.gate_checks import artifact, blueprint, deploy

pytestmark = pytest.mark.slow
QUICK = ["-e", "aether_min_healthy_time=0.1"]


def build(folder: Path, application: str, name: str, *paths: str) -> str:
    """Write an application of one slice. Returns the option that names it."""
    slice_jar(folder / f"{name}.jar", artifact(name), routes=[("GET", p, "public") for p in paths])
    file = folder / f"{application}.toml"
    file.write_text(blueprint(application, **{name: 3}))
    return f"aether_blueprint={file}"


def words(run) -> str:
    return " ".join(run.output.split())


def test_a_taken_route_is_a_warning(hosts):
    shop = build(hosts.folder, "shop", "cart", "/cart/count")
    outlet = build(hosts.folder, "outlet", "basket", "/cart/count", "/basket/count")
    assert hosts.run("pragmatica.aether.deploy", "-e", shop, *QUICK).code == 0
    second = hosts.run("pragmatica.aether.deploy", "-e", outlet, *QUICK)
    assert second.code == 0
    assert "cart of the running application org.example:shop share GET /cart/count" in words(second)
    assert "org.example:cart share GET /cart/count" in words(hosts.run("pragmatica.aether.status"))


def test_verify_fails_until_an_unfinished_deployment_has_run_again(hosts):
    shop = build(hosts.folder, "shop", "cart", "/cart/count")
    assert hosts.run("pragmatica.aether.deploy", "-e", shop, *QUICK).code == 0
    [key] = [k for k in hosts.cluster.get("n1", "/config/overrides") if "former" in k]
    left = {"text": blueprint("shop", "0.9.0", cart=3), "wanted": artifact("shop")}
    hosts.post("/config", {"key": key, "value": json.dumps(left)})
    unfinished = hosts.run("pragmatica.aether.verify")
    assert unfinished.code != 0 and "[unfinished_deploy]" in unfinished.output
    assert hosts.run("pragmatica.aether.deploy", "-e", shop, *QUICK).code == 0
    assert hosts.run("pragmatica.aether.verify").code == 0


def test_the_offered_list_of_losses_is_accepted_on_the_command_line(hosts):
    deploy(hosts, cart=3)
    hosts.post("/config", {"key": "my.password", "value": "word"})
    refusal = hosts.run("pragmatica.aether.save_state")
    (offered,) = set(re.findall(r"aether_state_allow=[\w,]+", refusal.output))
    assert hosts.run("pragmatica.aether.save_state", "-e", offered).code == 0


def test_an_unchecked_replacement_is_refused_and_the_named_option_passes(hosts):
    shop = build(hosts.folder, "shop", "cart", "/cart/count")
    assert hosts.run("pragmatica.aether.deploy", "-e", shop, *QUICK).code == 0
    routes = [("GET", "/cart/count", "public")]
    slice_jar(hosts.folder / "cart-2.jar", artifact("cart", "2.0.0"), routes=routes)
    (hosts.folder / "shop.toml").write_text(blueprint("shop", "2.0.0", cart=3))
    refused = hosts.run("pragmatica.aether.deploy", "-e", shop, "--check", *QUICK)
    assert refused.code != 0
    assert "Set aether_check_path" in words(refused)
    assert "aether_deploy_allow=no_check_path) [no_check_path]" in words(refused)
    consent = ("-e", "aether_deploy_allow=no_check_path")
    assert hosts.run("pragmatica.aether.deploy", "-e", shop, *consent, *QUICK).code == 0
