# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A slice of 500 MB is deployed and replaced with 1 GB, and inputs past their limits are refused.

Three sandbox hosts. The cap is on the address space of each process of ansible-playbook. The
seconds are those of the whole commands.
"""

from __future__ import annotations

import os
import resource
import shlex
import shutil
import tempfile
import zipfile
from pathlib import Path

from ansible_collections.pragmatica.aether.plugins.module_utils.basics import limits
from lab import Lab
from support.clusters.deploying import ROUTES, SHOP
from support.files.large_inputs import DEPLOYMENTS, sparse
from support.files.slice_jars import slice_jar

HOSTS = ["n1", "n2", "n3"]
MB, CAP, BAR = 500, 10**9, 5.0


def cap_memory(lab: Lab) -> None:
    script = lab.folder / "capped-playbook"
    command = shlex.join(["prlimit", f"--as={CAP}", lab.playbook])
    script.write_text(f'#!/bin/sh\nexec {command} "$@"\n', encoding="utf-8")
    script.chmod(0o755)
    lab.playbook = str(script)


def deploy(lab: Lab, version: str):
    """The content of the JAR cannot be compressed."""
    artifact = f"org.example:cart:{version}"
    path = slice_jar(lab.folder / f"cart-{version}.jar", artifact, (), ROUTES)
    block = os.urandom(10**6)
    with zipfile.ZipFile(path, "a") as jar, jar.open("filling", "w") as filling:
        for _megabyte in range(MB):
            filling.write(block)
    text = SHOP % (version, version) + "instances = 3\n"
    (lab.folder / "shop.toml").write_text(text, encoding="utf-8")
    given = {"aether_blueprint": "shop.toml", "aether_check_path": ROUTES[0][1]}
    return lab.play("deploy", given=given)


def refusals(lab: Lab):
    """Yield (name, limit, result) for an input past each limit."""
    folder = lab.folder / "input"
    for name, (limit, make) in DEPLOYMENTS.items():
        folder.mkdir()
        given = {"aether_blueprint": str(make(folder))}
        yield name, limit, lab.play("deploy", given=given, ok=False)
        shutil.rmtree(folder)
    jar = sparse(lab.folder / "node.jar", limits.JAR_SIZE.most + 1)
    yield "the node's JAR", limits.JAR_SIZE, lab.play("upgrade", aether_jar=str(jar), ok=False)
    config = {"app": {"text": "x" * limits.CONFIG_SIZE.most}}
    result = lab.play("rolling_restart", aether_config=config, ok=False)
    yield "aether_config", limits.CONFIG_SIZE, result
    task = {"config": {"app.text": "x" * limits.SETTINGS_SIZE.most}}
    play = lab.play_of([{"pragmatica.aether.aether_settings": task}], "n1")
    yield "settings", limits.SETTINGS_SIZE, lab.play(play, ok=False)
    folder.mkdir()
    sparse(folder / "manifest.json", limits.STATE_FILE.most + 1)
    result = lab.play("restore_state", given={"aether_state_path": str(folder)}, ok=False)
    yield "saved state", limits.STATE_FILE, result
    more = {f"h{number}": {"aether_address": "127.0.0.1"} for number in range(limits.MEMBERS.most)}
    yield "inventory", limits.MEMBERS, lab.play("status", None, *lab.of_hosts(**more), ok=False)


def processor_seconds() -> float:
    """Of the commands so far, without what the hosts have computed."""
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def measure(say) -> dict:
    with (
        tempfile.TemporaryDirectory() as folder,
        Lab("bench-large", HOSTS, Path(folder), time_factor=0.2, formation="ok") as lab,
    ):
        say("forming the cluster")
        lab.variables = {"aether_min_healthy_time": 1}
        lab.play("site")
        cap_memory(lab)
        say(f"deploying and replacing a slice of {MB} MB")
        deployed = deploy(lab, "1.0.0")
        replaced = deploy(lab, "1.1.0")
        assert "Starting a copy" in replaced.text, replaced.tail()
        assert "No copy" not in replaced.text, replaced.tail()
        say("inputs past their limits")
        seconds = {}
        computing = {}
        before = processor_seconds()
        for name, limit, result in refusals(lab):
            assert limit.exceeded in result.text, result.tail()
            seconds[name] = round(result.seconds, 1)
            computing[name] = round(processor_seconds() - before, 1)
            before = processor_seconds()
    return {
        "deploy_seconds": round(deployed.seconds, 1),
        "replace_seconds": round(replaced.seconds, 1),
        "largest_process_mib": resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss >> 10,
        "refusal_seconds": seconds,
        "refusal_processor_seconds": computing,
        "bar": BAR,
        "within": max(seconds.values()) <= BAR,
        "conditions": {"mb": MB, "address_space": CAP, "node": "simulated"},
    }
