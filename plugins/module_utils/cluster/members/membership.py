# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Is one node a member in sync, in its own view and in the others'?"""

from __future__ import annotations

from collections.abc import Collection

from ..look import Look
from ..model import ON_DUTY, View


def why_no_member(
    look: Look, node: str, among: Collection[str] = (), unlisted: bool = False
) -> list[str]:
    """Sentences about what the node lacks to be a member in sync. Empty when it is one.

    ``among``: ids of the members whose views count.
    ``unlisted``: whether the node may be missing in the lifecycle lists.
    """
    view, member = look.view(node), look.members[node]
    if view is None or not member.answers:
        return [view.trouble.text if view and view.trouble else "%s does not answer yet." % node]
    found = ["%s: %s." % (node, member.trouble)] if member.trouble else []
    missing = missing_in(look, node, among, unlisted)
    if missing:
        found.append("%s is not on duty in the views of %s." % (node, ", ".join(missing)))
    unseen = unseen_by(look, node, among)
    if unseen:
        found.append(f"{node} does not see {', '.join(unseen)}.")
    return found


def unseen_by(look: Look, node: str, among: Collection[str] = ()) -> list[str]:
    """Members in sync to which ``node`` is not connected, though it is ready."""
    view = look.view(node)
    if not (view and view.ready and view.has_lifecycle):
        return []
    return [v.id for v in _in_sync(look, among) if v.ready and v.id not in view.peers | {node}]


def missing_in(
    look: Look, node: str, among: Collection[str] = (), unlisted: bool = False
) -> list[str]:
    """Members in sync that do not see ``node`` connected and on duty."""
    allowed = (ON_DUTY, None) if unlisted else (ON_DUTY,)
    return [
        view.id
        for view in _in_sync(look, among)
        if node not in view.peers | {view.id}
        or (view.has_lifecycle and view.lifecycle.get(node) not in allowed)
    ]


def _in_sync(look: Look, among: Collection[str]) -> list[View]:
    return [view for view in look.views_with_state if not among or view.id in among]


def is_silent_but_connected(look: Look, node: str) -> bool:
    """Whether the node does not answer, and a majority without it still has its connection."""
    is_connected = any(node in view.peers for view in look.answering)
    return look.quorate and is_connected and node not in look.uptimes


def held_by(look: Look, node: str) -> list[str]:
    """Other members in whose view the node still is."""
    others = [view for view in look.answering if view.id != node]
    return [view.id for view in others if node in view.peers or node in view.lifecycle]
