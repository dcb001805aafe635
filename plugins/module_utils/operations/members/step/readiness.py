# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says why nodes are not ready: by their own components, and by the load of their hosts."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ....api.client import Client, Endpoint, EndpointTrouble
from ....api.management.api import API
from ....api.reading import read
from ....basics.causes import in_words
from ....basics.errors import AetherError
from ....basics.findings import LABEL, Finding, about
from ...session import Session

SUMMARY = "lifecycle"  # a component that is down whenever the node is not ready
OF_NETWORK = frozenset({"consensus", "quorum"})
CHECK_NETWORK = "Check the network between the hosts with the playbook preflight."
BUSY = "A node that starts on busy processors can stay unready for minutes, so lower that load."


def why_unready(session: Session, names: Collection[str]) -> str:
    """Ask these nodes and their hosts, and return sentences for an error."""
    findings = [_of_node(session, name) for name in names]
    return " ".join(filter(None, [in_words(findings), *_of_load(session, names)]))


def _of_node(session: Session, name: str) -> Finding:
    try:
        failing = session.ask(name, _read_failing_components)
    except (AetherError, EndpointTrouble):
        return about(name, "not_present", "the node does not answer. Its journal says why.", LABEL)
    if not failing:
        return about(name, "not_present", "the node names no cause. Read its journal.", LABEL)
    components = ", ".join(f"{component} ({detail})" for component, detail in failing.items())
    remedy = "" if OF_NETWORK.isdisjoint(failing) else CHECK_NETWORK
    return about(name, "not_present", f"the node waits for {components}.", LABEL, remedy=remedy)


def _read_failing_components(client: Client, endpoint: Endpoint) -> dict[str, str]:
    """Map each component that is down to the node's reason."""
    answer = read(client, endpoint, API.HEALTH, accept=(200, 503))
    return {
        component.sentence("name"): component.sentence("detail")
        for component in answer.objects("components")
        if component.text("status") != "UP" and component.text("name") != SUMMARY
    }


def _of_load(session: Session, names: Collection[str]) -> Iterator[str]:
    """Yield the load of the hosts that tell it, and advice if one is busy."""
    loads = []
    is_busy = False
    for name in names:
        host = session.host_of_member(name) if session.host_of_member else None
        result = host.run("_aether_service", {"node_id": name, "timeout": 0}) if host else {}
        start = result.get("start") or {}
        if "load" in start:
            loads.append(f"{start['load']:.1f} on the {start['cores']} cores of {name}")
            is_busy = is_busy or start["load"] > start["cores"]
    if loads:
        yield f"The load average is {', '.join(loads)}."
    if is_busy:
        yield BUSY
