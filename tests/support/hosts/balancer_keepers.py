# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keepers that tell what their load balancers have asked."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace

from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Endpoint
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.balancers import (
    Balancer,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.step import (
    balancer,
)

THREE = ["n1", "n2", "n3"]
USING = Balancer("lb", interval=0.01, silent_for=0.0, passed=True, in_a_row=9)
OUT = replace(USING, passed=False)


class Keepers:
    """``seen``: the balancers of each member. Those that check n2 notice its mark at once."""

    def __init__(self, folder):
        self.seen = {member: [USING] for member in THREE}
        self.marks = []
        self.session = SimpleNamespace(
            endpoints=[Endpoint("http://127.0.0.1:1", member) for member in THREE],
            folder=folder,
            check_mode=False,
            say=lambda _line: None,
            on_host=self.on_host,
        )

    def ask(self, endpoints, _port):
        members = [e.name for e in endpoints if e.name in self.seen]
        return {member: {each.name: each for each in self.seen[member]} for member in members}

    def on_host(self, _module, options):
        self.marks.append("touch" if "text" in options["notes"][-1] else "absent")
        if self.marks[-1] == "touch" and "n2" in self.seen:
            own = self.seen["n2"]
            self.seen["n2"] = [replace(b, passed=False) if b.is_checking else b for b in own]
        return {"changed": True}

    def outcome(self, state, wait=True, new=False, **settings):
        """The code of the error, or "ok"."""
        graceful = {"mark": "/mark", "keeper_port": 9186, **settings}
        params = {"name": "n2", "state": state, "graceful": graceful, "wait": wait, "new": new}
        try:
            balancer.run({"notes": [], **params}, self.session)
        except AetherError as error:
            self.session.say(error.message)
            return error.kind
        return "ok"
