# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Renders the units in roles/*/templates, for the tasks that write them and for drift.

This is plain Jinja. Ansible's templating would follow the user's ansible.cfg, and could take a
value for a template.
"""

from __future__ import annotations

import re
from typing import Any

from jinja2 import Environment, FileSystemLoader, StrictUndefined
from jinja2.runtime import Context

from ...module_utils.host.system.systemd import arguments, plain_value
from ..inventory.paths import ROOT
from ..inventory.variables import Variables, options, value_of

UNIT = "/etc/systemd/system/%s.service"
HARDENING = "aether_service/templates/hardening.j2"
CONTINUATION = re.compile(r" *(\\\n *)+")


class Settings(Context):
    """Gives a unit each declared variable that it names, in its type or with its default."""

    def resolve_or_missing(self, key: str) -> Any:
        if key not in options():
            return super().resolve_or_missing(key)
        value = value_of(key, self.parent["variables"])
        if value and not isinstance(value, (list, dict)):
            plain_value(value, key)
        return value


def role_templates() -> Environment:
    """Return an environment that finds ROLE/templates/NAME, and treats lines as Ansible does."""
    return Environment(
        loader=FileSystemLoader(ROOT / "roles"),
        undefined=StrictUndefined,
        trim_blocks=True,
        keep_trailing_newline=True,
        auto_reload=False,
    )


def _compiled_units() -> Environment:
    templates = role_templates()
    templates.context_class = Settings
    templates.filters["arguments"] = arguments
    templates.get_template(HARDENING)
    for path in ROOT.glob("roles/*/templates/*.service.j2"):
        templates.get_template(str(path.relative_to(ROOT / "roles")))
    return templates


UNITS = _compiled_units()  # once here: Ansible forks a process from this one for each task


def unit(template: str, variables: Variables, **fields: Any) -> str:
    """Render a unit, with each setting on one line. ``fields``: what is no variable.

    Raises ValueError for a variable that systemd would change.
    """
    text = UNITS.get_template(template).render(fields, variables=variables)
    return CONTINUATION.sub(" ", text)
