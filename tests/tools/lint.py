# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""ansible-lint with one process for all syntax checks. It takes the options of ansible-lint.

By itself, it starts ansible-playbook for each playbook and role, and again for each imported
playbook: three quarters of its time. If the joint check fails, it does so to name the file.
"""

from __future__ import annotations

import json
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

from ansible_compat.runtime import Runtime
from ansiblelint.__main__ import _run_cli_entrypoint
from ansiblelint.file_utils import Lintable
from ansiblelint.runner import Runner

# Private, so a later ansible-lint may lack it. That one runs as it is.
check_each = getattr(Runner, "_map_syntax_check_workers", None)
check_import = Runtime.has_playbook
valid_playbooks: set[Path] = set()


def check_all(runner: Runner, worker: object, files: Sequence[Lintable]) -> list:
    playbooks = [file.path.resolve() for file in files if file.kind == "playbook"]
    roles = [file.path.resolve() for file in files if file.kind == "role"]
    tasks = [{"ansible.builtin.import_role": {"name": str(role)}} for role in roles]
    with tempfile.NamedTemporaryFile("w", suffix=".yml") as play:
        json.dump([{"hosts": "localhost", "tasks": tasks}], play)
        play.flush()
        command = ["ansible-playbook", "--syntax-check", play.name, *playbooks]
        done = subprocess.run(command, env=runner.app.runtime.environ, capture_output=True)
    if done.returncode:
        return check_each(runner, worker, files)
    valid_playbooks.update(playbooks)
    return []


def has_playbook(runtime: Runtime, playbook: str, **options: object) -> bool:
    return Path(playbook).resolve() in valid_playbooks or check_import(runtime, playbook, **options)


if __name__ == "__main__":
    if check_each:
        Runner._map_syntax_check_workers = check_all
        Runtime.has_playbook = has_playbook
    _run_cli_entrypoint()
