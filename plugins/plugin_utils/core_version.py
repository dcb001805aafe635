# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses an ansible-core that is too old. Ansible itself only warns, and goes on."""

from __future__ import annotations

import sys

from ansible.release import __version__

from ..module_utils.basics.errors import with_code

OLDEST = (2, 18)  # requires_ansible in meta/runtime.yml


def too_old(version: str = __version__) -> str:
    """The sentence for the user. Empty if the version is supported."""
    if tuple(int(part) for part in version.split(".")[:2]) >= OLDEST:
        return ""
    text = (
        "This is ansible-core %s, and the collection pragmatica.aether needs %d.%d or newer. No"
        " changes were made. Install it into a virtual environment: python3 -m venv ~/aether &&"
        " ~/aether/bin/pip install ansible-core"
    )
    if sys.version_info < (3, 11):
        text += ". It needs Python 3.11 or newer"
    return with_code(text % (version, *OLDEST), "old_ansible")
