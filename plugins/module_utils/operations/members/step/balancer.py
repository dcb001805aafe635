# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_balancer: takes a member out of its load balancers, and puts it back."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from urllib.parse import quote

from ....basics.errors import AetherError, Data, Options
from ....basics.files import read_json
from ....basics.options import options, required
from ....basics.waiting import wait_for
from ....cluster.members.balancers import Balancer, Records, are_all_out, expected_on, serves_alone
from ....cluster.members.member_step import Graceful
from ....saving import stored
from ...session import Session
from ...step_log import StepLog
from .health_checks import HealthChecks

ARGUMENT_SPEC = {
    **required(name="str", graceful="dict"),
    **options(state=("out", "in"), wait=True, new=False),
    **options("dict", notes=[]),
}
OVERRIDE = "To go on without watching the load balancer, add -e aether_balancer_checks=0."


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``last_in_balancer``, ``not_in_balancer``, ``not_changed``."""
    place = PlaceInBalancer(session, params["name"], Graceful(**params["graceful"]))
    if session.check_mode:
        return {"changed": False}
    if params["state"] == "out":
        place.wait_for_other_members()
        place.leave(params["notes"])
        return {"changed": True}
    changed = place.remove_mark()
    if params["wait"] and params["new"]:
        place.wait_for_first_traffic()
    elif params["wait"]:
        place.wait_for_traffic()
    return {"changed": changed}


def last_in_balancer(
    member: str, balancer: str, keeper_port: int, lacking: Sequence[str], gone: Sequence[str] = ()
) -> str:
    """Say why the member must not stop. ``gone``: members of the balancer that are removed."""
    without = f"without {', '.join(gone)}, " if gone else ""
    names = ", ".join(lacking) or "other members"
    return (
        f"{member} is not changed: {without}it is the only member that is seen to pass the health"
        f" checks of {balancer}. Add {names} to that load balancer, or check GET /ready on their"
        f" port {keeper_port} from there. {OVERRIDE}"
    )


def last_by_weight(member: str, balancer: str) -> str:
    """Say why no member may stop while the balancer uses only one."""
    return (
        f"{member} is not changed: the weights of {balancer} show that it uses only one server. The"
        " others are drained, have the weight 0, or are backups. Put another one into use there."
        f" {OVERRIDE}"
    )


class PlaceInBalancer:
    """The member on the host of the task, as the load balancers see it."""

    def __init__(self, session: Session, member: str, settings: Graceful):
        self._session = session
        self._member = member
        self._settings = settings
        port = settings.keeper_port if settings.checks > 0 else 0
        self._health_checks = HealthChecks(session, port, settings.checks)
        # A later task of the run needs to know who has checked, also if the keeper is gone then.
        name = f"balancers-{quote(member, safe='')}.json"
        self._note = Path(session.folder, name) if session.folder else None

    def wait_for_other_members(self) -> None:
        """Wait for members that a balancer is about to use again.

        Raises AetherError (``last_in_balancer``) if it has only this member left.
        """
        others = dict(self._health_checks.read())
        for name, own in others.pop(self._member, {}).items():
            if not own.is_passing:
                continue
            known = {member: each[name] for member, each in others.items() if name in each}
            passing = {member: [seen] for member, seen in known.items() if seen.is_passing}
            if passing:
                self._require_traffic(passing, f"{self._member} is not changed.")
                self._require_other_weight(own)
            elif own.is_guessed:
                continue
            elif known or self._has_only_keeper():  # else it is meant for this member alone
                lacking = sorted(others.keys() - known.keys())
                message = last_in_balancer(self._member, name, self._settings.keeper_port, lacking)
                raise AetherError("last_in_balancer", message, node=self._member)

    def _require_other_weight(self, balancer: Balancer) -> None:
        """A member that has just returned counts in the weights only with the next check."""

        def is_shared() -> bool:
            return not serves_alone(self._health_checks.read(), self._member, balancer.name)

        if balancer.has_whole_weight and not wait_for(is_shared, balancer.longest_silence):
            message = last_by_weight(self._member, balancer.name)
            raise AetherError("last_in_balancer", message, node=self._member)

    def _set_mark(self, notes: Sequence[Data]) -> None:
        """Make the health check fail. A member with a full disk can be removed without that."""
        try:
            self._change_mark("", notes)
        except AetherError as error:
            if notes or not error.data.get("is_reached"):
                raise
            self._session.say(f"{error.message}. It stays in the load balancer until it stops.")

    def leave(self, notes: Sequence[Data] = ()) -> None:
        """Make the health check fail, and wait until the balancers have acted on that.

        ``notes``: those of _aether_notes that the same visit writes first.
        """
        before = self._read_own()
        self._set_mark(notes)
        if self._settings.keeper_port and self._settings.delay > 0 and not self._has_left(before):
            self._session.say(f"{self._member} leaves the load balancer.")
            time.sleep(self._settings.delay)
        if before:  # its keeper answers
            self._wait_until_out()
        self._note_balancers(list(expected_on(before, self._member)), self._read_own())

    def _has_left(self, records: Records) -> bool:
        """Tell whether the delay is over already, as for a member that is being removed."""
        balancers = expected_on(records, self._member).values()
        delay = self._settings.delay
        return bool(balancers) and all(each.has_been_out_for(delay) for each in balancers)

    def _wait_until_out(self) -> None:
        waited = self._health_checks.wait_until_out([self._member])
        if not waited.met:
            self._session.say(f"{waited.last} Some requests may fail.")
        elif waited.polls > 1:  # the delay was over too early to let open requests end
            time.sleep(self._settings.delay)

    def remove_mark(self) -> bool:
        """Let the health check succeed again. Returns whether the member was marked."""
        return self._change_mark(None)

    def wait_for_traffic(self) -> None:
        """Wait until the balancers use the member. Raises AetherError (``not_in_balancer``)."""
        expected = self._expected()
        if expected:
            outcome = "No further member is changed."
            if self._require_traffic({self._member: list(expected.values())}, outcome):
                self._session.say(f"{self._member} is back in the load balancer.")

    def wait_for_first_traffic(self) -> None:
        """The same for a new member, which people may also add to their balancer afterwards."""
        if not self._health_checks.keeper_port:
            return
        balancers = self._health_checks.wait_for_first_checks(self._member)
        if not balancers:
            self._session.say(
                f"No load balancer checks {self._member} on port {self._settings.keeper_port}."
                " Its instances add capacity once it gets traffic."
            )
            return
        if self._require_traffic({self._member: balancers}, "No further member is changed."):
            self._session.say(f"{self._member} is in the load balancer.")

    def _require_traffic(self, expected: Mapping[str, list[Balancer]], outcome: str) -> bool:
        """Wait until the balancers use these members. False if a guessed one does not."""
        certain = {
            member: [balancer for balancer in balancers if not balancer.is_guessed]
            for member, balancers in expected.items()
        }
        waited = self._health_checks.wait_until_admitted(certain)
        if not waited.met:
            message = (
                f"A member is not back in the load balancer after {waited.seconds:.0f} s."
                f" {waited.last} {outcome} Check that host's firewall and keeper, and the"
                f" balancer. Then run the playbook again. {OVERRIDE}"
            )
            raise AetherError("not_in_balancer", message, node=self._member)
        if certain != expected:
            waited = self._health_checks.wait_until_admitted(expected)
        if not waited.met:
            self._warn(f"{waited.last} If that is a load balancer, check that it uses the member.")
        return waited.met

    def _warn(self, sentence: str) -> None:
        self._session.say(sentence)
        StepLog(self._session.folder).note_warning(sentence)

    def _has_only_keeper(self) -> bool:
        has_peers = len(self._session.endpoints) > 1
        return has_peers and self._health_checks.answering_keepers() == {self._member}

    def _expected(self) -> dict[str, Balancer]:
        """The balancers that have to use the member again."""
        records = self._health_checks.read()
        if are_all_out(records):  # no traffic is left to protect, and the next step may help
            return {}
        has_left_in_this_run = self._note is not None and self._note.exists()
        if self._member in records or has_left_in_this_run:
            return {**self._noted(), **expected_on(records, self._member)}
        # Neither this run nor its keeper can tell, so it is like the other members.
        balancers = [balancer for each in records.values() for balancer in each.values()]
        return {balancer.name: balancer for balancer in balancers if balancer.is_checking}

    def _read_own(self) -> Records:
        return self._health_checks.read([self._member])

    def _note_balancers(self, before: Sequence[str], after: Records) -> None:
        """Note the balancers that the mark has turned away."""
        recent = {*before, *expected_on(after, self._member)}
        balancers = self._noted()
        for name, balancer in after.get(self._member, {}).items():
            if name in recent and not balancer.passed:
                balancers[name] = balancer
        if self._note:
            stored.write(self._note, {name: asdict(each) for name, each in balancers.items()})

    def _noted(self) -> dict[str, Balancer]:
        noted = read_json(str(self._note)) if self._note else {}
        return {name: Balancer(**data) for name, data in noted.items()}

    def _change_mark(self, text: str | None, notes: Sequence[Data] = ()) -> bool:
        if self._session.on_host is None:
            raise AetherError("bad_input", "Run this task on the member's host, without async.")
        path = self._settings.mark
        mark = {"path": path} if text is None else {"path": path, "text": text}
        result = self._session.on_host("pragmatica.aether._aether_notes", {"notes": [*notes, mark]})
        if result.get("failed") or result.get("unreachable"):
            message = f"{self._member}: {path} cannot be changed: {result.get('msg')}"
            is_reached = not result.get("unreachable")
            raise AetherError("not_changed", message, node=self._member, is_reached=is_reached)
        return bool(result.get("changed"))
