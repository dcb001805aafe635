# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The releases of Aether, and which of them the collection operates (docs/product.md 1)."""

from __future__ import annotations

import re
from typing import NamedTuple

from .names import version_of

# The April builds, the releases that work like 1.0.0-rc4, and all others.
ALPHA, RC4, NONE = "alpha", "rc4", "none"

OPERATED = "1.0.0-rc4, and later versions before 2.0"
WAY_FROM_APRIL = (
    "Stay on version 0.15.0 of the collection. Or run save_state with that version, form a cluster"
    " of 1.0.0-rc4, run restore_state for the settings, and deploy rebuilt slices."
)

# What the API shows in place of a secret value: in 1.0.0-rc4, and in the release after it.
MASKS = ("***REDACTED***", "<redacted>")

VERSION = re.compile(r"[0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9}[A-Za-z0-9.+_-]{0,40}")
BUILD = re.compile(r"(-SNAPSHOT)?(\+.*)?$")  # says nothing about the release


class Release(NamedTuple):
    """``name``: for people. ``is_later``: later than 1.0.0-rc4."""

    name: str
    generation: str
    is_later: bool = False

    @property
    def is_operated(self) -> bool:
        return self.generation == RC4


APRIL_CANDIDATE = Release("the April candidate", ALPHA)


def of_version(version: str) -> Release | None:
    """The release with this version. None if the text is no version, such as ``unknown``."""
    if not VERSION.fullmatch(version):
        return None
    place, rc4 = version_of(BUILD.sub("", version)), version_of("1.0.0-rc4")
    if place <= version_of("1.0.0-alpha"):
        return Release(version, ALPHA)
    is_like_rc4 = place >= rc4 and version.startswith("1.")  # a new major version may break the API
    return Release(version, RC4 if is_like_rc4 else NONE, place > rc4)


def refusal(subject: str, release: Release | None) -> str:
    """Why the collection leaves this release alone, and what works instead.

    ``subject``: the beginning of the sentence, such as "n1 runs". Empty for a release that it
    operates, and for None: what shows no release is not refused.
    """
    if release is None or release.is_operated:
        return ""
    way = (
        WAY_FROM_APRIL
        if release.generation == ALPHA
        else "Use one of these, or Aether's own tools."
    )
    return (
        f"{subject} Aether {release.name}, which this collection cannot operate. It operates"
        f" {OPERATED}. {way}"
    )
