# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_settings: lists, sets and removes configuration overrides and logging levels.

The product keeps both in the cluster. An override counts more than the configuration file.
"""

from __future__ import annotations

import re
from typing import Any

from ...api.client import Client, Endpoint, Write
from ...api.untrusted import printable
from ...basics.errors import AetherError, Data, Options
from ...basics.options import options
from ...host.config.configuration import ACCESS, ACCESS_IN_FILE, is_hidden
from ..session import Session
from ..via_leader import bad_input
from .for_all import HIDDEN, SPEC, Shown, set_for_all

ARGUMENT_SPEC = {
    "config": {"type": "dict", "default": {}, "no_log": False},
    **options(logging={}, node=str),
    **SPEC,
}
LEVELS = "TRACE|DEBUG|INFO|WARN|ERROR|FATAL|OFF"
VALID = re.compile(r"(config [\w$][\w.$:-]*=.+|logging [\w$][\w.$:-]*=(%s|None))" % LEVELS, re.S)
FOR_ONE_NODE = (
    "Aether keeps an override for one node only as long as its process, and does not show it. Put"
    " it into aether_config of that host, and run rolling_restart."
)


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``cannot``, and those of set_for_all."""
    if params["node"]:
        raise AetherError("cannot", FOR_ONE_NODE)
    wanted = _wanted(params)
    dialect = session.dialect

    def read(client: Client, member: Endpoint) -> Shown:
        config = dialect.overrides(client, member)
        shown: Data = {"config": config, "logging": dialect.levels(client, member)}
        return {
            "%s %s" % (kind, name): HIDDEN if value is None else value
            for kind, values in shown.items()
            for name, value in values.items()
        }

    def request(setting: str, value: Any) -> Write:
        kind, _space, name = setting.partition(" ")
        if kind == "logging":
            return dialect.set_level(name, value) if value else dialect.forget_level(name)
        if value:
            return dialect.set_override(name, value)
        return dialect.forget_override(name)

    return set_for_all(session, read, wanted, request, _described)


def _described(shown: Shown) -> Shown:
    settings: dict[str, Shown] = {"config": {}, "logging": {}}
    for setting, value in shown.items():
        kind, _space, name = setting.partition(" ")
        is_secret = value == HIDDEN or kind == "config" and is_hidden(name)
        settings[kind][printable(name)] = None if is_secret else value
    return {"settings": settings}


def _wanted(params: Options) -> Shown:
    """The wanted settings. Raises AetherError for wrong ones."""
    wanted = {}
    for name, value in params["config"].items():
        text = str(value).lower() if isinstance(value, bool) else str(value)
        wanted["config %s" % name] = None if value is None else text
    for name, value in params["logging"].items():
        # YAML reads the level OFF as false.
        wanted["logging %s" % name] = "OFF" if value is False else value and str(value).upper()
    # GET /api/config would show them, and so hide that protected routes are open.
    if any(params["config"].get(name) is not None for name in ACCESS):
        raise bad_input([ACCESS_IN_FILE])
    is_valid = all(VALID.fullmatch("%s=%s" % entry) for entry in wanted.items())
    has_many = any(isinstance(value, (dict, list)) for value in params["config"].values())
    if not is_valid or has_many:
        text = (
            "'config' needs a single value for each name, as in app.greet.text: Hello, and"
            " 'logging' one of %s. Null removes a setting."
        )
        raise bad_input([text % LEVELS])
    return wanted
