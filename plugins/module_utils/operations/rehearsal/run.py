# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_rehearsal: connects to the scratch nodes, and tries all rows."""

from __future__ import annotations

from collections.abc import Callable

from ...api.recording import RecordingClient
from ...basics.errors import Data, Options
from ...host.scratch import Scratch, url_of
from ..session import Session
from .cluster import ScratchCluster
from .launcher import joining_step
from .member_rows import (
    accept_derived_key,
    admit_listed,
    drain_follower,
    form_again,
    form_with_data,
    grow,
    halt,
    prepare_adapter,
    refuse_broken_file,
    refuse_few_instances,
    refuse_unlisted,
    restart_leader,
    shrink,
)
from .records import check_records, write_again, write_records
from .rows import Row, rehearse
from .state_rows import (
    read_views,
    refuse_without_key,
    restore,
    save,
    validate,
    write_settings,
    write_threshold,
)


def run(params: Options, runner: Scratch, folder: str, say: Callable[[str], None]) -> Data:
    """``params`` and the result are those of _aether_rehearsal.

    ``folder``: has the JAR, and gets the saved state. ``say``: gets a line for each step.
    """
    nodes = params["nodes"]
    # Without the secret: making a certificate from it needs a library that the host may lack.
    connection = {"api_key": params["api_key"]}
    connection["endpoints"] = [f"{node['name']}={url_of(node)}" for node in nodes]
    with Session(connection, progress=say, folder=folder) as session:
        client = session.client = RecordingClient(session.endpoints, params["api_key"])
        secret = params["cluster_secret"]
        cluster = ScratchCluster(runner, nodes, session, secret, joining_step, params["adapter"])
        return rehearse(ROWS, cluster, client)


def _copies_after(row: str, change: str) -> Row:
    text = f"After {change}, each record can be read, and has its copies."
    return Row(f"copies_{row}", text, check_records, ("records", row))


COMPILED = ("adapter",)
FORMED = ("form",)
JOINED = ("listed",)
# What the playbooks rely on, in the order in which it is tried. One cluster goes through all
# changes, with the records that were written before the first one. It halts last, because a node
# postpones its halt during its first 75 s.
ROWS = (
    Row("adapter", "The admission adapter compiles against the JAR.", prepare_adapter),
    Row("broken_file", "A node refuses to start with a broken aether.toml.", refuse_broken_file),
    Row(
        "form",
        "Three nodes start with the collection's files, and form.",
        ScratchCluster.form,
        COMPILED,
    ),
    Row("read", "Each member answers all that the playbooks read.", read_views, FORMED),
    Row("keys", "The management API refuses a missing or wrong key.", refuse_without_key, FORMED),
    Row("threshold", "All members show a threshold that was written.", write_threshold, FORMED),
    Row("settings", "All members show an override and a logging level.", write_settings, FORMED),
    Row("validate", "The cluster checks a blueprint without applying it.", validate, FORMED),
    Row("derived_key", "The key that follows from the secret works.", accept_derived_key, FORMED),
    Row("instances", "A slice needs 3 instances.", refuse_few_instances, FORMED),
    Row("save", "The state can be saved.", save, ("settings",)),
    Row("records", "A stream keeps its records in three copies.", write_records, FORMED),
    Row("drain", "A member that is drained ends with 2.", drain_follower, FORMED),
    Row("unlisted", "A node whose name is not listed gets no seat.", refuse_unlisted, FORMED),
    Row("listed", "A node whose name is listed takes a dead seat.", admit_listed, FORMED),
    _copies_after("listed", "a member's return"),
    Row("leader", "The leader restarts, and the state stays.", restart_leader, JOINED),
    _copies_after("leader", "the restart"),
    Row("grow", "The running cluster grows from three to five.", grow, JOINED),
    _copies_after("grow", "growing"),
    Row("shrink", "The running cluster shrinks from five to three.", shrink, ("grow",)),
    _copies_after("shrink", "shrinking"),
    Row("writable", "The stream still accepts records.", write_again, ("copies_shrink",)),
    Row("halt", "A member without a majority ends with 2.", halt, JOINED),
    Row("archive", "A new cluster gets the records from the files.", form_with_data, ("writable",)),
    Row("form_anew", "After all have stopped, they form an empty cluster.", form_again, FORMED),
    Row("restore", "The saved state can be restored.", restore, ("save", "form_anew")),
)
