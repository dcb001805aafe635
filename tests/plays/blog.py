# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A second application, which no play may take off the air.

Its slices have fewer instances than members, so some members depend on their table of routes.
Each request to posts publishes a message, which tags must get.
"""

from __future__ import annotations

from support.files.slice_jars import slice_jar, topic_lines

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
CONFIG = {"messaging": {"posts": {"topic_name": "posts"}}}  # for aether_config
TOPICS = {
    "posts": topic_lines(publishes=["messaging.posts"]),
    "tags": topic_lines(subscribes=["messaging.posts"]),
}


def write_jar(folder, name, version="1.0.0"):
    path = folder / f"{name}-{version}.jar"
    routes = [("GET", f"/{name}", "public")]
    return slice_jar(path, f"org.example:{name}:{version}", routes=routes, more=TOPICS[name])


def start(lab, hosts, *other_routes):
    """Deploy it. From now on its routes and the other ones are asked after each play.

    Its messages are counted, too. The members need ``CONFIG``.
    """
    expected = lab.active(hosts[0]) + INSTANCES
    jars = {name: write_jar(lab.folder, name).read_bytes() for name in TOPICS}
    lab.apply(hosts, BLUEPRINT, jars)
    lab.wait(lambda: all(lab.active(host) == expected for host in hosts), "the blog to run")
    lab.routes = ["/posts", "/tags", *other_routes]
    lab.topics = {"/posts": ["tags"]}
