# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Requests about blueprints, their slices, and the scheduled tasks and consumers of those."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from ...basics.errors import Data
from ...basics.names import base
from ...basics.times import utc
from ...cluster.applications.blueprint_text import without_version
from ...cluster.applications.blueprints import Document
from ...cluster.applications.failures import DELETED, FAILED, Event, short_reason
from ...cluster.applications.succession import as_running, superseded
from ..client import Answer, Client, Endpoint, Write, refusal
from ..reading import (
    ARTIFACT,
    COUNT,
    FLAG,
    TEXT,
    Entries,
    Fields,
    below,
    fields,
    known,
    read,
)
from .events import ANY_NODE, Events
from .scheduled_task import Task
from .settings import Settings

ANY_SLICE = "a slice"
GIVEN_UP = ("FAILED", "ROLLED_BACK")
LATEST = 2**33  # seconds since 1970 that a date can still show
# After 1.0.0-rc4, a validation also looks for the JARs, which a deployment copies only later.
NO_JAR = "Artifact not found in "
MOST_STREAMS = 20  # that a message names
DEPLOYMENT_OVER = ("COMPLETED", "ROLLED_BACK", "FAILED")

TASKS = "/api/v1/scheduled-tasks"
CONSUMERS = "/api/v1/streams/declarative-consumers"


