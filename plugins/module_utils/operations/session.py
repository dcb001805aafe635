# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The connection of an operation to a cluster: its members, their answers, and the writes.

An operation is a function ``run(params, session) -> result``. It raises AetherError. This module
does not use Ansible.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Callable, NamedTuple

from ..api.client import Client, Endpoint, EndpointTrouble
from ..api.connection import CONNECTION_SPEC
from ..api.deadlines import leave, within
from ..api.endpoints import parse_endpoints
from ..api.management.api import API, Api
from ..api.node_release import refusal_of, releases_of
from ..api.routing import OUT_OF_REACH
from ..basics.errors import AetherError, Data, Options
from ..basics.release import Release, refusal
from ..basics.waiting import LONGEST_PAUSE, Polled, Purpose, Waited, wait_until
from ..cluster.applications.failures import Event
from ..cluster.entries import Entries
from ..cluster.look import Look, separate_clusters
from ..cluster.members.member_step import Graceful
from ..cluster.model import Trouble, View
from ..cluster.symptoms import COMPARISONS
from ..saving.blueprint_files import noted_ids
from .disks import Disks
from .history import History

SECOND_LOOK = 1.0
SHORTEST_LOOK = 1.0
# Options that are not for the client.
OWN_OPTIONS = {"endpoints", "members", "api"}
# Troubles of a node that may have another release: it answers, but not as expected.
UNEXPECTED = ("not_aether", "unauthorized", "error")

Question = Callable[..., Any]  # its first arguments are the client and an endpoint


class MemberHost(NamedTuple):
    """``run``: as ``Session.on_host``. ``graceful``: None if the member has no load balancer."""

    run: Callable[..., Data]
    graceful: Graceful | None
    data_dir: str = ""


