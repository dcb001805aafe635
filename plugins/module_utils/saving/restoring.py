# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Says what each playbook does with the choice of a saved state (choice.py). Pure functions."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..basics.errors import AetherError
from ..cluster.remedies import RESTORE
from .choice import Candidate, Choice, choose, holder_of
from .host_states import HostStates, applications, option
from .layout import folder_ending
from .restart_journal import RestartRun
from .versions import Report

HOST, PATH, SOURCE = "aether_state_host", "aether_state_path", "aether_state_source"
DIFFERENT = "The members have shown other applications than the hosts have saved."


@dataclass(frozen=True)
class Restoring:
    """The playbooks read it as ``aether__choice``."""

    host: str = ""  # restore the state at ``path`` there; empty: none from the hosts
    path: str = ""
    from_members: bool = True  # a full restart restores the state that it has saved itself
    lines: Sequence[str] = ()  # for the user
    discards: Mapping[str, Sequence[str]] = field(default_factory=dict)  # paths by host


def for_site(states: HostStates, has_formed: bool) -> Restoring:
    """Restore what the keepers would restore into an empty cluster.

    ``has_formed``: this run has started all nodes. Otherwise people may just have emptied it.
    """
    if states.keepers.up_to_date and not has_formed:
        return Restoring()
    return _restoring(states, choose(states.keepers))


def for_restore_state(states: HostStates) -> Restoring:
    """Restore the newest state. Raises AetherError if there is none, or a person must choose."""
    choice = choose(states.keepers, is_asked=True)
    if choice.version:
        return _restoring(states, choice)
    if choice.candidates:
        offers = _offers(states, choice.candidates, RESTORE)
        raise _question(choice.reason, offers)
    unreached = ", ".join(map(states.host_of, states.keepers.silent))
    sentences = [
        "No changes were made.",
        choice.reason,
        f"These hosts could not be read: {unreached}." if unreached else "",
        f"Name a saved state with -e {PATH}=DIRECTORY.",
    ]
    raise AetherError("no_saved_state", " ".join(filter(None, sentences)))


def for_recovery(states: HostStates, run: RestartRun) -> Restoring:
    """Choose between the hosts' states and what the members show. Raises AetherError in doubt."""
    if HOST in run.options:
        host = run.options[HOST]
        path = _existing_path(states, host, run.options.get(PATH, ""))
        return Restoring(host, path, from_members=False, lines=[f"{path} on {host} is restored."])
    choice = choose(states.keepers, is_asked=True)
    if not choice.candidates:
        return Restoring(lines=[choice.reason])
    is_contradicted = bool(run.slices) and set(run.slices) != set(choice.candidates[0].copy.slices)
    if choice.version and not is_contradicted:
        return replace(_restoring(states, choice), from_members=bool(run.slices))
    if run.slices and SOURCE in run.options:
        return Restoring()
    command = replace(run, playbook="recover").command
    offers = _offers(states, choice.candidates, command + " {state}")
    if run.slices:
        offers.append(f"- The state that {run.source} has shown, with {applications(run.slices)}:")
        offers.append(states.command_line(f"{command} {option(SOURCE, run.source)}"))
    raise _question(DIFFERENT if choice.version else choice.reason, offers)


def is_overtaken(states: HostStates, run: RestartRun) -> bool:
    """Tell whether most hosts have saved other applications than an interrupted full restart.

    The keepers may have restored that cluster long ago, and people have deployed since.
    """
    version = choose(states.keepers).version
    holder = holder_of(version, states.keepers) if version else None
    return bool(holder and run.source and set(holder.copy.slices) != set(run.slices))


def for_discard(states: HostStates, host: str, path: str) -> Restoring:
    """Give up a lost state on each host that has it, or has only states from before it."""
    path = _existing_path(states, host, path)
    keepers = states.keepers
    present = list(keepers.up_to_date.values())
    lost = [
        (states.host_of(member), head)
        for member, report in keepers.told.items()
        for head in report.heads
        if not any(state.includes(head) for state in present)
    ]
    named = next((head for name, head in lost if (name, head.path) == (host, path)), None)
    if named is None:
        return Restoring(lines=[f"{path} on {host} is no lost state, so nothing is discarded."])
    discards: dict[str, list[str]] = {}
    for name, head in lost:
        if named.includes(head) or head.version.digest == named.version.digest:
            discards.setdefault(name, []).append(head.path)
    sentence = f"{path} counts as discarded on {', '.join(discards)}, so the keepers may delete it."
    return Restoring(lines=[sentence], discards=discards)


def is_failure(lost: Sequence[Candidate], running: Collection[str], has_chosen: bool) -> bool:
    """Tell whether a run that was to bring a cluster up may have left out the wanted application.

    ``has_chosen``: it has restored a state that no person has chosen.
    """
    has_other_slices = any(set(state.copy.slices) != set(running) for state in lost)
    return has_other_slices and (has_chosen or not running)


def _restoring(states: HostStates, choice: Choice) -> Restoring:
    holder = holder_of(choice.version, states.keepers) if choice.version else None
    if holder is None:
        return Restoring()
    sentence = f"The cluster gets the {states.describe(holder)}. {choice.reason}"
    return Restoring(states.host_of(holder.member), holder.copy.path, lines=[sentence])


def _existing_path(states: HostStates, host: str, path: str) -> str:
    """Return the path of a state that the user has named. Raises AetherError if it is not there."""
    path = posixpath.normpath(path or ".")
    for member, report in states.keepers.told.items():
        if states.host_of(member) == host and path in _intact_paths(report):
            return path
    lines = [f"No changes were made. {HOST} and {PATH} name no intact state on a member's host."]
    for state in choose(states.keepers, is_asked=True).candidates:
        lines += [f"- For the {states.describe(state)}:", f"    {states.options_for(state)}"]
    lines.append("Correct both options.")
    raise AetherError("no_saved_state", "\n".join(lines))


def _intact_paths(report: Report) -> set[str]:
    if not report.heads:
        return set()
    head = report.heads[0]
    beginning = head.path.removesuffix(folder_ending(head.version))
    intact = [version for version in report.versions if version.digest not in report.damaged]
    return {head.path, *(beginning + folder_ending(version) for version in intact)}


def _offers(states: HostStates, candidates: Sequence[Candidate], playbook: str) -> list[str]:
    lines = []
    for state in candidates:
        command = playbook.replace("{state}", states.options_for(state))
        lines += [f"- The {states.describe(state)}:", states.command_line(command)]
    return lines


def _question(reason: str, offers: Sequence[str]) -> AetherError:
    lines = [f"No changes were made. {reason}", *offers, "Run the command for the state you want."]
    return AetherError("several_states", "\n".join(lines))
