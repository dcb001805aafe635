# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows that deploy the makers' test applications with the playbook."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from . import proxy
from .applications import KINDS, send
from .bed import required_path
from .row import Row

GROUP = "org/pragmatica/aether/test"
VERSION = "1.0.0"
IN_A_ROW = 16  # successes of each kind; twice the partitions of the entities


def repository() -> Path:
    return required_path("AETHER_REPO", "a Maven repository with the test applications")


def deploy(row: Row, applications: Iterable[str]) -> None:
    state = row.bed.state
    for name in applications:
        if name in state.applications:
            continue
        blueprint = repository() / GROUP / name / VERSION / f"{name}-{VERSION}-blueprint.jar"
        jars = f"aether_jars={repository()}"
        row.step("deploy", "-e", f"aether_blueprint={blueprint}", "-e", jars)
        state.applications.append(name)
        row.bed.save()
    with row.timed("then_writable_after"):
        row.wait_for(lambda: fault_of_applications(row))
    row.wait_until_whole()


def fault_of_applications(row: Row) -> str:
    address = proxy.address(row.bed)
    for kind in map(KINDS.get, row.bed.state.applications):
        for _ in range(IN_A_ROW):
            number = row.ledger.new_number()
            is_acknowledged, answer = send(address, kind, number)
            if not is_acknowledged:
                return f"{kind} fail: {answer}"
            if kind != "requests":
                row.ledger.add(kind, [number])
    return ""
