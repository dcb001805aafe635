# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Text that a cleaner, a template or a careless quote would change, and states made of it."""

from __future__ import annotations

import json
import random

from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    note_of,
)

from support.files.stored_states import overrides, set_threshold, thresholds, write

KEY = "an-admins-0123456789"  # of the API. Its name must not make Aether hide a value.
PIECES = [
    *("\t", "\n", "\r\n", " ", "\x00", "\x1b[2J", "\b", "\f", "\x7f", "\x85", "\xa0", "\xad"),
    *("\u2028", "\u202e", "\ufeff", "\ufffd", "e\u0301", "\U0001f469\u200d\U0001f4bb"),
    *('"', "'", "\\", "\\n", "\\u0041", "%s", "%2F", "/", "../", "=", "#", ",", "********"),
    *("{{ 7 * 7 }}", "{% raw %}", "${env:HOME}", "null", "True", "007", "[1]", '{"a": 1}'),
    *(KEY, "postgresql://shop:sesame@db/shop", "node/n1/", "x" * 300),
]
SHOP, CART = "org.example:shop:1.0.0", "org.example:cart:1.0.0"


def any_text(chance: random.Random) -> str:
    """Join some of the pieces and some characters from all of Unicode."""
    points = (chance.randrange(chance.choice([0x80, 0x3000, 0x110000])) for _ in range(3))
    characters = [chr(point) for point in points if not 0xD800 <= point <= 0xDFFF]
    return "".join(chance.choices([*PIECES, *characters * 5], k=chance.randint(1, 6)))


def fill(cluster, seed: int) -> str:
    """Give a simulated cluster a state of such text. Returns the file of its blueprint."""
    chance = random.Random(seed)
    pairs = [(any_text(chance), any_text(chance)) for _ in range(12)]
    # A name that begins with node/ID/ counts as the override of one node, which is not restored.
    pairs = [(name.removeprefix("node/"), value) for name, value in pairs]
    pairs += [("all", "".join(PIECES)), ("".join(PIECES), "all"), ("a", KEY)]
    for name, value in pairs:
        write(cluster, "/config", {"key": name, "value": value})
    for name in (any_text(chance), "".join(PIECES)):
        write(cluster, "/logging/levels", {"logger": name, "level": "DEBUG"})
        set_threshold(cluster, name, 1, 2)
    string = json.dumps("".join(PIECES), ensure_ascii=False).replace("\x7f", "\\u007f")
    text = (
        f'# \t{KEY} \U0001f469\u200d\U0001f4bb {{{{ 7 * 7 }}}}\nid = "{SHOP}"\n'
        f'[[slices]]\nartifact = "{CART}"\ninstances = 3\nminAvailable = 2\n'
        f"[notes]\ntext = {string}\n"
    )
    write(cluster, "/blueprints", text)
    write(cluster, "/config", {"key": note_of(SHOP), "value": as_note(text)})
    cluster.until(lambda: cluster.active() == {CART: 3})
    assert shown(cluster)[0].items() >= dict(pairs).items()
    return text


def shown(cluster, node="n1") -> list[dict]:
    """Ask a node for its overrides, levels and thresholds, without the code under test."""
    return [
        overrides(cluster, node),
        cluster.get(node, "/logging/levels"),
        thresholds(cluster, node),
    ]
