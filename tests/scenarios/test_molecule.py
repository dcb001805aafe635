# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs every Molecule scenario, as ``molecule test -s NAME`` would from a shell."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
from hosts import Pool
from lab import UNVERIFIED, ThriftyWatcher
from simrc4.settings import derived_key

ROOT = Path(__file__).resolve().parents[2]
TIME_FACTOR = 0.1
KEY = derived_key("a secret of the sandbox")


def molecule(scenario: str, folder: Path, *command: str) -> Iterator[str]:
    """Yields the lines of its output as they come, and checks that it succeeds."""
    environment = dict(
        os.environ,
        AETHER_SANDBOX_TIME_FACTOR=str(TIME_FACTOR),
        MOLECULE_EPHEMERAL_DIRECTORY=str(folder),
        PATH=f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        # Two plugins for testinfra clash over one option where both are installed.
        PYTEST_ADDOPTS="-p no:pytest-ansible -p no:cacheprovider",
        PYTHONUNBUFFERED="1",
        NO_COLOR="1",
        ANSIBLE_FORCE_COLOR="0",
    )
    environment.pop("ANSIBLE_CONFIG", None)
    lines = []
    with subprocess.Popen(
        ["molecule", "-c", ".config/molecule/config.yml", *command, "-s", scenario],
        cwd=ROOT,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as process:
        for line in process.stdout:
            lines.append(line)
            yield line
    (folder / "molecule.log").write_text("".join(lines), encoding="utf-8")
    assert process.returncode == 0, "".join(lines[-150:])


@pytest.fixture
def pool(scenario):
    """The scenario's hosts, which it makes itself."""
    hosts = Pool(f"mol-{scenario}")
    hosts.down()
    yield hosts
    hosts.down()


def check_runbook(pool, folder, *command, verifications):
    """A witness watches the majority from the deployment on."""
    with closing(molecule("runbook", folder, *command)) as output:
        assert any("PLAY [Build the application]" in line for line in output)
        pool.add_witness()
        urls = {host: f"https://{pool.ip(host)}:8080" for host in pool.hosts() if host != "outside"}
        with ThriftyWatcher(urls, KEY, UNVERIFIED) as witness:
            text = "".join(output)
    passed = re.findall(r"\d+ passed", text)
    assert len(passed) == verifications, "Molecule skips tests that it cannot find"
    assert witness.complaints() == []
    assert "The requests go through the hosts" in text


@pytest.mark.parametrize("scenario", ["runbook"])
def test_the_main_job(scenario, pool, tmp_path):
    """The runbook up to the end of add_node."""
    check_runbook(pool, tmp_path, "converge", verifications=1)


@pytest.mark.parametrize("scenario", ["runbook"])
def test_the_whole_runbook(scenario, pool, tmp_path):
    check_runbook(pool, tmp_path, "test", "--destroy=never", verifications=4)


# The runbook begins with the playbook of default, and roles ends with its checks.
@pytest.mark.parametrize("scenario", ["roles", pytest.param("default", marks=pytest.mark.slow)])
def test_scenario(scenario, pool, tmp_path):
    assert " passed" in "".join(molecule(scenario, tmp_path, "test"))
    assert not pool.exists
