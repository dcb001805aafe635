# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The management API of Aether 1.0 (docs/product.md 4)."""

from __future__ import annotations

import contextlib
import json
import re
from collections.abc import Iterable, Mapping
from urllib.parse import quote

from ...cluster.blueprints import Document
from ...cluster.model import Data, Instance, View
from ...cluster.names import base
from ..client import Answer, Client, Endpoint, EndpointTrouble, Write, refusal
from ..minting import by_hand
from .reading import (
    ARTIFACT,
    COUNT,
    FLAG,
    MOST_NODES,
    NODE,
    NUMBER,
    TEXT,
    Fields,
    fields,
    read,
    read_list,
    view,
)

Entries = list[Data]
NAME = "v1"
HAS_IDS = HAS_LEADER = HAS_LIFECYCLE = HAS_LISTS = SHOWS_STATE = True
CAN_ACTIVATE = CAN_APPLY = CAN_STORE = True
COMMANDS = False

STATUS = "/api/status"
METRICS = "/api/metrics"
SLICES = "/api/slices"
BLUEPRINT = "/api/blueprint"
THRESHOLDS = "/api/thresholds"
LEVELS = "/api/logging/levels"
CONFIG = "/api/config"
# The leader adds such an override for each slice that becomes active.
OWN_NOTE = "scaling-cooldown/"
LONGEST_NAME = 3000  # characters; a request line may have 4096
DEPLOYMENT_OVER = ("COMPLETED", "ROLLED_BACK", "FAILED")
# The thresholds of an empty cluster (recording 3-ready).
DEFAULT_THRESHOLDS = {"cpu.usage": (0.7, 0.9), "heap.usage": (0.7, 0.85)}


def recognise(answer: Answer) -> bool:
    """Whether this is v1's answer to ``GET /health``, which it does not have (3-ready)."""
    return answer.status == 404 and answer.text.startswith("File not found")


@view
def read_view(client: Client, endpoint: Endpoint) -> View:
    """It takes seven small reads over one connection, one more if the member has slices, and one
    for each blueprint if a slice has no instance.
    """
    ready = client.read(endpoint, "/health/ready", accept=(200, 503))
    status = read(client, endpoint, STATUS)
    node, leader = status.node("nodeId"), status.text("leader", "none")
    latency = status.inner("metrics").number("avgLatencyMs")
    lifecycle = read_list(client, endpoint, "/api/nodes/lifecycle", MOST_NODES)
    slices = read(client, endpoint, SLICES).objects("slices")
    topology = read(client, endpoint, "/api/cluster/topology")
    sizes = _sizes(client, endpoint)
    targets, in_blueprints = _wanted_slices(client, endpoint, sizes, slices)
    instances = tuple(
        Instance(
            s.artifact("artifact"),
            i.node("nodeId"),
            i.sentence("state"),
            i.sentence("failureReason"),
        )
        for s in slices
        for i in s.objects("instances")
    )
    loaded = None
    if any(i.node == node for i in instances):
        loaded = frozenset(read(client, endpoint, "/api/node/slices").entries("slices", ARTIFACT))
    evidence = [
        *(("blueprint %s" % identity, "%d slices" % size) for identity, size in sizes.items()),
        *(
            ("threshold %s" % metric, "%s/%s" % levels)
            for metric, levels in alert_levels(client, endpoint).items()
            if DEFAULT_THRESHOLDS.get(metric) != levels
        ),
        *(("slice %s" % artifact, "%d wanted" % n) for artifact, n in in_blueprints.items()),
    ]
    return View(
        endpoint=endpoint.url,
        name=endpoint.name,
        node_id=node,
        ready=ready.status == 200,
        leader=None if leader in ("", "none") else status.node("leader"),
        peers=_peers(status),
        cluster_size=topology.count("clusterSize"),
        core_nodes=frozenset(topology.entries("coreNodes", NODE, MOST_NODES)),
        lifecycle={e.node("nodeId"): e.sentence("state") for e in lifecycle},
        lifecycle_at={
            e.node("nodeId"): e.plain["updatedAt"] / 1000 for e in lifecycle if e.whole("updatedAt")
        },
        evidence=tuple(sorted(evidence)),
        instances=instances,
        loaded=loaded,
        targets=targets,
        minimums={s.artifact("artifact"): s.count("minInstances") for s in slices},
        uptime=status.whole("uptimeSeconds"),
        latency=None if latency is None else latency / 1000,
        blueprints=tuple(sizes),
    )


