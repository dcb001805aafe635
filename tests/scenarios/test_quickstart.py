# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""bin/quickstart as a newcomer types it, with what it says to try next."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import hosts as sandbox
import pytest
from quickstart import FIVE_HOSTS, HOME, POOL

ROOT = Path(__file__).resolve().parents[2]


def run(command: str) -> str:
    done = subprocess.run(
        command,
        shell=True,
        cwd=ROOT,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    assert done.returncode == 0, "%s\n%s" % (command, done.stdout[-6000:])
    return done.stdout


@pytest.fixture(autouse=True)
def taken_down():
    if sandbox.Pool(POOL).exists:
        pytest.fail("This test would remove your quickstart. Run bin/quickstart --down first.")
    yield
    run("bin/quickstart --down")
    assert not sandbox.Pool(POOL).exists
    assert not HOME.exists()
    assert "quickstart" not in run("ip netns list")


@pytest.mark.slow  # the runbook in Molecule has the same playbooks
def test_from_nothing_to_five_under_traffic_and_again():
    first = run("ANSIBLE_STDOUT_CALLBACK=pragmatica.aether.progress bin/quickstart")
    assert "5 of 5 healthy" in first and "There is a downtime" not in first, first
    # The number of reminders depends on the speed of the machine.
    lines = [line for line in first.splitlines() if not line.startswith("    Still running")]
    assert "Warning" not in first and len(lines) <= 80, first
    failed, sent = re.match(r"(\d+) of (\d+) requests failed", first.splitlines()[-1]).groups()
    assert int(failed) == 0 and int(sent) > 100, first
    assert FIVE_HOSTS.stat().st_mode & 0o077 == 0, "others can read the secret"
    shares = re.findall(r"^Requests served .*", first, re.M)
    before, after = (len(re.findall(r"app-\d [1-9]\d*%", line)) for line in shares)
    assert before == 3 and after >= 4, shares  # each slice runs on 80% of the members

    stop, status, site = re.findall(r"^    (.*)", first.partition("Try next")[2], re.M)
    activate = ". .dev/venv/bin/activate; "
    run(activate + stop)
    assert site in run(activate + status), "the command that fixes it"
    run(activate + site)

    again = run("bin/quickstart")
    assert "there is one already" in again
    changed = re.findall(r"^app-\d .*?changed=(\d+).*?failed=(\d+)", again, re.M)
    assert changed == [("0", "0")] * 5, again[-6000:]
