# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What runs have left on simulated nodes and in the notes' files, read without the collection."""

from __future__ import annotations

import json

WRITTEN_BY_CLIENTS = ("blueprint", "target", "lifecycle", "override", "override-of", "artifact")
# Overrides that stay: the blueprints' files, the records of releases, and the product's own.
LASTING = ("override/aether-blueprint.", "override/aether-former.", "override/scaling-cooldown/")


class Outcomes:
    """``plays``: a ReadmePlays."""

    def __init__(self, plays):
        self._plays = plays
        self._cluster = plays.cluster

    def assert_no_write_since(self, before):
        after = self.writes()
        written = [key for key in {*before, *after} if before.get(key) != after.get(key)]
        assert not written, f"a run that may change nothing has written {sorted(written)}"

    def writes(self):
        """Return the version of each entry, which an identical write changes too, and the notes."""
        self._cluster.wait_for_quiet()
        entries = self._stores()[0].entries
        versions = {k: v for k, (_, v) in entries.items() if k.split("/")[0] in WRITTEN_BY_CLIENTS}
        files = [*self._files_on_hosts(), *self._files_on_controller()]
        return {**versions, **{str(file): file.read_text() for file in files}}

    def assert_whole(self, counts, scaled_by_hand=()):
        """Every member is on duty, and the slices have these counts as wanted ones and minimums.

        ``scaled_by_hand``: slices that may have a lower minimum.
        """
        self.assert_counts(counts)
        assert not self.off_duty()
        for store in self._stores():
            minimums = {a: target["min"] for a, target in store.items("target/")}
            assert minimums == {**counts, **{a: minimums[a] for a in scaled_by_hand}}
            entries = [entry for _, each in store.items("blueprint/") for entry in each["slices"]]
            in_blueprints = sorted((e["artifact"], e["instances"], e["min"]) for e in entries)
            assert in_blueprints == sorted((a, counts[a], minimums[a]) for a in counts)
        assert self.open_notes() == []

    def assert_counts(self, counts):
        """So many instances are wanted, run, and can be reached through every member."""
        self._cluster.wait_for_quiet()
        for store in self._stores():
            assert {a: target["instances"] for a, target in store.items("target/")} == counts
            states = {a: [i["state"] for _, i in store.items(f"instance/{a}/")] for a in counts}
            assert states == {artifact: ["ACTIVE"] * count for artifact, count in counts.items()}
        assert not self._cluster.unreachable(*(artifact.split(":")[1] for artifact in counts))

    def counts(self):
        return {a: target["instances"] for a, target in self._stores()[0].items("target/")}

    def off_duty(self):
        states = self._stores()[0].items("lifecycle/")
        return {member for member, entry in states if entry["state"] != "ON_DUTY"}

    def open_notes(self):
        """Name the notes that a later run or a keeper would act on."""
        on_hosts = [json.loads(file.read_text()) for file in self._files_on_hosts()]
        newest = {note["node"]: note for note in sorted(on_hosts, key=lambda note: note["written"])}
        overrides = [
            prefix + key
            for prefix in ("override/", "override-of/")
            for key, _ in self._stores()[0].items(prefix)
        ]
        return [
            *(f"{node} on the hosts" for node, note in newest.items() if note["phase"] != "ended"),
            *(file.name for file in self._files_on_controller()),
            *(key for key in overrides if not key.startswith(LASTING)),
        ]

    def _stores(self):
        return [self._cluster.nodes[member].store for member in self._cluster.running()]

    def _files_on_hosts(self):
        hosts = [self._plays.folder / "hosts" / member for member in self._plays.names]
        return [file for host in hosts for file in host.glob("drains/*.json")]

    def _files_on_controller(self):
        return list(self._plays.notes_folder.glob("*.json"))
