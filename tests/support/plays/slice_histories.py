# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Series of tasks on simulated members, and the writes that each task sends."""

from __future__ import annotations

import json
import re
from unittest.mock import patch

from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    blueprint,
    deploy,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import state

from support.clusters.rc4_members import artifact
from support.files.slice_jars import blueprint_jar, slice_jar
from support.hosts import disks

QUICK = {"min_healthy_time": 0.3, "revert_after": 0.3, "healthy_deadline": 30.0}
SHOP = "org.example:shop"
BAD_VERSIONS = {"slice_fail": "cart:1.2.0", "app_errors": "cart:1.3.0"}


class History:
    """Runs tasks, and keeps the writes of each under its title."""

    def __init__(self, run_task, folder):
        self.run_task = run_task
        self.folder = folder
        self.writes = {}

    def task(self, title, operation, fails="", **options):
        """``fails``: the code with which the task must end."""
        lines = self.writes[title] = []
        write = Client.write
        send = disks.LocalDisks.send

        def recording_write(client, endpoint, method, path, body, *more, **named):
            lines.append(f"{method} {path} {_in_one_line(body)}".strip())
            return write(client, endpoint, method, path, body, *more, **named)

        def recording_send(hosts, nodes, request, files, **named):
            lines.append(f"COPY {' '.join(sorted(files))}")
            return send(hosts, nodes, request, files, **named)

        copies = patch.object(disks.LocalDisks, "send", recording_send)
        with patch.object(Client, "write", recording_write), copies:
            code, result = self._end_of(operation, options)
        assert code == fails, result["msg"]
        return result

    def _end_of(self, operation, options):
        try:
            return "", self.run_task(operation, **options)
        except AetherError as error:
            return error.kind, {**error.data.get("result", {}), "msg": error.message}

    def deploy(self, title, version, *migrations, names=("cart",), **options):
        text = f'id = "{SHOP}:{version}"\n'
        for name in names:
            coordinates = artifact(name, version)
            slice_jar(self.folder / f"{name}.jar", coordinates, (), [("GET", f"/{name}", "public")])
            text += f'[[slices]]\nartifact = "{coordinates}"\ninstances = 3\n'
        source = self.folder / "shop.toml"
        source.write_text(text)
        if migrations:
            source = blueprint_jar(self.folder / "shop.jar", text, *migrations)
        return self.task(title, deploy, src=str(source), check_path="/cart", **QUICK, **options)

    def change(self, title, **options):
        return self.task(title, blueprint, stable_for=0.0, **options)

    def scale(self, title, name, version, count):
        return self.change(title, artifact=artifact(name, version), instances=count)

    def save(self, **options):
        self.run_task(state, state="saved", path=str(self.folder / "saved"), **options)

    def restore(self, title, **options):
        return self.task(title, state, path=str(self.folder / "saved"), stable_for=0.0, **options)


def _in_one_line(body):
    """Leave out times, and what every name has in common."""
    if isinstance(body, dict):
        body = " ".join(f"{key}={value}" for key, value in body.items())
    text = body if isinstance(body, str) else json.dumps(body) if body else ""
    text = re.sub(r'"(at|began|since)": ("[^"]*"|\d+)', r"\1", text)
    text = re.sub(r'(failed): [^"]*', r"\1", text)
    return " ".join(re.sub(r'\\+n|[\\"]|org\.example:', " ", text).split())


def versions(history):
    history.deploy("first deployment", "1.0.0")
    history.deploy("the same again", "1.0.0")
    history.deploy("new version", "1.1.0")
    history.deploy("rollback of a version that does not start", "1.2.0", fails="failed")
    history.deploy("rollback of a version that answers with errors", "1.3.0", fails="bad_version")


def counts(history):
    history.deploy("first deployment, with a migration", "1.0.0", "V001__a.sql")
    history.scale("scale", "cart", "1.0.0", 4)
    history.deploy("new version of a scaled slice", "1.1.0", "V001__a.sql", "V002__b.sql")
    history.scale("scale again", "cart", "1.1.0", 4)
    history.save()
    history.scale("scale back", "cart", "1.1.0", 3)
    history.change("removal", id=SHOP, state="absent")
    history.restore("restore")
    history.change("removal of a scaled slice", id=SHOP, state="absent")


def fewer_slices(history):
    history.deploy("first deployment", "1.0.0", names=("cart", "tax"))
    history.save()
    history.deploy("new version without a slice", "1.1.0", prune=True, allow_downtime=True)
    history.restore("restore of the previous version", overwrite=True)


SERIES = {"versions": versions, "counts": counts, "fewer-slices": fewer_slices}
