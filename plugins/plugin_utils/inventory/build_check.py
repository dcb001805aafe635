# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses a build that no cluster could run, before the lock."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from ...module_utils.basics.errors import AetherError, Data
from ...module_utils.basics.findings import Finding, about
from ...module_utils.cluster.applications.blueprints import Blueprint, few_instances
from ...module_utils.cluster.applications.count_rule import VARIABLE
from ...module_utils.cluster.applications.predictions import conflicts, unloadable
from ...module_utils.operations.applications.build import read_build
from ...module_utils.operations.applications.messages import refused
from ...module_utils.operations.applications.predictions import refusals_and_warnings
from ...module_utils.run_operation import failure
from .variables import HostVariables


def wrong_build(source: Path, here: HostVariables) -> Iterator[str]:
    """Yield the refusal of a blueprint and its JARs, and write it to aether_release_file."""
    try:
        _check_build(source, here)
    except AetherError as error:
        outcome = failure(error)
        _write_outcome(outcome, here)
        yield outcome["msg"]


def _check_build(source: Path, here: HostVariables) -> None:
    """Raises AetherError: ``bad_input``, ``refused``."""
    folders = [Path(os.path.expanduser(folder)) for folder in here.get("aether_jars") or ()]
    build = read_build(source, folders or [source.parent])
    findings = [
        *unloadable(build.manifests.values()),
        *conflicts(build.blueprint.counts, build.manifests),
    ]
    if not here.get(VARIABLE):  # its counts replace those in the file
        findings += _wrong_counts(build.blueprint)
    refusals, _warnings = refusals_and_warnings(findings, here.get("aether_deploy_allow") or ())
    if refusals:
        raise refused(refusals)


def _wrong_counts(blueprint: Blueprint) -> Iterator[Finding]:
    for entry in blueprint.slices:
        yield from few_instances(entry.artifact, entry.instances, entry.minimum)
        if 0 < entry.maximum < entry.instances:
            problem = f"has maxInstances = {entry.maximum}, below its {entry.instances} instances."
            yield about(entry.artifact, "invalid", problem)


def _write_outcome(outcome: Data, here: HostVariables) -> None:
    path = here.get("aether_release_file")
    if path and not here.get("ansible_check_mode"):
        with suppress(OSError):  # another check refuses a file that cannot be written
            text = json.dumps(outcome, indent=4, sort_keys=True)
            Path(path).expanduser().write_text(text, encoding="utf-8")
