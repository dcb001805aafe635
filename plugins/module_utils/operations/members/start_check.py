# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_start_check of release 0.1.0: what aether_node checks after each start, alone."""

from __future__ import annotations

from ...basics.errors import AetherError, Data, Options
from ...basics.options import options, required
from ..session import Session, common_result
from .start import ANSWER_TIMEOUT, verify_start

ARGUMENT_SPEC = {
    "keys_configured": {"type": "bool", "default": False, "no_log": False},
    **required(name="str", start="dict"),
    **options(peers=[], release="", banner="", cluster_port=8090, tls=False),
    **options(timeout=ANSWER_TIMEOUT),
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``bad_start`` with all findings."""
    name, start = params["name"], params["start"]
    if "running" not in start:
        text = "Option 'start' must be the value 'start' in the result of aether_service."
        raise AetherError("bad_input", text)
    names = ("peers", "release", "banner", "cluster_port", "tls")
    wanted = {"keys": params["keys_configured"], **{name: params[name] for name in names}}
    answered = verify_start(session, name, start, wanted, params["timeout"])
    text = "%s runs with the configuration that it was given, as %s."
    text = text % (name, "it answers" if answered else "its journal shows")
    return common_result(session, None, msg=text, node={"id": name}, findings=[], answered=answered)
