# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: _download
short_description: Private - a URL apart from its credentials
description:
  - Gives what C(ansible.builtin.get_url) needs, or explains its error without any secret of the
    URL. Any version may change this.
options:
  _terms:
    description: The URL.
    required: true
  error:
    description: What the module has said.
    type: str
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils.inventory.download_url import download_options, download_problem


class LookupModule(LookupBase):
    def run(self, terms: Any, variables: Any = None, **options: Any) -> list[Any]:
        if "error" in options:
            return [download_problem(str(url), str(options["error"])) for url in terms]
        return [download_options(str(url)) for url in terms]
