# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of a support bundle, and the problems on its first page.

Pure functions. A host is a dict of plugin_utils/hosts/facts.py with the results of
_aether_host_info (``look``) and _aether_support_info (``report``), which may have failed.
``cluster`` is the result of operations/status/support_bundle.py, or only ``msg`` if that failed.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..basics.errors import Data, with_code
from .preflight.clocks import clock_findings

LOW_DISK_MB, LOW_DISK = 200, 0.05  # a small disk may have less left
LOW_MEMORY = 0.05  # of what the host has

Host = Mapping[str, Any]

PAGE = """# Support bundle %s

## What looks wrong

%s

## The playbook that stopped

```
%s
```

## The cluster

```
%s
```

## What is left to do

%s

## The files

- `cluster.json`: what the members answer about the cluster as a whole
- `MEMBER/view.json`: the member's own view of the cluster
- `MEMBER/host.json`: service, disks, memory and clock of its host
- `MEMBER/journal.txt`, `unit.txt`, `aether.toml`, `environment.txt`: from its host
- `MEMBER/threads.txt`: a thread dump, if the node runs and does not answer

Known secrets are replaced by `********`. Look through the files before you give them to others.
"""


def findings(hosts: Sequence[Host], cluster: Mapping[str, Any]) -> list[str]:
    """The problems as sentences, the worst first."""
    reasons = cluster.get("quorum", {}).get("reasons", ())
    reasons = sorted(reasons, key=lambda reason: reason["code"] != "lost_majority")
    clocks = {host["id"]: host["report"].get("clock") for host in hosts}
    return [
        *([] if "quorum" in cluster else [cluster["msg"]]),
        *(with_code(r["sentence"], r["code"]) for r in reasons if r["blocks"]),
        *(found for host in hosts if host["in_play"] for found in host_findings(host)),
        *("%s: %s" % (finding.node, finding.sentence) for finding in clock_findings(clocks)),
        *cluster.get("unsettled", ()),
        *sorted({host["report"]["lock"] for host in hosts if host["report"].get("lock")}),
    ]


def host_findings(host: Host) -> Iterator[str]:
    node, look, report = host["id"], host["look"], host["report"]
    if "timedout" in look or "timedout" in report:
        yield (
            f"{node}: its host is slow or hangs, and was not examined in time. To wait longer,"
            " raise aether_bundle_timeout."
        )
        return
    if "service" not in report:
        is_lost = look.get("unreachable") or report.get("unreachable")
        why = str(report.get("msg") or look.get("msg", "")).replace("Task failed: ", "")
        text = "%s: its host is unreachable. %s" if is_lost else "%s: its host was not examined. %s"
        yield text % (node, " ".join(why.split()))
        return
    unit = report["service"]
    if unit["LoadState"] == "not-found":
        yield "%s has no service on its host. The playbook site installs a member." % node
    elif look.get("fenced"):
        yield f"{node} does not run on this host: it was replaced or removed, so it is blocked."
    elif unit["SubState"] == "start-pre":
        yield "%s waits for other members before it starts. Its journal says for which." % node
    elif unit["ActiveState"] == "inactive" and unit["Result"] == "success":
        text = "%s does not run: its service is stopped since %s. The playbook site starts it."
        yield text % (node, unit["InactiveEnterTimestamp"] or "the boot")
    else:
        yield from report["findings"]
    if unit["Result"] == "oom-kill":
        yield "%s was killed because its host had no memory left." % node
    if report["silent"]:
        dump = " A thread dump is in %s/threads.txt." % node
        dump = dump if "threads.txt" in report["files"] else ""
        yield "%s runs and does not answer on its own host.%s" % (node, dump)
    if unit["NRestarts"] != "0":
        text = "%s has crashed: systemd has started it again %s times."
        yield text % (node, unit["NRestarts"])
    for disk in report["disks"]:
        if disk["free_mb"] < min(LOW_DISK_MB, LOW_DISK * disk["size_mb"]) or not disk["inodes"]:
            text = "%s: the disk at %s is full. %d MB of %d MB are free%s."
            more = "" if disk["inodes"] else ", and no inodes"
            yield text % (node, disk["path"], disk["free_mb"], disk["size_mb"], more)
    machine = look.get("machine")
    if machine and machine["available_mb"] < LOW_MEMORY * machine["memory_mb"]:
        text = "%s: its host has %d MB of memory left, of %d MB."
        yield text % (node, machine["available_mb"], machine["memory_mb"])
    release = host["seen"].get("release")
    if release and host["wanted_release"] not in ("", release):
        yield "%s has the build %s, and the inventory another one. Run upgrade." % (node, release)


def files(
    name: str, found: Sequence[str], hosts: Sequence[Host], cluster: Mapping[str, Any], stopped: str
) -> Data:
    """Name -> content of each file: a text, or data for JSON.

    ``stopped``: the output of a play that stopped, else empty.
    """
    numbered = ["%d. %s" % entry for entry in enumerate(found, 1)]
    steps = cluster.get("steps", ["The members could not be asked."])
    parts = (
        "\n".join(numbered) or "Nothing. Every member is healthy.",
        stopped or "None.",
        "\n".join(cluster.get("table", ())),
        "\n".join(steps) or "Nothing: the members are as the inventory says.",
    )
    written: Data = {
        "README.md": PAGE % (name, *parts),
        "cluster.json": {name: value for name, value in cluster.items() if name != "views"},
        **{"%s/view.json" % node: view for node, view in cluster.get("views", {}).items()},
    }
    for host in hosts:
        node, facts = host["id"], dict(host["report"])
        texts = facts.pop("files", {})
        written["%s/host.json" % node] = {**host["look"], "support": facts}
        written.update({"%s/%s" % (node, name): text for name, text in texts.items()})
    return written
