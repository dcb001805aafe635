# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A rehearsal on a new host leaves nothing there, however it ends."""

from __future__ import annotations

import pytest
from lab import Lab

WITH_SUDO = {"hosts": ["n1"], "ansible_user": "ansible"}
LEFT = """
find /run /tmp ~/.ansible ~ansible/.ansible -maxdepth 2 \\
  -name '*aether-rehearsal*' -o -name 'ansible*payload*' -o -name 'ansible-tmp*'
systemctl list-units --all --no-legend 'aether-rehearsal*'; pgrep --uid nobody
"""


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    with Lab("rehearsal", ["n1"], tmp_path_factory.mktemp("rehearsal")) as made:
        yield made


def is_clean(lab):
    return not lab.shell("n1", LEFT, check=False)


def test_the_simulated_node_passes(lab):
    assert "does all that was tried" in lab.play("rehearse", **WITH_SUDO).text
    assert is_clean(lab)


def test_a_host_without_git_is_refused(lab):
    lab.shell("n1", "mv /usr/bin/git /usr/bin/git.away")
    result = lab.play("rehearse", ok=False, **WITH_SUDO)
    lab.shell("n1", "mv /usr/bin/git.away /usr/bin/git")
    assert "Install git" in result.text and "[no_git]" in result.text
    assert is_clean(lab)


def test_a_rehearsal_that_is_killed_leaves_nothing(lab):
    def kill_beside_a_node(process):
        lab.wait(lambda: lab.succeeds("n1", "pgrep --uid nobody --full node-id=n2"), "a node")
        process.kill()

    assert lab.play_until("rehearse", "PLAY [", kill_beside_a_node, **WITH_SUDO).code != 0
    lab.wait(lambda: is_clean(lab), "all to be gone", 30)
