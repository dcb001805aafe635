# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows that take a cluster to the JAR in AETHER_NEXT_JAR. Later rows use that JAR."""

from __future__ import annotations

from . import nodes, plays
from .bed import RowFailed
from .changes import CONSENT
from .deployment import fault_of_applications
from .read_back import WRITES
from .row import Row

WITH_DATA_LOSS = [*CONSENT, "-e", "aether_allow_data_loss=true"]


def refused_upgrade(row: Row) -> None:
    """The next release refuses the stream of test-stream, so no node may stop."""
    before = nodes.fingerprint(row.bed)
    use_next_jar(row, True)
    with row.timed():
        code = plays.play(row.bed, "upgrade", WITH_DATA_LOSS, row.log, is_shown=row.options.show)
    use_next_jar(row, code == 0)
    if code == 0 or "[would_not_start]" not in row.log.read_text():
        raise RowFailed("upgrade has not refused the applications")
    if nodes.fingerprint(row.bed) != before:
        raise RowFailed("The refused upgrade has changed the cluster")


def switchover(row: Row) -> None:
    bed, state = row.bed, row.bed.state
    if state.group == plays.TARGET:
        raise RowFailed("This cluster has had its switchover.")
    target = dict(zip(("green-1", "green-2", "green-3"), bed.empty_hosts(3)))
    plays.write_inventory(bed, state.members, {}, target)
    sides = ["-e", f"aether_from={state.group}", "-e", f"aether_to={plays.TARGET}"]
    row.step("switchover", *sides, *WITH_DATA_LOSS)
    state.members, state.group = target, plays.TARGET
    use_next_jar(row, True)
    _begin_with_new_data(row)


def use_next_jar(row: Row, is_used: bool) -> None:
    row.bed.state.has_next_jar = is_used
    plays.write_inventory(row.bed, row.bed.state.members, {})
    row.bed.save()


def _begin_with_new_data(row: Row) -> None:
    """Only writes from now on are read back, because the new cluster has none of the earlier."""
    row.ledger.forget(WRITES)
    row.bed.history.unlink(missing_ok=True)
    with row.timed("then_writable_after"):
        row.wait_for(lambda: fault_of_applications(row))
    row.wait_until_whole()