def glance(client: Client, endpoint: Endpoint) -> str:
    """A text that changes when the member shows another state or other members.

    Much faster than a full view. Raises EndpointTrouble.
    """
    status = read(client, endpoint, STATUS)
    slices = read(client, endpoint, SLICES).objects("slices")
    names = ("artifact", "targetInstances", "minInstances")
    wanted = sorted(str([s.plain.get(name) for name in names]) for s in slices)
    others = [read(client, endpoint, path).plain for path in (THRESHOLDS, LEVELS)]
    seen = [status.text("leader"), sorted(_peers(status)), wanted, others]
    seen += [_sizes(client, endpoint), overrides(client, endpoint)]
    return json.dumps(seen, sort_keys=True)


def _peers(status: Fields) -> frozenset[str]:
    nodes = status.inner("cluster").objects("nodes", MOST_NODES)
    return frozenset(node.node("id") for node in nodes)


def _sizes(client: Client, endpoint: Endpoint) -> dict[str, int]:
    """Blueprint -> how many slices it has."""
    found = read(client, endpoint, "/api/blueprints").objects("blueprints")
    return {b.artifact("id"): b.count("sliceCount") for b in found}


def _wanted_slices(
    client: Client, endpoint: Endpoint, sizes: Mapping[str, int], slices: list[Fields]
) -> tuple[dict[str, int], dict[str, int]]:
    """Artifact -> wanted instances: of all slices, and of those that a blueprint has.

    The list of slices leaves out those without an instance (docs/product.md 6). It may have an old
    entry that all other members have forgotten. ``version`` is the wanted one, if any is.
    """
    listed = {
        s.artifact("artifact"): s.count("targetInstances")
        for s in slices
        if s.text("version") == s.artifact("artifact").rpartition(":")[2]
    }
    count = sum(sizes.values())
    if count == len(listed):
        return listed, listed
    found = _present(client, endpoint, sizes)
    known = {s["artifact"]: s["instances"] or 0 for b in found for s in b["slices"]}
    wanted, names = dict(listed), {base(artifact) for artifact in listed}
    if count > len(listed):
        # A version beside a listed one belongs to another blueprint, which the cluster refused.
        wanted.update({a: instances for a, instances in known.items() if base(a) not in names})
    in_blueprints = {a: n for a, n in wanted.items() if a in known}
    return wanted, in_blueprints if len(wanted) > count else wanted


def connected_peers(client: Client, endpoint: Endpoint) -> frozenset[str]:
    """Nodes that a member is connected to, also passive ones that are no members.

    It answers this before it is ready.
    """
    status = read(client, endpoint, STATUS)
    return _peers(status) - {status.node("nodeId")}


def activate(node: str) -> Write:
    """Put ``node`` back on duty (docs/product.md 5)."""
    return "POST", "/api/node/activate/" + node, None


def drain(node: str) -> Write:
    """Any member accepts it (docs/product.md 5)."""
    return "POST", "/api/node/drain/" + node, None


def scale(artifact: str, instances: int) -> Write:
    return "POST", "/api/scale", {"artifact": artifact, "instances": instances}


def apply(text: str) -> Write:
    """Of a blueprint in TOML. The cluster may reject it after the answer (docs/product.md 6)."""
    return "POST", BLUEPRINT, text


