# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scales a slice with the program of the runbook, for an API that cannot do it."""

from __future__ import annotations

import subprocess
from urllib.parse import urlsplit

from ...basics.errors import AetherError
from ...basics.waiting import SOON, Polled
from ..session import Session
from ..through import able

ENDS_WITHIN = 30.0  # seconds
SHOWS_AFTER = 3.0  # seconds to find out whether a command that failed was applied anyway


def scale_with_program(session: Session, program: str, artifact: str, instances: int) -> str:
    """Returns what the program says. Its exit code is unreliable, so the members' views decide.

    It is never repeated: it may have been applied although it failed.
    """
    member, line = able(session)[0], "blueprint update %s --instances=%d" % (artifact, instances)
    words = [program, "--host", urlsplit(session.endpoint_of(member).url).netloc, "-c", line]
    action = {"method": "CLI", "path": line, "node": member, "why": "scale " + artifact}
    session.actions.append(dict(action, sent=not session.check_mode))
    if session.check_mode:
        return ""
    try:
        # AnsibleModule.run_command does not exist in Ansible's own process.
        done = subprocess.run(  # pylint: disable=ansible-bad-function
            words,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            timeout=ENDS_WITHIN,
            check=False,
        )
    except subprocess.TimeoutExpired as error:
        return str(error)  # it may have been applied
    except OSError as error:
        text = (
            "The program '%s' cannot be started where the task runs (%s). Install it there, or set"
            " its path with the option 'cli'."
        )
        raise AetherError("no_cli", text % (program, error)) from error
    said = " ".join(done.stdout.decode("utf-8", "replace").split())[-300:]
    before = session.last.layout.hosts.get(artifact)

    def changed() -> Polled:
        look = session.observe()
        return bool(look.reliable) and look.layout.hosts.get(artifact) != before, said

    is_bad = done.returncode or said.lower().startswith("error")
    if is_bad and not session.wait(changed, SHOWS_AFTER, longest_pause=SOON).met:
        text = "%s says (exit code %d): %s" % (" ".join(words), done.returncode, said)
        raise AetherError("write_failed", text, node=member)
    return said
