# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What operations ask of a generation of Aether. generations/ has the answers."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from typing import TYPE_CHECKING, Generic, Protocol, TypeVar

from ..api.management.api import Api
from ..basics.errors import Data, Options
from ..basics.findings import Finding
from ..cluster.applications.blueprints import Blueprint, Document
from ..cluster.applications.delivery import Delivery, Sections
from ..cluster.applications.extra_instances import Extra
from ..cluster.applications.libraries import Library
from ..cluster.applications.needs import Manifest, MemberSettings, Needs
from ..cluster.applications.routes import Routing
from ..cluster.applications.slice_plan import Outcome, Policy, SlicePlan
from ..cluster.look import Look
from ..cluster.members.host import Host
from ..cluster.members.plan import Plan, Step, Want
from ..cluster.members.serving_capacity import Room
from ..cluster.model import Trouble, View
from ..host.config.node import Node
from ..host.jars.archive import Jar
from ..saving import difference
from ..saving.saved import Saved
from ..saving.state import State

if TYPE_CHECKING:
    from .status.attention import Advice

# A session holds its generation, so this file cannot import its class.
Session_contra = TypeVar("Session_contra", contravariant=True)


class Members(Protocol[Session_contra]):
    """How the members change, and what repairs a cluster."""

    def order(self, look: Look, want: Want) -> Plan:
        """Which node changes when, from the members as they run now to the requested change."""

    def with_peer_lists(
        self, steps: Sequence[Step], look: Look, hosts: Sequence[Host], replaced: str
    ) -> Iterator[Step]:
        """Each with the peer list that its node starts with. ``replaced``: Want.replace."""

    def change(self, params: Options, session: Session_contra) -> Data:
        """Start, restart or stop one member. ``params`` and the result are those of aether_node."""

    def drain(self, params: Options, session: Session_contra) -> Data:
        """``params`` and the result are those of aether_drain."""

    def delivery(self, session: Session_contra, routing: Routing) -> Delivery:
        """Find what keeps messages from the slices of the last look."""

    def once_drained(
        self, session: Session_contra, look: Look, members: Sequence[str]
    ) -> list[str]:
        """Find those of these running members that were drained since their start."""

    def refused_drains(
        self, session: Session_contra, look: Look, steps: Sequence[Step], hosts: Sequence[Host]
    ) -> list[Finding]:
        """Find why a drain would be refused that one of these steps must not do without."""

    def undrained_stops(
        self, session: Session_contra, steps: Sequence[Step], hosts: Sequence[Host]
    ) -> dict[str, bool]:
        """Find the members whose graceful steps may give up the drain. True if that is certain."""

    def stuck(self, look: Look) -> str | None:
        """The member whose restart would give the cluster a leader."""

    def worth_restarting(self, members: Iterable[str]) -> list[str]:
        """Keep those of these stuck members whose restart a task may advise or make."""

    def restarts_for_slices(self, session: Session_contra) -> list[str]:
        """Find the members whose restart brings back instances that the last look lacks."""

    def staying_down(self, ended: Iterable[str]) -> set[str]:
        """Keep those of these nodes that nothing starts again by itself."""

    def probe_connections(self, session: Session_contra, look: Look) -> None:
        """Make the members notice soon which nodes are gone. They may then hide the state."""

    def may_still_form(self, look: Look) -> bool:
        """Whether nodes without a cluster are worth waiting for, before a plan restarts them."""

    def refusals(self, want: Want) -> list[Finding]:
        """Find why such a change is impossible, whatever the members show."""

    def start_missing(self, session: Session_contra, look: Look) -> list[str]:
        """Start instances that the product has given up. Returns a sentence for each slice."""

    def lowered_counts(self, session: Session_contra) -> list[str]:
        """A sentence for each slice whose number of instances a drain has left lowered."""

    def data_findings(
        self, session: Session_contra, look: Look, stopping: Sequence[str]
    ) -> list[Finding]:
        """Find partitions that lack a good copy. With ``stopping``, those that forbid that stop.

        A finding has a ``play`` if the restart of its member cures it.
        """

    def data_names(self, session: Session_contra, look: Look) -> list[str] | None:
        """Name the keyspaces, streams and topics in the nodes. None if no member tells them."""

    def downgraded(self, session: Session_contra) -> dict[str, str]:
        """Slices in whose place the product has started a former version -> a sentence."""


class Slices(Protocol):
    """How the slices of a session's cluster change.

    What a user requests is a ``rollout`` or a ``restoration``. ``apply``, ``scale`` and ``delete``
    are steps inside one, such as those of a rollback: they plan, send, wait, and raise AetherError.
    """

    def rollout(self, plan: SlicePlan) -> Rollout:
        """Prepare a requested change. Nothing is sent yet."""

    def restoration(self, saved: Saved) -> Restoration:
        """Prepare the restore of the slices of a saved state."""

    def apply(self, blueprint: Blueprint, policy: Policy) -> Outcome:
        """Make the cluster run this blueprint."""

    def scale(self, artifact: str, instances: int, policy: Policy) -> Outcome:
        """Set the count of one slice."""

    def delete(self, identity: str, policy: Policy) -> Outcome:
        """Remove a blueprint with its slices."""

    def lower_where_easy(self, counts: Mapping[str, int], leaving: Collection[str]) -> None:
        """Lower counts as far as no instance has to move. No member in ``leaving`` is drained."""

    def hold_counts(self, counts: Mapping[str, int]) -> tuple[list[str], list[str]]:
        """Keep the autoscaler from going below these counts. Returns remarks, and warnings."""

    def unheld_counts(self, counts: Mapping[str, int]) -> list[Finding]:
        """Find those of these counts below which the autoscaler may still go."""

    def doubled_by(self, counts: Mapping[str, int]) -> set[str]:
        """Find the slices with one instance that need a second one on the way to these counts."""

    def make_room(self, room: Room) -> set[str]:
        """Lower counts for all drains of a removal. Returns the leaving members that it drained."""

    def pin_counts(self, blueprint: Blueprint, counts: Mapping[str, int]) -> Blueprint:
        """Return a running blueprint so that sending it again keeps these scaled counts."""

    def repair_routes(self) -> list[str]:
        """Make every route reachable, and return remarks. Raises AetherError (``lost_routes``)."""

    def extra_instances(self) -> dict[str, Extra]:
        """Read the slices that have more instances than wanted, for the sake of routes."""

    def proven_starts(self, views: Sequence[View]) -> set[tuple[str, str]]:
        """Find (artifact, node) of instances on these members that run, whatever entries say."""