@dataclass(eq=False)
class Session:
    """One operation on one cluster.

    ``params``: the module's parameters, with the connection options. ``check_mode``: nothing is
    written, and ``actions`` lists the writes. ``progress``: prints one line for the user.
    ``folder``: a folder on the controller that lasts as long as the play. ``disks``: the JARs on
    the hosts' disks (plugin_utils/hosts/disks.py); None without an inventory. ``on_host``: runs a
    module on the host of the task, ``(name, arguments) -> result``; None if there is no such host.
    ``watches``: go on beside a node whose release the collection cannot operate, while another
    member answers. Otherwise such a node ends the operation. ``presumes``: see Look.

    ``sought``: a node that the task names, where neither ``members`` nor the endpoints name any.
    ``history``:
    what was seen and waited for, where a task returns it. ``hanging``: members that hung when they
    were asked. They are asked last for the next thing. ``places``: the URL at which each member
    answered last. ``last``: the last look. Questions and writes go to its members.
    """

    params: Options
    check_mode: bool = False
    progress: Callable[[str], None] | None = None
    on_host: Callable[..., Data] | None = None
    folder: str | None = None
    disks: Disks | None = None
    from_host: Callable[[str, Path], None] | None = None  # fetches a file of the task's host
    host_of_member: Callable[[str], MemberHost | None] | None = None  # with an inventory
    transport: Any = None
    watches: bool = False
    presumes: bool = False
    sought: str = ""
    demanded: frozenset[str] = frozenset()  # members that must be in sync when another one stops
    history: History | None = None
    hanging: list[str] = field(default_factory=list)
    actions: list[Data] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)  # for the result of the task
    entries: Entries = field(default_factory=Entries)
    places: dict[str, str] = field(default_factory=dict)
    key_objections: dict[str, str] = field(default_factory=dict)  # by role; empty if the key has it

    def __post_init__(self) -> None:
        given = self.params.get
        self.endpoints = parse_endpoints(given("endpoints") or ())
        named = [e.name for e in self.endpoints if e.name]
        self.members: tuple[str, ...] = tuple(given("members") or named)
        if len(set(self.members)) < len(self.members) or not set(named) <= set(self.members):
            message = (
                "The options do not fit together. Each node is once in 'members'"
                f" ({', '.join(self.members)}), and 'endpoints' names only members"
                f" ({', '.join(named)})."
            )
            raise AetherError("bad_input", message)
        self.last = Look(self.members, ())
        names = {*CONNECTION_SPEC, "former_ports", "plain_members"} - OWN_OPTIONS
        options: Data = {n: given(n) for n in names if given(n) not in (None, "")}
        self.client = Client(
            self.endpoints, allow_writes=not self.check_mode, transport=self.transport, **options
        )
        self.client.names.update(self.members)

    def __enter__(self) -> Session:
        return self

    def __exit__(self, *unused: object) -> None:
        self.client.close()

    @property
    def dialect(self) -> Api:
        return API

    def endpoint_of(self, node: str) -> Endpoint:
        """The endpoint of ``node``, or where it has answered. Raises AetherError without one."""
        for endpoint in self.endpoints:
            if endpoint.name == node or endpoint.url == self.places.get(node):
                return replace(endpoint, name=endpoint.name or node)
        text = "%s has no endpoint. Add %s=http://HOST:PORT to 'endpoints'."
        raise AetherError("bad_input", text % (node, node))

    def ask(self, node: str, question: Question, *more: Any) -> Any:
        """What one member answers to a function of the API. Raises EndpointTrouble.

        A question may need many requests. Together they take no longer than reading a view.
        """
        with self.client.within(requests=2):
            return question(self.client, self.endpoint_of(node), *more)

    def ask_witness(self, question: Question, *more: Any) -> Any:
        """What the last look's witness says about applications. None without an answer."""
        if self.last.reliable:
            with suppress(EndpointTrouble):
                return self.ask(self.last.witness.id, question, *more)
        return None

    def events(self, blueprints: Sequence[str] = ()) -> list[Event]:
        """Of slices and blueprints, from all members that answered at the last look.

        ``blueprints``: ids that the cluster may have lost.
        """
        members = [self.endpoint_of(view.id) for view in self.last.answering]
        told = self.dialect.all_slice_events(self.client, members)
        return [*told, *(self.ask_witness(self._removals, blueprints) or ())]

    def events_after(self, moment: str) -> list[Event]:
        """What has happened to slices after the time of an event, as the leader tells it."""
        return self.ask_witness(self.dialect.slice_events, moment) or []

    def last_event_time(self) -> str:
        return max((event.at for event in self.events_after("")), default="")

    def _removals(self, client: Client, endpoint: Endpoint, ids: Sequence[str]) -> list[Event]:
        """Read why these blueprints are gone, and those whose files the cluster keeps."""
        noted = noted_ids(self.dialect.overrides(client, endpoint))
        return self.dialect.removals(client, endpoint, [*ids, *noted])

    def observe(self) -> Look:
        """Ask every endpoint at the same time."""
        self.client.names.add(self.sought)
        views = self.client.ask_all(lambda e: self.dialect.read_view(self.client, e))
        return self.gathered(self._with_releases(views))

    def _with_releases(self, views: list[View]) -> list[View]:
        """The views, of which those of other releases say so. Raises AetherError (``release``).

        Such a node has other paths. So only members with unexpected answers are asked.
        """
        odd = {v.endpoint for v in views if v.trouble and v.trouble.kind in UNEXPECTED}
        releases = releases_of(self.client, [e for e in self.endpoints if e.url in odd])
        if not (releases or self.places):
            _refuse_other_servers(views)
        found = {e: release for e, release in releases.items() if not release.is_operated}
        if not (self.watches and any(view.answers for view in views)):
            _refuse(found)
        why = {e.url: Trouble("release", refusal("It runs", r)) for e, r in found.items()}
        return [replace(v, trouble=why[v.endpoint]) if v.endpoint in why else v for v in views]

    def gathered(self, views: Sequence[View]) -> Look:
        """A look with these views, one for each endpoint."""
        ids = self.members or tuple(sorted({self.sought, *(v.node_id or "" for v in views)} - {""}))
        look = Look(ids, tuple(self.entries.corrected(views)), presumes=self.presumes)
        if self.history:
            self.history.saw(look)
        self.last = look
        self.places.update({view.id: view.endpoint for view in look.answering})
        return look

    def look(self, baseline: Sequence[str] = (), without: Sequence[str] = ()) -> Look:
        """Ask every member. Some findings count only if a look one second later shows them, too.

        These are differences between members. If the second look shows another difference, the
        cluster changes now, and a third one decides.
        """
        before: set[tuple[str, str | None]] | None = None
        for is_last in (False, False, True):
            look = replace(self.observe(), baseline=tuple(baseline), without=tuple(without))
            refuse_out_of_reach(look)
            clusters = separate_clusters(look)
            if clusters:
                text = (
                    "The group has the members of %d clusters (%s), which do not see each other."
                    " Give each cluster a group of its own and name it with aether_group."
                )
                text = text % (len(clusters), "; ".join(clusters))
                raise AetherError("two_clusters", text, clusters=clusters)
            found = {(r.code, r.node) for r in look.reasons if r.code in COMPARISONS}
            is_settled = not found if before is None else found <= before
            if is_settled or is_last:
                break
            before = found
            time.sleep(SECOND_LOOK)
            leave(SHORTEST_LOOK)  # else all members would seem to hang at the end of a wait
        return look

    def say(self, line: str) -> None:
        """Print a line while the operation runs."""
        if self.progress is not None:
            self.progress(line)

    def wait(
        self,
        poll: Callable[[], Polled],
        timeout: float,
        stable_for: float = 0.0,
        longest_pause: float = LONGEST_PAUSE,
        purpose: Purpose = "",
    ) -> Waited:
        """Wait until ``poll`` says True. ``purpose``: see ``wait_until``.

        Members that do not answer in time hold up no look beyond the end, but each has a second.
        Raises AetherError (``out_of_reach``) if the members cannot be reached at the end.
        """
        ends = time.monotonic() + timeout + stable_for

        def poll_in_time() -> Polled:
            if not timeout:  # a single look
                return poll()
            try:
                with within(max(SHORTEST_LOOK, ends - time.monotonic())):
                    met, sentence = poll()
            except AetherError as error:
                if error.kind != OUT_OF_REACH:
                    raise
                met, sentence = False, "no member can be reached"
            if self.history:
                self.history.waits_for("" if met else sentence)
            return met, sentence

        waited = wait_until(
            poll_in_time, timeout, self.progress, stable_for, longest_pause, purpose
        )
        if not waited.met:
            refuse_out_of_reach(self.last)
        return waited