class Blueprints(Events, Settings):
    BLUEPRINT = "/api/v1/blueprints"
    SLICES = "/api/v1/slices"

    def scale(self, artifact: str, instances: int) -> Write:
        return "POST", "/api/v1/scale", {"artifact": artifact, "instances": instances}

    def apply(self, text: str) -> Write:
        """Of a blueprint in TOML. The cluster may still reject it later (docs/product.md 9)."""
        return "POST", self.BLUEPRINT, without_version(text)

    def not_bound(self, answer: Answer) -> list[str]:
        """Sentences about the streams that the answer to ``apply`` names as rejected."""
        found = answer.get("rejectedStreamBindings")
        entries = found[:MOST_STREAMS] if isinstance(found, list) else []
        text = "The cluster has rejected the stream %.100s, so its slices cannot start: %.300s"
        return [text % (e.get("field"), e.get("message")) for e in entries if isinstance(e, dict)]

    def delete(self, identity: str) -> Write:
        """Of a blueprint and its slices. An unknown one gives 200, too."""
        return "DELETE", below(self.BLUEPRINT, identity), None

    def validate(
        self, client: Client, endpoint: Endpoint, text: str
    ) -> tuple[list[str], list[str]]:
        """(errors, warnings) of a member about a blueprint. Changes nothing."""
        path = self.BLUEPRINT + "/validate"
        answer = client.probe(endpoint, "POST", path, without_version(text))
        if answer.status != 200:
            raise refusal(endpoint, path, answer)
        found = fields(answer, endpoint, path)
        errors, warnings = (
            [found.cleaner.text(str(entry)) for entry in found.entries(name)]
            for name in ("errors", "warnings")
        )
        if errors and all(NO_JAR in error for error in errors):
            return [], warnings
        is_valid = errors or found.get("valid", FLAG)
        return errors if is_valid else ["The cluster refuses it without a reason."], warnings

    def blueprint(self, client: Client, endpoint: Endpoint, identity: str) -> Data | None:
        """A blueprint of the cluster. None if the member does not have it. Raises EndpointTrouble.

        The answer for an unknown one has an error text (docs/product.md 9). Only ask
        members in sync.
        """
        found = known(client, endpoint, below(self.BLUEPRINT, identity), "Blueprint not found")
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

    def blueprints(self, client: Client, endpoint: Endpoint) -> Entries:
        return self._present(client, endpoint, self._sizes(client, endpoint))

    def former_ids(self, client: Client, endpoint: Endpoint, identity: str) -> list[str]:
        """Blueprints whose slices this one has taken over. Other reads leave them out."""
        listed = self._listed(client, endpoint)
        found = self._superseded(client, endpoint, list(listed))
        return sorted(former for former, successor in found.items() if successor == identity)

    def documents(self, client: Client, endpoint: Endpoint, ids: Iterable[str]) -> list[Document]:
        """These blueprints, with the versions that run. Raises EndpointTrouble."""
        found = self._documents(client, endpoint, ids)
        slices = read(client, endpoint, self.SLICES).objects("slices") if found else []
        listed = {entry.artifact("artifact"): entry.text("version") for entry in slices}
        return as_running(found, [a for a, wanted in listed.items() if a.endswith(":" + wanted)])

    def _documents(self, client: Client, endpoint: Endpoint, ids: Iterable[str]) -> list[Document]:
        """These blueprints, without those that were deleted just now. Raises EndpointTrouble."""
        found = []
        for shown in self._present(client, endpoint, ids):
            slices = shown["slices"]
            added = frozenset(s["artifact"] for s in slices if s["dependency"])
            own = {s["artifact"]: s["instances"] or 0 for s in slices if s["artifact"] not in added}
            found.append(Document(shown["id"], own, added))
        return found

    def removals(self, client: Client, endpoint: Endpoint, ids: Sequence[str]) -> list[Event]:
        """Events get lost and expire. The status keeps a failure until the blueprint is deleted."""
        listed = set(map(base, self._listed(client, endpoint))) if ids else set()
        gone = sorted(identity for identity in set(ids) if base(identity) not in listed)
        return [event for identity in gone for event in self._outcome(client, endpoint, identity)]

    def _outcome(self, client: Client, endpoint: Endpoint, identity: str) -> list[Event]:
        path = below(self.BLUEPRINT + "/status", identity)
        status = known(client, endpoint, path, "Blueprint not found")
        if status is None:
            return [Event("", DELETED, identity)]
        if status.text("overallStatus") not in GIVEN_UP:
            return []
        at = utc(min((status.whole("timestampMs") or 0) // 1000, LATEST))
        reason = short_reason(status.text("cause"))
        slices = status.entries("failingSlices", ARTIFACT)  # all of the blueprint
        events = self.all_slice_events(client, [endpoint])
        told = [e for e in events if e.artifact in slices and e.reason == reason]
        instance = max(told).instance if told else (ANY_SLICE, ANY_NODE)
        return [Event(at, FAILED, identity, *instance, reason)]

    def all_deployments(self, client: Client, endpoint: Endpoint) -> Entries:
        return [
            {
                **entry.pick(TEXT, id="deploymentId", blueprint="blueprintId", state="state"),
                "strategy": entry.text("strategy").lower(),
                "in_progress": entry.text("state").upper() not in DEPLOYMENT_OVER,
            }
            for entry in read(client, endpoint, "/api/v1/deploy").objects("deployments")
        ]

    def scheduled_tasks(self, client: Client, endpoint: Endpoint) -> dict[Task, bool]:
        """Read each task, and whether it is paused (docs/product.md 9)."""
        entries = read(client, endpoint, TASKS).objects("tasks")
        return {_task(entry): bool(entry.get("paused", FLAG)) for entry in entries}

    def consumers(self, client: Client, endpoint: Endpoint) -> set[Task]:
        return {_task(entry) for entry in read(client, endpoint, CONSUMERS).objects("consumers")}

    def set_paused(self, task: Task, paused: bool) -> Write:
        path = f"{TASKS}/pause" if paused else f"{TASKS}/resume"
        for part in task:
            path = below(path, part)
        return "POST", path, None

    def _present(self, client: Client, endpoint: Endpoint, ids: Iterable[str]) -> Entries:
        """These blueprints, without those that were deleted just now."""
        return list(filter(None, (self.blueprint(client, endpoint, identity) for identity in ids)))

    def _listed(self, client: Client, endpoint: Endpoint) -> dict[str, int]:
        """Blueprint -> how many slices it has."""
        found = read(client, endpoint, self.BLUEPRINT).objects("blueprints")
        return {b.artifact("id"): b.count("sliceCount") for b in found}

    def _sizes(self, client: Client, endpoint: Endpoint) -> dict[str, int]:
        """Without former versions, which stay listed and run nothing."""
        listed = self._listed(client, endpoint)
        former = self._superseded(client, endpoint, list(listed))
        return {identity: size for identity, size in listed.items() if identity not in former}

    def _superseded(self, client: Client, endpoint: Endpoint, ids: list[str]) -> dict[str, str]:
        names = [base(identity) for identity in ids]
        versions = [identity for identity in ids if names.count(base(identity)) > 1]
        if not versions:
            return {}
        slices = read(client, endpoint, self.SLICES).objects("slices")
        running = {entry.artifact("artifact") for entry in slices}
        return superseded(self._documents(client, endpoint, versions), running)

    def _wanted_slices(
        self, client: Client, endpoint: Endpoint, sizes: Mapping[str, int], slices: list[Fields]
    ) -> tuple[dict[str, int], dict[str, int]]:
        """Artifact -> wanted instances: of all slices, and of those that a blueprint has.

        The list of slices leaves out those without an instance (docs/product.md 9), and has a
        previous version while that unloads. ``version`` is the wanted one.
        """
        listed = {
            s.artifact("artifact"): s.count("targetInstances")
            for s in slices
            if s.text("version") == s.artifact("artifact").rpartition(":")[2]
        }
        count = sum(sizes.values())
        if count == len(listed):
            return listed, listed
        found = self._present(client, endpoint, sizes)
        counts = {s["artifact"]: s["instances"] or 0 for b in found for s in b["slices"]}
        wanted, names = dict(listed), {base(artifact) for artifact in listed}
        if count > len(listed):
            # A version beside a listed one belongs to another blueprint, which the cluster refused.
            wanted.update({a: instances for a, instances in counts.items() if base(a) not in names})
        in_blueprints = {a: n for a, n in wanted.items() if a in counts}
        return wanted, in_blueprints if len(wanted) > count else wanted


def _task(entry: Fields) -> Task:
    return Task(entry.exact("configSection"), entry.artifact("artifact"), entry.exact("method"))