class Rollout(Protocol):
    """One planned change, from its first write until every route is reachable again."""

    @property
    def outcome(self) -> Outcome:
        """What has come of it so far."""

    def guarding_routes(self) -> AbstractContextManager[None]:
        """Stand around the change and its rollback. Raises AetherError at the end of the block."""

    def carry_out(self) -> Outcome:
        """Send the plan, and wait for it. The caller rolls a failure back."""

    def start_stand_in(self, previous: Blueprint | None, jars: JarStore) -> None:
        """Let a copy of the previous version serve during the change, where that is possible."""

    def stop_stand_in(self, previous: Blueprint | None) -> None:
        """Remove that copy, if it runs."""

    def retire(self, previous: Blueprint | None) -> None:
        """Wait until only the new version answers."""

    def member_to_restart(self) -> str:
        """Name a member after whose restart extra instances can go. Empty if there is none."""


class Restoration(Protocol):
    """The steps of a saved state. They are sent together, so that all slices start at once."""

    def rounds(self, steps: Sequence[difference.Step]) -> Iterator[Sequence[difference.Step]]:
        """Group the steps. The caller sends a round, and waits, before it takes the next."""

    def send(self, step: difference.Step, now: State, write: Callable[[], object]) -> None:
        """Call ``write`` when it is safe, or reach the same in another way."""

    def watch(self, look: Look, pending: Collection[str]) -> bool:
        """Follow the wait, and return True to end it. ``pending``: empty when all slices run."""

    def finish(self) -> list[str]:
        """Return remarks. Raises AetherError (``lost_routes``)."""


class JarStore(Protocol):
    """The JARs where the members look for them (applications/jars.py)."""

    def read(self, artifact: str) -> Jar:
        """Get a JAR. Empty if it is nowhere."""

    def store_changed(self, artifact: str, jar: Jar, entry: str, old: str, new: str) -> None:
        """Put a copy of a JAR, with another text in one entry, where every member finds it."""


class SliceRules(Protocol):
    """What a plan must know about the product and the members of a session. Nothing here writes."""

    def owners(
        self, documents: Sequence[Document], identity: str, running: Collection[str]
    ) -> Sequence[Document]:
        """Leave out the blueprints whose slices the blueprint ``identity`` would take over."""

    def leftovers(self, documents: Sequence[Document], blueprint: Blueprint) -> list[str]:
        """List other versions that must be deleted before this one gets its slices."""

    def own_minimum(self, artifact: str) -> int | None:
        """Find a slice's minimum before the autoscaler or a count raised it. None if forgotten."""

    def role_for(self, plan: SlicePlan) -> str:
        """Name the role that an API key needs for this change, and for its rollback."""

    def member_settings(self) -> tuple[list[MemberSettings], dict[str, Trouble]]:
        """Read the settings of the reliable members, and why some do not tell them."""

    def repositories(self, members: Sequence[str]) -> list[str]:
        """Read where the first of these members that tells it looks for JARs. Empty if unknown."""

    def unmet_needs(self, needs: Needs, jars: JarStore) -> list[Finding]:
        """Find why slices would not run on these members, or not be reached."""

    def newer_libraries(self, new: Sequence[Manifest], used: Iterable[Library]) -> list[Finding]:
        """Find slices that need another version of a library than the nodes have loaded."""

    def unfit_slices(self, new: Iterable[Manifest], active: Iterable[Manifest]) -> list[Finding]:
        """Find slices that this Aether version cannot run at all."""

    def lost_messages(self, replaced: Sections) -> list[str]:
        """Announce what the replacement of these subscribers costs."""

    def can_open_routes(self) -> bool:
        """Tell whether public access or [security.overrides] can leave a route unprotected."""

    def can_share_routes(self) -> bool:
        """Tell whether two slices may run whose routes match the same request."""

    def can_baseline(self) -> bool:
        """Tell whether a baseline can end a migration that has begun."""

    def unserved(self, replaced: Sequence[str], has_stand_in: bool) -> Sequence[str]:
        """Keep the slices whose requests are sure to fail while they are replaced."""


class Backup(Protocol[Session_contra]):
    """The product's own backup, from which a new cluster restores its state."""

    def is_enabled(self, session: Session_contra) -> bool:
        """False also if the task cannot tell."""

    def wait_until_restored(self, session: Session_contra, timeout: float) -> None:
        """Wait until the cluster takes writes. Raises AetherError."""


@dataclass(frozen=True)
class Generation(Generic[Session_contra]):
    """``name``: as basics/release.py calls it."""

    name: str
    api: Api
    members: Members[Session_contra]
    slices: Callable[[Session_contra], Slices]
    slice_rules: Callable[[Session_contra], SliceRules]
    advice: Advice
    node: Node
    backup: Backup[Session_contra] | None = None