def _refuse(found: dict[Endpoint, Release]) -> None:
    """Raise AetherError if there are nodes that the collection cannot operate."""
    if found:
        releases = {e.name or e.url: release.name for e, release in found.items()}
        raise AetherError("release", refusal_of(found), releases=releases)


def _refuse_other_servers(views: Sequence[View]) -> None:
    """Raise AetherError if something answers at every endpoint, and nowhere as Aether does."""
    if all(view.trouble and view.trouble.kind == "not_aether" for view in views):
        urls = [view.endpoint for view in views]
        message = (
            f"No answer is from Aether. Check that the endpoints ({', '.join(urls)}) have the"
            " management ports."
        )
        raise AetherError("unknown_api", message, endpoints=urls)


def refuse_out_of_reach(look: Look) -> None:
    """Raise AetherError if no member answers, and that may be because of the way to them."""
    troubles = [view.trouble for view in look.views if view.trouble]
    reasons = [trouble.text for trouble in troubles if trouble.kind == OUT_OF_REACH]
    if reasons and not look.answering:
        text = (
            "Nothing is known about the cluster, which may be healthy: %s. Check the network and"
            " ssh, and whether the hosts are on. A machine without ssh must be in"
            " aether_management_from."
        )
        raise AetherError("out_of_reach", text % reasons[0])


def common_result(
    session: Session, look: Look | None, waited: Waited | None = None, **more: Any
) -> Data:
    """The part of the result that all operations share (plugins/doc_fragments/results.py)."""
    shown = {"cluster": cluster_data(look), "quorum": look.as_data()} if look else {}
    return {
        "changed": any(session.actions),
        "api": session.dialect.NAME,
        "actions": list(session.actions),
        **shown,
        "waited": (waited or Waited()).as_data(),
        **more,
    }


def cluster_data(look: Look) -> Data:
    """The leader, and for each member its own answers and the members that see it."""
    members = [_member_data(look, node) for node in look.ids]
    return {"leader": look.leader, "ids": list(look.ids), "members": members}


def _member_data(look: Look, node: str) -> Data:
    view, member = look.view(node) or View("", name=node), look.members[node]
    answering = look.answering
    states = [v.lifecycle[node] for v in answering if node in v.lifecycle]
    return {
        **member._asdict(),
        "endpoint": view.endpoint or None,
        "healthy": member.healthy,
        "leader": view.leader,
        "state": max(states, key=states.count, default=None),  # in most views
        "cluster_size": view.cluster_size,
        "list": sorted(view.core_nodes),
        "in_views_of": [v.id for v in answering if v.id != node and node in v.peers],
        "trouble": view.trouble.text if view.trouble else None,
    }
