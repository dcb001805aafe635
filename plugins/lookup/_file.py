# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: _file
short_description: Private - the absolute path of a file on the controller
description:
  - Looks in the working directory, and then beside the user's role or playbook and in its C(files).
    Any version may change this.
options:
  _terms:
    description: The path as the user has written it.
    required: true
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

import os
from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils.inventory.paths import located


class LookupModule(LookupBase):
    def run(self, terms: Any, variables: Any = None, **options: Any) -> list[str]:
        paths = (os.path.expanduser(located(str(term or ""))) for term in terms)
        return [os.path.realpath(path) if path else "" for path in paths]
