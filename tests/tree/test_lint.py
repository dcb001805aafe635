# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""ansible-lint, through tests/tools/lint.py."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PLAY = """---
- name: Do nothing
  hosts: localhost
  tasks:
    - name: Say nothing
      ansible.builtin.debug:
      no_such_keyword: true
"""


def lint(folder):
    options = ["--profile", "production", "--offline", "--nocolor", "-q"]
    command = [sys.executable, ROOT / "tests/tools/lint.py", *options]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True)
    return done.returncode, done.stdout[-4000:] + done.stderr[-2000:]


@pytest.mark.timeout(0)  # it only computes, with the processor time that other parts leave
def test_ansible_lint_is_clean_at_profile_production():
    # Asked where the clone lies as a collection, for that is where its own names resolve.
    code, output = lint(ROOT / ".dev/collections/ansible_collections/pragmatica/aether")
    assert code == 0, output


@pytest.mark.slow
def test_a_failed_syntax_check_names_its_file(tmp_path):
    (tmp_path / "playbooks").mkdir()
    (tmp_path / "playbooks/broken.yml").write_text(PLAY, encoding="utf-8")
    code, output = lint(tmp_path)
    assert code != 0
    assert "syntax-check" in output
    assert "broken.yml" in output