def delete(identity: str) -> Write:
    """Of a blueprint and its slices. An unknown one gives 200, too."""
    return "DELETE", _below(BLUEPRINT, identity), None


def _below(path: str, name: str) -> str:
    return "%s/%s" % (path, quote(name, safe=":"))


def validate(client: Client, endpoint: Endpoint, text: str) -> tuple[list[str], list[str]]:
    """(errors, warnings) of a member about a blueprint. Changes nothing. Raises EndpointTrouble."""
    path = BLUEPRINT + "/validate"
    answer = client.probe(endpoint, "POST", path, text)
    if answer.status != 200:
        raise refusal(endpoint, path, answer)
    found = fields(answer, endpoint, path)
    errors, warnings = (list(map(str, found.entries(name))) for name in ("errors", "warnings"))
    is_valid = errors or found.get("valid", FLAG)
    return errors if is_valid else ["The cluster refuses it without a reason."], warnings


def may(client: Client, endpoint: Endpoint, role: str) -> str:
    """The member's error if the API key does not have ``role`` (``OPERATOR`` or ``ADMIN``), else
    empty. Raises EndpointTrouble.

    It sends a threshold or a logging level without values, which changes nothing: the member first
    checks the key (docs/product.md 7, recordings auth).
    """
    answer = client.probe(endpoint, "POST", LEVELS if role == "ADMIN" else THRESHOLDS, {})
    return answer.error or "no reason given" if answer.status in (401, 403) else ""


def blueprint(client: Client, endpoint: Endpoint, identity: str) -> Data | None:
    """A blueprint of the cluster. None if the member does not have it. Raises EndpointTrouble.

    The answer for an unknown one is 500 with an error text (docs/product.md 4). Only ask members in
    sync.
    """
    found = _known(client, endpoint, _below(BLUEPRINT, identity), "Blueprint not found")
    if found is None:
        return None
    if found.artifact("id") != identity:
        raise found.unfit(identity, "id")
    slices = [
        {
            "artifact": entry.artifact("artifact"),
            "instances": entry.get("instances", COUNT),
            "dependency": bool(entry.get("isDependency", FLAG)),
        }
        for entry in found.objects("slices")
    ]
    return {"id": identity, "slices": slices}


def _present(client: Client, endpoint: Endpoint, ids: Iterable[str]) -> Entries:
    """These blueprints, without those that were deleted just now."""
    return list(filter(None, (blueprint(client, endpoint, identity) for identity in ids)))


def documents(client: Client, endpoint: Endpoint, ids: Iterable[str]) -> list[Document]:
    """These blueprints, without those that were deleted just now. Raises EndpointTrouble."""
    found = []
    for known in _present(client, endpoint, ids):
        slices = known["slices"]
        added = frozenset(s["artifact"] for s in slices if s["dependency"])
        own = {s["artifact"]: s["instances"] or 0 for s in slices if s["artifact"] not in added}
        found.append(Document(known["id"], own, added))
    return found


def _known(client: Client, endpoint: Endpoint, path: str, absent: str) -> Fields | None:
    answer = client.read(endpoint, path, accept=(200, 404, 500))
    if answer.status == 200:
        return fields(answer, endpoint, path)
    if absent in answer.error:
        return None
    raise refusal(endpoint, path, answer)


def _folder(artifact: str) -> str:
    group, name, version = artifact.split(":")
    return "%s/%s/%s" % (group.replace(".", "/"), name, version)


def stored(client: Client, endpoint: Endpoint, artifact: str) -> Data | None:
    """An artifact in the cluster's repository. None if it is not there. Raises EndpointTrouble."""
    path = "/repository/info/" + _folder(artifact)
    found = _known(client, endpoint, path, "Artifact not found")
    if found is None:
        return None
    return {
        "sha1": found.text("sha1"),
        "size": found.whole("size") or 0,
        "isDeployed": bool(found.get("isDeployed", FLAG)),
    }


