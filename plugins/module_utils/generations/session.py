# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A session that finds out which generation of Aether its members are."""

from __future__ import annotations

from dataclasses import replace

from ..api.client import Endpoint, EndpointTrouble
from ..api.node_release import shown_by
from ..basics.errors import AetherError
from ..basics.release import ALPHA, RC4
from ..cluster.plan import Step
from ..operations import session
from ..operations.generation import Generation
from .alpha import advice as alpha_advice
from .alpha import members as alpha_members
from .alpha import slice_rules as alpha_rules
from .alpha import slices as alpha_slices
from .alpha.dialect.api import v1
from .alpha.dialect.runbook import runbook
from .alpha.runbook_program import RunbookSlices
from .nodes import NODES
from .rc4 import advice as rc4_advice
from .rc4 import members as rc4_members
from .rc4 import slice_rules as rc4_rules
from .rc4 import slices as rc4_slices
from .rc4.api import rc4
from .rc4.backup import Backup

APRIL: Generation[session.Session] = Generation(
    name=ALPHA,
    api=v1,
    members=alpha_members.Members(),
    slices=alpha_slices.Slices,
    slice_rules=alpha_rules.SliceRules,
    advice=alpha_advice.Advice(),
    node=NODES[v1.NAME],
)
# By the option ``api``. In a tie, the first one is taken.
GENERATIONS = {
    v1.NAME: APRIL,
    runbook.NAME: replace(APRIL, api=runbook, slices=RunbookSlices, node=NODES[runbook.NAME]),
    rc4.NAME: Generation(
        name=RC4,
        api=rc4,
        members=rc4_members.Members(),
        slices=rc4_slices.Slices,
        slice_rules=rc4_rules.SliceRules,
        advice=rc4_advice.Advice(),
        node=NODES[rc4.NAME],
        backup=Backup(),
    ),
}
OF_RELEASES = {ALPHA: v1.NAME, RC4: rc4.NAME}


class Session(session.Session):
    def recognise(self) -> Generation:
        """With ``api: auto``, the one with the most nodes.

        If no endpoint answers, that is v1, and later reads report the errors. Raises AetherError
        (``unknown_api``) if all endpoints answer, but with no known dialect.
        """
        step = Step.from_data(self.params.get("step") or {})
        if step.seats:  # no member may run that shows it
            return GENERATIONS[rc4.NAME]
        api = self.params.get("api") or "auto"
        if api != "auto":
            return GENERATIONS[api]
        found = self.client.ask_all(self._dialect_of)
        if set(found) == {""}:
            text = (
                "No answer is from Aether. Check that the endpoints (%s) have the management ports."
            )
            urls = [endpoint.url for endpoint in self.endpoints]
            raise AetherError("unknown_api", text % ", ".join(urls), endpoints=urls)
        return GENERATIONS[max(GENERATIONS, key=found.count)]

    def generation_named(self, name: str) -> Generation:
        is_other = name in OF_RELEASES and name != self.generation.name
        return GENERATIONS[OF_RELEASES[name]] if is_other else self.generation

    @staticmethod
    def with_api(name: str) -> Generation:
        return GENERATIONS.get(name, GENERATIONS[v1.NAME])

    def _dialect_of(self, endpoint: Endpoint) -> str | None:
        """Empty for an unknown dialect, None if the endpoint does not show one.

        A node that shows no release is asked for ``/health``. v1 has its own error text for that,
        and the runbook's API answers with its quorum.
        """
        try:
            release = shown_by(self.client, endpoint)
            if release:
                return OF_RELEASES.get(release.generation, "")
            answer = self.client.read(endpoint, "/health", accept=(200, 404, 503), retries=0)
        except EndpointTrouble as error:
            return "" if error.trouble.kind == "not_aether" else None
        return next((api.NAME for api in (v1, runbook) if api.recognise(answer)), "")
