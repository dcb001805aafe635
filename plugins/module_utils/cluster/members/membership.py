# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Is one node a member in sync, in its own view and in the others'?"""

from __future__ import annotations

from ..look import Look
from ..model import ON_DUTY


def why_no_member(look: Look, node: str) -> list[str]:
    """Say what the node lacks to be a member in sync. Empty when it is one."""
    view = look.view(node)
    member = look.members[node]
    if view is None or not member.answers:
        return [view.trouble.text if view and view.trouble else f"{node} does not answer yet."]
    found = [f"{node}: {member.trouble}."] if member.trouble else []
    if missing := missing_in(look, node):
        found.append(f"{node} is not on duty in the views of {', '.join(missing)}.")
    if unseen := unseen_by(look, node):
        found.append(f"{node} does not see {', '.join(unseen)}.")
    return found


def unseen_by(look: Look, node: str) -> list[str]:
    """List the members in sync to which ``node`` is not connected, though it is ready."""
    view = look.view(node)
    if not (view and view.ready):
        return []
    return [v.id for v in look.views_with_state if v.ready and v.id not in view.peers | {node}]


def missing_in(look: Look, node: str) -> list[str]:
    """List the members in sync that do not see ``node`` connected and on duty."""
    return [
        view.id
        for view in look.views_with_state
        if node not in view.peers | {view.id} or view.lifecycle.get(node) != ON_DUTY
    ]


def held_by(look: Look, node: str) -> list[str]:
    """Other members in whose view the node still is."""
    others = [view for view in look.answering if view.id != node]
    return [view.id for view in others if node in view.peers or node in view.lifecycle]