def make_it_send(client: Client, endpoint: Endpoint) -> None:
    """Make a member send about 100 KB to the others: it asks them for an artifact with a long name.

    Nothing changes. The member notices then which others do not take what it sends
    (docs/product.md 2).
    """

    def ask(asked: Endpoint) -> None:
        with contextlib.suppress(EndpointTrouble):  # members that are gone do not answer
            name = "x.%s:x:1.0.0" % ("x" * LONGEST_NAME)
            client.read(asked, "/repository/info/" + _folder(name), retries=0)

    client.ask_all(ask, [endpoint] * 30)


def jar(artifact: str) -> str:
    """The path of a JAR in the cluster's repository, the same as for the upload."""
    return "/repository/%s/%s.jar" % (_folder(artifact), "-".join(artifact.split(":")[1:]))


def download(client: Client, endpoint: Endpoint, artifact: str, most: int) -> bytes:
    """A JAR from the cluster's repository. Raises EndpointTrouble, also above ``most`` bytes."""
    return client.read(endpoint, jar(artifact), retries=0, most=most).data


def store(artifact: str, data: bytes) -> Write:
    return "PUT", jar(artifact), data


def repositories(client: Client, endpoint: Endpoint) -> list[str]:
    """Where the member looks for artifacts (``local``, ``builtin``). Empty if it does not show it.

    The rest of the answer may have keys, and is dropped.
    """
    return re.findall(r"[a-z]+", read(client, endpoint, CONFIG).text("slice.repositories"))


def levels(client: Client, endpoint: Endpoint) -> dict[str, str]:
    """Logger -> level, for the levels that were set."""
    found = read(client, endpoint, LEVELS)
    return {name: found.text(name) for name in found.names()}


def set_level(logger: str, level: str) -> Write:
    return "POST", LEVELS, {"logger": logger, "level": level}


def forget_level(logger: str) -> Write:
    return "DELETE", _below(LEVELS, logger), None


def overrides(client: Client, endpoint: Endpoint) -> dict[str, str | None]:
    """Configuration overrides, key -> value, None if it is hidden.

    Without those of the product itself (docs/product.md 6).
    """
    found = read(client, endpoint, CONFIG + "/overrides")
    values = {key: found.text(key) for key in found.names() if not key.startswith(OWN_NOTE)}
    return {key: None if value == "***REDACTED***" else value for key, value in values.items()}


def set_override(key: str, value: str, node: str = "") -> Write:
    """``node``: the only node for which it counts; empty for all."""
    return "POST", CONFIG, {"key": key, "value": value, **({"nodeId": node} if node else {})}


def forget_override(key: str, node: str = "") -> Write:
    return "DELETE", _below(_below(CONFIG + "/node", node) if node else CONFIG, key), None


def alert_levels(client: Client, endpoint: Endpoint) -> dict[str, tuple[float, float]]:
    """Metric -> (warning, critical)."""
    found = read(client, endpoint, THRESHOLDS).each()
    return {m: (v.need("warning", NUMBER), v.need("critical", NUMBER)) for m, v in found}


def thresholds(client: Client, endpoint: Endpoint) -> Entries:
    found = alert_levels(client, endpoint).items()
    return [{"metric": m, "warning": low, "critical": high} for m, (low, high) in found]


def set_threshold(metric: str, warning: float, critical: float) -> Write:
    """All three values are required."""
    return "POST", THRESHOLDS, {"metric": metric, "warning": warning, "critical": critical}


def remove_threshold(metric: str) -> Write:
    """An unknown one gives 200, too."""
    return "DELETE", _below(THRESHOLDS, metric), None


def change_nothing() -> Write:
    """The members must agree on it like on any other write."""
    return remove_threshold("aether.none")


