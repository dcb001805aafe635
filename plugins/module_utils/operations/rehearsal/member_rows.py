# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows that start, drain, add and remove members."""

from __future__ import annotations

from pathlib import Path

from ...api.admin_key import admin_key
from ...basics.errors import AetherError
from ...basics.waiting import Polled
from ...cluster.members.launch_rules import FOUNDERS, has_seat
from ...cluster.members.seats import Seats
from ...host.installed.adapter import compile_adapter
from ..members.step.member_process import MemberProcess
from .cluster import ScratchCluster
from .launcher import admit, joining_step, read_reports
from .records import check_offsets
from .rows import expect
from .state_rows import BLUEPRINT, errors_of, form_anew, restart

# Seconds
REFUSES_WITHIN = 20.0
ENDS_WITHIN = 60.0
HALTS_WITHIN = 120.0
SEATLESS_FOR = 45.0  # after its first answer; a listed node is a member after about 16 s


def prepare_adapter(cluster: ScratchCluster) -> str:
    java = next(iter(cluster.nodes.values()))["command"][0]
    release = Path(str(cluster.session.folder), "current")
    compile_adapter(cluster.runner.run_command, java, release, cluster.adapter)
    admit(cluster, cluster.nodes)
    return "It has compiled."


def refuse_broken_file(cluster: ScratchCluster) -> str:
    step = cluster.plan("start")[0]
    try:
        cluster.start(step, lambda toml: toml + "[broken\n")
        return _expect_exit(cluster, step.node, 65, REFUSES_WITHIN)
    finally:
        cluster.stop_all(patience=0.0)


def accept_derived_key(cluster: ScratchCluster) -> str:
    session = cluster.session
    headers = {"X-API-Key": admin_key(cluster.secret)}
    for endpoint in session.endpoints:
        answer = session.client.probe(endpoint, "GET", "/api/v1/whoami", headers=headers)
        expect(answer.status == 200, f"{endpoint.name} answers it with {answer.status}.")
    return "Each member accepts it."


def refuse_few_instances(cluster: ScratchCluster) -> str:
    errors = errors_of(cluster, BLUEPRINT % 2)
    expect(errors, "It accepts 2 instances, which the playbooks refuse.")
    return errors


def drain_follower(cluster: ScratchCluster) -> str:
    process = MemberProcess(cluster.session, cluster.follower())
    process.wait_until_drainable()
    process.wait_until_it_may_stop()
    process.drain()
    return _expect_exit(cluster, process.name, 2, ENDS_WITHIN)


def refuse_unlisted(cluster: ScratchCluster) -> str:
    """Start a joiner for a dead seat, as the next row does, but with its name off the list."""
    name = _vacate_seat(cluster)
    step = joining_step(cluster, name)
    node_id = step.start.node_id

    def is_seated() -> Polled:
        return has_seat(node_id, read_reports(cluster)), f"{node_id} has no seat."

    admit(cluster, [member for member in cluster.nodes if member != name])
    try:
        expect(cluster.start(step)["answered"], f"{node_id} has not answered.")
        waited = cluster.session.wait(is_seated, SEATLESS_FOR)
    finally:
        cluster.stop(name, patience=0.0)
        admit(cluster, cluster.nodes)
    expect(not waited.met, f"{node_id} has got a seat, although the list lacks {name}.")
    return f"{node_id} has no seat after {SEATLESS_FOR:g} s."


def admit_listed(cluster: ScratchCluster) -> str:
    """Bring a member back, as after a crash or a reboot of its host."""
    name = _vacate_seat(cluster)
    health = cluster.change("start")
    return f"{name} runs again, as {cluster.id_of(name)}. {health}"


def restart_leader(cluster: ScratchCluster) -> str:
    cluster.complete()
    return restart(cluster, _leader(cluster))


def grow(cluster: ScratchCluster) -> str:
    admit(cluster, cluster.available)
    cluster.set_members(list(cluster.available))
    return cluster.change("add")


def shrink(cluster: ScratchCluster) -> str:
    """Remove two founders, so that the records depend on the copies of the new members."""
    health = cluster.change("remove", remove=list(cluster.nodes)[:-FOUNDERS])
    admit(cluster, cluster.nodes)
    return health


def halt(cluster: ScratchCluster) -> str:
    last = _leader(cluster)
    for name in set(cluster.nodes) - {last}:
        cluster.stop(name, patience=0.0)
    return _expect_exit(cluster, last, 2, HALTS_WITHIN)


def form_again(cluster: ScratchCluster) -> str:
    """Form three members, however many an earlier row has left."""
    cluster.set_members(list(cluster.available)[:FOUNDERS])
    admit(cluster, cluster.nodes)
    return form_anew(cluster)


def form_with_data(cluster: ScratchCluster) -> str:
    """Take the records from the files of the last members to a new cluster."""
    cluster.stop_all(patience=0.0)
    try:
        with cluster.data.seeding(list(cluster.nodes)):
            form_again(cluster)
    except OSError as error:
        raise AetherError("archive", str(error)) from None
    return check_offsets(cluster)


def _expect_exit(cluster: ScratchCluster, name: str, wanted: int, timeout: float) -> str:
    code = cluster.exit_code(name, timeout)
    expect(code is not None, f"{cluster.id_of(name)} still runs after {timeout:g} s.")
    evidence = f"{cluster.id_of(name)} has ended with {code}."
    expect(code == wanted, evidence)
    return evidence


def _leader(cluster: ScratchCluster) -> str:
    leader = cluster.session.look().leader or ""
    expect(leader, "No leader answers.")
    return leader


def _vacate_seat(cluster: ScratchCluster) -> str:
    """Return a member without a process. A follower is killed, if no earlier row has left one."""
    running = cluster.running()
    ended = [name for name in cluster.nodes if name not in running]
    if not ended:  # one that drains may still run
        seated = Seats(cluster.session.look()).seated
        ended = [name for name in cluster.nodes if name not in seated]
    name = ended[0] if ended else cluster.follower()
    cluster.stop(name, patience=0.0)
    return name
