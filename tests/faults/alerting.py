# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the Prometheus on the monitoring host of a lab."""

import json

WATCHER = "m1"


def said(lab, *words):
    return lab.pool.exec(WATCHER, *words).stdout


def firing(lab):
    """(alert, node) of all that fire, as Prometheus says."""
    found = json.loads(said(lab, "curl", "-sf", "http://127.0.0.1:9090/api/v1/alerts"))["data"][
        "alerts"
    ]
    return {
        (a["labels"]["alertname"], a["labels"].get("node", ""))
        for a in found
        if a["state"] == "firing"
    }


def fires(lab, *alerts):
    lab.wait(lambda: set(alerts) <= firing(lab), "%s to fire" % (alerts,), seconds=90)


def clears(lab, *alerts):
    lab.wait(lambda: not set(alerts) & firing(lab), "%s to clear" % (alerts,), seconds=120)


def quiet(lab):
    """Nothing fires but that the nodes are idle, in a cluster that Prometheus has seen."""
    seen = "http://127.0.0.1:9090/api/v1/query?query=aether_cluster_complete==1"
    lab.wait(
        lambda: json.loads(said(lab, "curl", "-sfg", seen))["data"]["result"] and not firing(lab),
        "Prometheus to see a cluster that is well",
        seconds=120,
    )
