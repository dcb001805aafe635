# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The override of topic names that protects subscriptions on one member, and its note.

An instance that unloads deletes the subscription under the topic name that its member shows at that
moment (docs/product.md 6). With an unused name, it deletes nothing. The note is an override for the
same member. It is set first and removed last, and tells how to undo the rest.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Optional

NOTE = "aether-unloading"
UNUSED_NAME = "aether-unused-topic"

Overrides = Mapping[str, Optional[str]]  # None: the API hides the value


def key_of(section: str) -> str:
    return f"{section}.topic_name"


@dataclass(frozen=True)
class TopicOverride:
    """``keys``: that have the unused name. ``since``: tells one note from the next.

    A member has one value for a key, so this replaces the overrides that people have set: ``own``
    for this member, ``shared`` for all.
    """

    keys: tuple[str, ...] = ()
    own: Mapping[str, str] = field(default_factory=dict)
    shared: Mapping[str, str] = field(default_factory=dict)
    since: str = ""

    def as_note(self) -> str:
        return json.dumps(vars(self), sort_keys=True)


def override_in(shown: Overrides) -> TopicOverride | None:
    """Find it in the overrides of a member. A repeated write can bring a name back alone."""
    unnoted = {key for key, value in shown.items() if value == UNUSED_NAME}
    if NOTE not in shown and not unnoted:
        return None
    try:
        note = json.loads(shown.get(NOTE) or "{}")
        keys = unnoted.union(key for key in note["keys"] if key.endswith(key_of("")))
        own = {key: str(value) for key, value in note["own"].items() if key in keys}
        shared = {key: str(value) for key, value in note["shared"].items() if key in keys}
        return TopicOverride(tuple(sorted(keys)), own, shared, str(note["since"]))
    except (ValueError, TypeError, KeyError, AttributeError, RecursionError):
        return TopicOverride(tuple(sorted(unnoted)))


def without_override(shown: Overrides) -> dict[str, str | None]:
    """Return the overrides of a member as people have set them."""
    override = override_in(shown)
    if override is None:
        return dict(shown)
    others = {key: value for key, value in shown.items() if key not in (NOTE, *override.keys)}
    return {**others, **override.shared, **override.own}
