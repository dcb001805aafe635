# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Slices: the leader puts instances on members on duty, moves them, and takes them away (docs/product.md 5 and 6)."""

from __future__ import annotations

import hashlib
from typing import Any, Dict, List, Optional

from .failing import NOT_IN_STORE, Failing

ACTIVATION = (0.4, 1.2)
UNLOADING = (2.5, 3.0)
# A draining node gives up one slice after the other: each has a turn, and leaves within it.
TURN, LEAVES, UNLOADING_WITHIN_TURN = 5.0, 2.9, (0.1, 0.3)
STUCK = (360.0, 390.0)  # the leader takes away what has been UNLOADING for so long
EMPTY = 0.05  # a draining node that has nothing to give is done


def _runs(entry: Optional[dict]) -> bool:
    return entry is not None and "ghost" not in entry and entry["state"] in ("ACTIVE", "UNLOADING")


class SliceEngine:
    def __init__(self, node):
        self.node = node
        self.drains: Dict[str, Any] = {}  # node and time of its drain -> (when this leader first saw it, what was there to move)
        self.failing = Failing(node)
        self.believed: Dict[str, dict] = {}  # artifact -> the number that this leader goes by, until the slice is set again
        self.just_set: set = set()  # slices whose count was written since the last tick
        self._replaced: Dict[Any, float] = {}  # (drain, artifact) -> when the replacement was started
        self._turn = 0  # whose turn it is to get an instance
        self._timers: Dict[str, float] = {}

    def _after(self, what: str, span) -> bool:
        """True once ``span`` has passed since this was first asked for."""
        return self.node.now() >= self._timers.setdefault(what, self.node.now() + self.node.between(span))

    def on_duty(self) -> List[str]:
        node = self.node
        return sorted(n for n in node.members() if (node.store.get("lifecycle/" + n) or {}).get("state") == "ON_DUTY")

    def instances(self, artifact: str) -> Dict[str, dict]:
        return dict(self.node.store.items("instance/%s/" % artifact))

    def runs(self, artifact: str, host: str) -> bool:
        """By the host's own word; the state may say more."""
        return "ghost" not in self.instances(artifact).get(host, {"ghost": True})

    def has_loaded(self, artifact: str) -> bool:
        """Does this process run an instance?"""
        instance = self.instances(artifact).get(self.node.id, {"ghost": True})
        return "ghost" not in instance and instance["at"] > self.node.consensus.not_loaded

    def loaded(self) -> List[str]:
        """The slices that this process runs."""
        placed = {key.rpartition("/")[0] for key, _ in self.node.store.items("instance/")}
        return sorted(filter(self.has_loaded, placed))

    def tick(self) -> Dict[str, Any]:
        """The next changes; called on the leader only."""
        changes: Dict[str, Any] = self.failing.removed()
        members = set(self.node.members())
        targets = {a: t for a, t in self.node.store.items("target/") if "target/" + a not in changes}
        for key, _ in self.node.store.items("instance/"):
            artifact, host = key.rsplit("/", 1)
            if host not in members or artifact not in targets:
                changes["instance/" + key] = self._left_behind(key) if host in members else None
        on_duty = self.on_duty()
        for artifact, target in targets.items():
            if self.node.switches.autoscaler_caps and target["instances"] > len(members):
                changes["target/" + artifact] = dict(target, instances=len(members), min=len(members))
            self._towards(artifact, dict(target, **self.believed.get(artifact, {})), on_duty, members, changes)
        self.just_set.clear()
        if self.node.switches.load_drops:
            self.node.switches.load_drops = False
            self._scale_down(targets, changes)
        self._drain(targets, on_duty, changes)
        unloaded = [key for key, entry in changes.items() if self._unloads(key, entry, members)]
        return {"unloaded": unloaded, **changes} if unloaded else changes

    def _scale_down(self, targets: Dict[str, dict], changes: Dict[str, Any]) -> None:
        """Take one instance from each slice above its minimum. The new count becomes the minimum."""
        for artifact, target in targets.items():
            count = target["instances"] - 1
            if count >= target["min"]:
                changes["target/" + artifact] = dict(target, instances=count, min=count, owner=None)
                self.node.event("SCALE_DOWN", "scaled down", {"artifact": artifact, "newInstances": str(count)})

    def _unloads(self, key: str, entry: Any, members: set) -> bool:
        """Does this change take a running instance from a member that stays?"""
        if not key.startswith("instance/") or key.rpartition("/")[2] not in members:
            return False
        return _runs(self.node.store.get(key)) and not _runs(entry)

    def _left_behind(self, key: str) -> Optional[dict]:
        """What stays of an instance without a blueprint: nothing, or an old entry that counts as running."""
        instance, switches = self.node.store.get("instance/" + key), self.node.switches
        if instance.get("phantom") == "new":
            return instance
        if switches.removal_lasts:
            until = instance.get("removed", self.node.now() + self.node.t(switches.removal_lasts))
            return dict(instance, state="UNLOADING", removed=until) if self.node.now() < until else None
        if instance["state"] != "ACTIVE" or "ghost" in instance or switches.phantoms < 1:
            return None
        switches.phantoms -= 1
        return dict(instance, ghost=True, phantom="new")

    def _towards(self, artifact, target, on_duty, members, changes):
        node = self.node
        placed = {host: i for host, i in self.instances(artifact).items() if host in members}
        reason = self.failing.reason(artifact)
        for host, instance in placed.items():
            key = "instance/%s/%s" % (artifact, host)
            if "phantom" in instance:
                changes[key] = dict(instance, phantom="counted")
            elif "removed" in instance:
                changes[key] = {"state": "FAILED", "at": instance["at"], "reason": NOT_IN_STORE % artifact}
            elif instance["state"] == "ACTIVATING" and node.switches.stuck_loads > 0:
                node.switches.stuck_loads -= 1
                changes[key] = dict(instance, state="LOADING", ghost=True)
            elif instance["state"] == "FAILED":
                if self.failing.unloads(artifact):
                    changes[key] = None
            elif instance["state"] == "LOADED" and instance["by"] != node.id:
                changes[key] = {"state": "ACTIVATING", "at": node.store.phase}  # only a new leader tells it again
            elif instance["state"] == "ACTIVATING" and node.switches.lost_activations > 0:
                node.switches.lost_activations -= 1
                changes[key] = dict(instance, state="LOADED", by=node.id)
            elif instance["state"] == "ACTIVATING" and node.repository.is_loaded(artifact, host, instance["at"]) and not node.application.holds_slices() and self._after("active/%s/%s" % (key, instance["at"]), (ACTIVATION[0] + node.switches.slice_delay, ACTIVATION[1] + node.switches.slice_delay)):
                why = reason or self.failing.race(artifact)
                changes[key] = dict(instance, state="FAILED", reason=why) if why else dict(instance, state="ACTIVE")
                if not why:
                    changes.update(node.repository.topics_of(artifact, host, instance["at"]))
                    changes["override/scaling-cooldown/" + artifact] = str(node.wall_ms())  # the product's own note, which stays
            elif "ghost" in instance:
                if self._after("stuck/%s/%s" % (key, instance["at"]), STUCK):
                    changes[key] = None
            elif instance["state"] == "UNLOADING" and self._after("gone/%s/%s" % (key, instance["at"]), UNLOADING if host in on_duty else UNLOADING_WITHIN_TURN):
                changes[key] = dict(instance, ghost=True) if node.switches.ghosts and host not in on_duty else None
        draining = [h for h in placed if self._evicts(artifact, h)]
        if draining and artifact not in self.just_set:
            return
        staying = [h for h, i in placed.items() if i["state"] != "UNLOADING" and h in on_duty + draining]
        free = [h for h in on_duty if h not in placed]
        missing = max(0, target["instances"] - len(staying)) if self.failing.may_start(artifact) else 0
        for host in self._to_load(artifact, free, missing, changes):
            changes["instance/%s/%s" % (artifact, host)] = {"state": "ACTIVATING", "at": node.store.phase}
        for host in self._to_unload(artifact, staying, target["instances"]):
            changes["instance/%s/%s" % (artifact, host)] = {"state": "UNLOADING", "at": node.store.phase}

    def _to_load(self, artifact, free, count, changes) -> List[str]:
        """Choose hosts for new instances: empty ones first, then all in turn, however much they run.

        The place only matters for slices with routes. The others go where a test can foresee it, here and in ``_to_unload``.
        """
        count = min(count, len(free))
        if not count or not self.node.routes.of_slice(artifact):
            return sorted(free, key=lambda host: (self._load(host, changes), host))[:count]
        chosen = [host for host in free if not self._load(host, changes)][:count]
        on_duty = self.on_duty()
        while len(chosen) < count:
            host = on_duty[self._turn % len(on_duty)]
            self._turn += 1
            if host in free and host not in chosen:
                chosen.append(host)
        return chosen

    def in_hash_order(self, artifact, hosts) -> List[str]:
        """Order hosts as the API lists them: by a hash of slice and host."""
        if not self.node.routes.of_slice(artifact):
            return sorted(hosts)
        return sorted(hosts, key=lambda host: hashlib.sha256(f"{artifact}/{host}".encode()).digest())

    def _to_unload(self, artifact, hosts, wanted) -> List[str]:
        """Choose the surplus instances: those that the API lists last, unless a switch says otherwise."""
        if len(hosts) <= wanted:
            return []
        ordered = self.in_hash_order(artifact, hosts)
        first = dict(pair.split("=") for pair in self.node.switches.unloads.split()).get(artifact.split(":")[1])
        return sorted(ordered, key=lambda host: host == first)[wanted:]

    def rejected(self) -> Dict[str, Any]:
        """A new leader takes up every slice of every blueprint, those as well that were not taken when they were posted."""
        by_name = {artifact.rsplit(":", 1)[0]: artifact for artifact, _ in self.node.store.items("target/")}
        taken = {}
        for identity, blueprint in self.node.store.items("blueprint/"):
            for entry in blueprint["slices"]:
                artifact = entry["artifact"]
                if self.node.switches.forgets_scaling:
                    self.believed[artifact] = {"instances": entry["instances"]}
                if artifact not in by_name.values():
                    beside = by_name.get(artifact.rsplit(":", 1)[0])
                    taken["target/" + artifact] = dict({"instances": entry["instances"], "min": entry["min"], "owner": identity}, **({"beside": beside} if beside else {}))
        return taken

    def _load(self, host, changes) -> int:
        """How many instances a host has or is about to get."""
        here = {key for key, _ in self.node.store.items("instance/")}
        here |= {key[len("instance/"):] for key, value in changes.items() if key.startswith("instance/") and value is not None}
        return sum(1 for key in here if key.endswith("/" + host))

    def _evicts(self, artifact, host) -> bool:
        """Is this a slice with routes on a draining host? Then only the drain, or a new count, moves it."""
        return self.node.store.get("lifecycle/" + host, {}).get("state") == "DRAINING" and bool(self.node.routes.of_slice(artifact))

    def _evict(self, artifact, host, drain, changes):
        """Start a replacement on the first free member, whatever the count; later unload the instance."""
        node = self.node
        placed = self.instances(artifact)
        if placed[host]["state"] == "UNLOADING":
            return
        if (drain, artifact) not in self._replaced:
            free = [h for h in self.on_duty() if h not in placed]
            if free:
                changes[f"instance/{artifact}/{free[0]}"] = {"state": "ACTIVATING", "at": node.store.phase}
                self._replaced[drain, artifact] = node.now()
            return
        runs_elsewhere = any(i["state"] == "ACTIVE" for h, i in placed.items() if h != host)
        if runs_elsewhere and node.now() - self._replaced[drain, artifact] >= node.t(LEAVES):
            changes[f"instance/{artifact}/{host}"] = {"state": "UNLOADING", "at": node.store.phase}

    def _drain(self, targets, on_duty, changes):
        node = self.node
        for host, entry in node.store.items("lifecycle/"):
            if entry["state"] not in ("DRAINING", "SHUTTING_DOWN") or node.switches.stuck_drain or entry.get("stuck") or ("lifecycle/" + host) in changes:
                continue
            held = [a for a in targets if self.runs(a, host)]
            since, order = self.drains.setdefault("%s/%s" % (host, entry["at"]), (node.now(), sorted(held)))
            stays = node.now() - since
            for position, artifact in enumerate(order):
                if artifact not in held:
                    continue
                if self._evicts(artifact, host):
                    if stays >= node.t(TURN * position):
                        self._evict(artifact, host, (host, entry["at"]), changes)
                    break
                placed = self.instances(artifact)
                elsewhere = [h for h, i in placed.items() if h in on_duty and i["state"] == "ACTIVE"]
                if len(elsewhere) < targets[artifact]["instances"]:
                    break  # nobody on duty is free of this slice: it never ends
                # One that is shut down does not wait for turns.
                if placed[host]["state"] != "UNLOADING" and (entry["state"] == "SHUTTING_DOWN" or stays >= node.t(TURN * position + LEAVES)):
                    changes["instance/%s/%s" % (artifact, host)] = {"state": "UNLOADING", "at": node.store.phase}
                break
            if not held and entry["state"] == "DRAINING" and stays >= node.t(max(TURN * len(order), EMPTY)):
                changes["lifecycle/" + host] = dict(entry, state="DECOMMISSIONED")