def said_no(answer: Answer) -> str:
    """The reason of a refused drain or activation, else empty.

    Such a refusal is HTTP 200 with ``success: false`` (docs/product.md 5).
    """
    said = str(answer.get("message") or "no reason given")
    return said if answer.get("success") is False else ""


def deployments(client: Client, endpoint: Endpoint) -> list[str]:
    """Those in progress, as words: ``canary of org.example:shop:2.0.0 (DEPLOYING)``."""
    return [
        "%s of %s (%s)" % (d["strategy"] or "deployment", d["blueprint"] or d["id"], d["state"])
        for d in all_deployments(client, endpoint)
        if d["in_progress"]
    ]


def all_deployments(client: Client, endpoint: Endpoint) -> Entries:
    return [
        {
            **entry.pick(TEXT, id="deploymentId", blueprint="blueprintId", state="state"),
            "strategy": entry.text("strategy").lower(),
            "in_progress": entry.text("state").upper() not in DEPLOYMENT_OVER,
        }
        for entry in read(client, endpoint, "/api/deploy").objects("deployments")
    ]


def blueprints(client: Client, endpoint: Endpoint) -> Entries:
    return _present(client, endpoint, _sizes(client, endpoint))


def _load(node: str, values: Fields) -> Data:
    """Cpu and heap as parts of 1, the largest heap in bytes."""
    load = values.pick(NUMBER, cpu="cpu.usage", heap="heap.usage", heap_max="heap.max")
    return {"node": node, **load}


def metrics(client: Client, endpoint: Endpoint) -> Entries:
    """Of all nodes."""
    found = read(client, endpoint, METRICS).inner("load").each()
    return [{**_load(node, v), "heap_used": v.number("heap.used")} for node, v in found]


def read_load(client: Client, endpoint: Endpoint) -> Data:
    """The load of the member from its own answer, with requests per second and milliseconds."""
    status = read(client, endpoint, STATUS, retries=0)
    node, requests = status.node("nodeId"), status.inner("metrics")
    return {
        **_load(node, read(client, endpoint, METRICS, retries=0).inner("load").inner(node)),
        **requests.pick(NUMBER, requests="requestsPerSecond", latency="avgLatencyMs"),
    }


def alerts(client: Client, endpoint: Endpoint) -> Data:
    """Each has its own path, because the path for both returns JSON inside strings."""
    names = ("active", "history")
    return {n: [a.plain for a in read_list(client, endpoint, "/api/alerts/" + n)] for n in names}


def events(client: Client, endpoint: Endpoint) -> Entries:
    return [event.plain for event in read_list(client, endpoint, "/api/events")]


def certificate(client: Client, endpoint: Endpoint) -> Data:
    """The member's certificate. ``seconds_left`` and the times are None without one."""
    found = read(client, endpoint, "/api/certificate")
    names = {"renewal": "renewalStatus", "expires_at": "expiresAt", "last_renewal": "lastRenewalAt"}
    shown = {n: None if v == "N/A" else v for n, v in found.pick(TEXT, **names).items()}
    if shown["renewal"] in (None, "NOT_CONFIGURED"):
        return by_hand(None)
    return {**shown, "seconds_left": found.number("secondsUntilExpiry")}


def workers(client: Client, endpoint: Endpoint) -> list[str]:
    """The nodes that the product made workers (docs/product.md 2)."""
    nodes = read(client, endpoint, "/api/nodes").objects("nodes", MOST_NODES)
    return [node.node("nodeId") for node in nodes if node.text("role") == "WORKER"]


# What aether_info can gather. For "cluster" one member in sync is asked, for "member" each one.
TELLS = {
    "blueprints": ("cluster", blueprints),
    "metrics": ("cluster", metrics),
    "thresholds": ("cluster", thresholds),
    "alerts": ("cluster", alerts),
    "events": ("cluster", events),
    "deployments": ("cluster", all_deployments),
    "certificate": ("member", certificate),
    "workers": ("cluster", workers),
}
