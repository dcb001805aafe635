# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A second application, which no play may take off the air.

Its slices have fewer instances than members, so some members depend on their table of routes.
"""

from __future__ import annotations

SWITCHES = {"time_factor": 0.2, "formation": "ok", "routed": "org.example"}
BLUEPRINT = """id = "org.example:blog:1.0.0"
[[slices]]
artifact = "org.example:posts:1.0.0"
instances = 2
[[slices]]
artifact = "org.example:tags:1.0.0"
instances = 2
"""
INSTANCES = 4


def start(lab, hosts, *other_routes):
    """Deploy it. From now on its routes and the other ones are asked after each play."""
    expected = lab.active(hosts[0]) + INSTANCES
    lab.apply(hosts, BLUEPRINT)
    lab.wait(lambda: all(lab.active(host) == expected for host in hosts), "the blog to run")
    lab.routes = ["/posts", "/tags", *other_routes]
