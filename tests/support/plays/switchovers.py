# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Forms the first side on sandbox hosts, and runs switchover."""

from __future__ import annotations

from blue_green import direction

from support.files.slice_jars import slice_jar

FIVE = ["n1", "n2", "n3", "n4", "n5"]
THREE = FIVE[:3]
ROUTE = "/cart"
VARIABLES = {
    "aether_keeper": True,
    "aether_yes": True,
    "aether_check_path": ROUTE,
    "aether_min_healthy_time": 1,
    "aether_observe_seconds": 4,
}


def version(lab, number):
    """Write a version of the application, and return the options that name it."""
    artifact = f"org.example:cart:{number}"
    text = f'id = "org.example:shop:{number}"\n[[slices]]\nartifact = "{artifact}"\ninstances = 3\n'
    (lab.folder / f"shop-{number}.toml").write_text(text)
    routes = [("GET", ROUTE, "public")]
    jar = lab.folder / f"cart-{number}.jar"
    slice_jar(jar, artifact, routes=routes, more=["scheduled.tasks.count=1"])
    return "-e", f"aether_blueprint=shop-{number}.toml"


def on(pair, side, play, *options, **more):
    return pair.lab.play(play, None, "-e", f"aether_group={side}", *options, **more)


def switch(pair, target, *options, **more):
    return pair.lab.play("switchover", None, *direction(target), *options, **more)


def form_blue(pair):
    pair.lab.variables.update(VARIABLES)
    on(pair, "blue", "site")
    on(pair, "blue", "deploy", *version(pair.lab, "1.0.0"))
