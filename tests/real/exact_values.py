# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Configuration overrides whose text is easily changed on its way to a saved state and back."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator

from cluster import Cluster, ScenarioFailed

VALUES = {
    "app.tab": "\t",
    "app.lines": "Line 1\r\nLine 2\n",
    "app.emoji": "\U0001f469\u200d\U0001f4bb",
    "app.price": "10\xa0\u20ac",
    "app.raw": "\x1b[1m\x00\x7f",  # Aether does not escape these
    "app.quotes": "\"'\\n",
    "app.template": "{{ 7 * 7 }} {% raw %}",
    "app.odd\tname {{ 7 * 7 }}": "007",
}


@contextlib.contextmanager
def kept_overrides(cluster: Cluster) -> Iterator[None]:
    """Set the overrides. Raises ScenarioFailed unless each member shows them after the block."""
    first = next(iter(cluster.members.values()))
    path = f"{cluster.API_PREFIX}/config"
    for name, value in VALUES.items():
        cluster.lab.request("POST", first, path, json.dumps({"key": name, "value": value}))
    yield
    for node, host in cluster.members.items():
        shown = cluster.lab.get(host, f"{path}/overrides")
        changed = {name: shown.get(name) for name in VALUES if shown.get(name) != VALUES[name]}
        if changed:
            raise ScenarioFailed(f"{node} shows other overrides than before: {changed!r}")
    cluster.members = {}  # the next scenario gets a cluster without them
