# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names the nodes that members list, and for which a task has no endpoint."""

from __future__ import annotations

from .look import Look


def unasked_nodes(look: Look) -> list[str]:
    listed = {peer for view in look.answering for peer in view.peers}
    return sorted(listed - look.listed)


def lacking_endpoints(look: Look) -> str:
    """Say so in a sentence. Empty if there are none."""
    names = ", ".join(unasked_nodes(look))
    if not names:
        return ""
    return (
        f"The cluster also lists {names}, for which this task has no endpoint. Add each to the"
        " inventory, or to 'endpoints' as ID=http://HOST:PORT."
    )
