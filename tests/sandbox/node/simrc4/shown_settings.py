# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The configuration of a node, as its API shows it."""

from __future__ import annotations

import re

HIDDEN = "***REDACTED***"
SENSITIVE = re.compile("password|secret|key|token")  # in the name of a value that is hidden


def shown_configuration(document, environ) -> dict[str, str]:
    """The configuration as dotted keys. Secrets are hidden in values, but not in names."""
    shown: dict[str, str] = {}

    def walk(prefix, value):
        if isinstance(value, dict):
            for key, inner in value.items():
                walk(prefix + [key], inner)
        elif isinstance(value, list):
            shown[".".join(prefix)] = "[%s]" % ", ".join(map(str, value))
        else:
            shown[".".join(prefix)] = str(value).lower() if isinstance(value, bool) else str(value)

    walk([], document)
    # A variable wins over the file, and each "_" in its name becomes a dot.
    for variable, value in environ.items():
        if variable.startswith("AETHER_") and not variable.startswith("AETHER_SIM_"):
            shown[variable[len("AETHER_") :].lower().replace("_", ".")] = value
    return {
        name: HIDDEN if SENSITIVE.search(name.lower()) else value for name, value in shown.items()
    }
