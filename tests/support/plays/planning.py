# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans a change of a simulated cluster, for hosts that a test describes."""

from __future__ import annotations

from support.plays.rc4_plays import Site

CART = "org.example:cart:1.0.0"
SHOP = f'id = "org.example:shop:1.0.0"\n[[slices]]\nartifact = "{CART}"\ninstances = 3\n'


def running_site(size=3, has_slice=False, **switches):
    """Return a cluster that has run for a while. Tests that only plan can share one."""
    site = Site(size, artifacts="org.example", **switches)
    site.play()
    if has_slice:
        site.world.request("n1", "POST", "/api/v1/blueprints", SHOP)
    site.world.advance(100)
    site.touched.clear()
    return site


def host(site, name, /, **seen):
    """Return the facts of a host. ``seen``: what differs in its inspection."""
    facts = site.host(name)
    return {**facts, "seen": {**facts["seen"], **seen}}


def planned(site, change, hosts=None, **options):
    """Return the plan for an inventory of these hosts, with its refusals if there are some."""
    hosts = hosts or site.hosts()
    endpoints = [each["endpoint"] for each in hosts]
    return site.plan(change, hosts, **{"endpoints": endpoints, "on_refusal": "report", **options})


def codes(plan):
    return [refusal["code"] for refusal in plan["refusals"]]


def nodes(plan):
    return [step["node"] for step in plan["steps"]]
