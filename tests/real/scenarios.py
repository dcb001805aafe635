# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is done to a cluster of real nodes. Each scenario says which members it needs.

In the order of SCENARIOS, most of them find the members that the one before has left.
"""

from __future__ import annotations

import json
import random
import shutil
import time
from typing import List

import applications
import calm
import exact_values
import graceful
import growing
import judge
import large
import lost_hosts
import orders
import own_roles
import recovery
import replacement
import restart_handler
import self_healing
import several_slices
import signals
import smallest
import subscriptions
import switchover
import under_load
import unloading
from adopt import adopt
from api_keys import keys_of_the_manual
from bad_restart import restart_refused, restart_undone
from bad_version import bad_version
from cluster import BLUEPRINT_PLAY, Cluster, ScenarioFailed
from protected_route import protected_route
from firewall import closed_ports
from habits import habits, keeps
from jump_host import behind_a_jump_host
from migrations import hanging_migration
from random_plays import random_plays
from release import release
from upgrade import upgrade


def rehearse(cluster: Cluster) -> None:
    """three nodes on one host try what the plays rely on"""
    folder = "aether_bundle_dir=%s" % cluster.settings.folder
    result = cluster.play("rehearse", {"n1": "n1"}, "-e", folder)
    cluster.judged("`rehearse`", judge.reason(result.output) if result.code else "well", result.seconds)


def form(cluster: Cluster) -> None:
    """site.yml forms a cluster of three"""
    cluster.wipe()
    cluster.measure("`site`: form 3", "site", cluster.with_new("n1", "n2", "n3"))


def hardened_hosts(cluster: Cluster) -> None:
    """form, grow, restart and shrink with a strict umask, own names on 127.0.1.1, sudo, and strategy = free"""
    cluster.wipe()
    with habits(cluster.lab) as variables:
        given = ("-e", json.dumps(variables))
        three = cluster.with_new("n1", "n2", "n3")
        cluster.measure("`site`: form 3 on hardened hosts", "site", three, *given)
        cluster.play_first(BLUEPRINT_PLAY, three, *given, *cluster.blueprint_options())
        cluster.has_state = True
        hosts = list(three.values())
        cluster.lab.wait(lambda: all(keeps(cluster.lab, h) for h in hosts), "the keepers to save")
        five = cluster.with_new("n4", "n5")
        cluster.measure("`add_node`: 3 -> 5 on hardened hosts", "add_node", five, *given)
        cluster.measure("`rolling_restart`: 5 on hardened hosts", "rolling_restart", five, *given)
        leave = ("-e", "aether_remove=n5,n4", "-e", "aether_yes=true")
        what = "`remove_node`: 5 -> 3 on hardened hosts"
        cluster.measure(what, "remove_node", three, *given, *leave, inventory=five)
    cluster.wipe()


def blueprint(cluster: Cluster) -> None:
    """upload a slice to the cluster's repository, and apply its blueprint"""
    cluster.prepare(3, with_state=False)
    cluster.has_state = True
    options = cluster.blueprint_options()
    cluster.measure(
        "upload a slice, apply its blueprint", BLUEPRINT_PLAY, cluster.members, *options
    )


def scale(cluster: Cluster) -> None:
    """scale the slice from two instances to three, and back"""
    cluster.prepare(3)
    for old, new in ((2, 3), (3, 2)):
        what = "`scale_slices`: %d -> %d instances" % (old, new)
        options = ("-e", "aether_artifact=" + cluster.slice.artifact, "-e", "aether_instances=%d" % new)
        cluster.measure(what, "scale_slices", cluster.members, *options)


def save_and_restore(cluster: Cluster) -> None:
    """save the state of a cluster, and put it into a new cluster on hosts without its JARs"""
    cluster.prepare(3)
    saved = cluster.lab.folder / "saved"
    shutil.rmtree(saved, ignore_errors=True)
    path = ("-e", "aether_state_path=%s" % saved)
    cluster.measure("`save_state`", "save_state", cluster.members, *path, *save_options(cluster))
    cluster.form(3)
    cluster.has_state = True
    cluster.measure("`restore_state`", "restore_state", cluster.members, *path)


def full_restart(cluster: Cluster) -> None:
    """stop three nodes at once, and start them again with the saved state"""
    cluster.prepare(3)
    options = (*save_options(cluster), "-e", "aether_yes=true")
    with exact_values.kept_overrides(cluster):
        cluster.measure("`full_restart`: 3", "full_restart", cluster.members, *options)


def majority_returns(cluster: Cluster) -> None:
    """two of three hosts lose power for 20 to 60 seconds, and boot together or one after the other; no play runs"""
    cluster.prepare(3)
    away, between = random.choice((20, 45, 60)), random.choice((0, 15))
    lose_power_for_a_while(cluster, random.sample(sorted(cluster.members), 2), away, between)
    cluster.measure_return("no playbook: 2 of 3 hosts lose power for 20 to 60 s", 240)


def majority_of_5_returns(cluster: Cluster) -> None:
    """three of five hosts lose power for five minutes, and boot together; no play runs"""
    cluster.prepare(5)
    lose_power_for_a_while(cluster, random.sample(sorted(cluster.members), 3), 300)
    cluster.measure_return("no playbook: 3 of 5 hosts lose power for 5 minutes", 240)


def survivor_cut_off(cluster: Cluster) -> None:
    """two of three hosts lose power and boot while the third is cut off from them; then the network works again"""
    cluster.prepare(3)
    keep_state(cluster)
    survivor = random.choice(sorted(cluster.members))
    others = [node for node in cluster.members if node != survivor]
    cluster.lose_power(*others)
    time.sleep(45)
    cluster.lab.pool.isolate(cluster.members[survivor])
    cluster.boot(*others)
    time.sleep(60)
    cluster.lab.pool.heal()
    cluster.measure_return("no playbook: 2 of 3 hosts lose power, the third is cut off for 60 s", 240)


def power_cut(cluster: Cluster) -> None:
    """five hosts lose power, and boot at the same moment, in any order; no play runs"""
    cluster.prepare(5)
    lose_power_for_a_while(cluster, random.sample(sorted(cluster.members), 5), 5)
    cluster.measure_return("no playbook: all 5 hosts lose power", 240)


def power_cut_with_database(cluster: Cluster) -> None:
    """three hosts and the slice's database lose power, and the database is back two minutes after them; needs --schema"""
    if cluster.database is None:
        raise ScenarioFailed("this scenario needs a database: give --schema")
    cluster.prepare(3)
    keep_state(cluster)
    cluster.lose_power(*cluster.members)
    cluster.database.stop()
    time.sleep(5)
    cluster.boot(*cluster.members)
    time.sleep(120)
    cluster.database.start()
    cluster.measure_return("no playbook: all 3 hosts lose power, and their database for 2 minutes more", 240)


def power_cut_while_scaling(cluster: Cluster) -> None:
    """three hosts lose power a moment after a slice was told to scale; no play runs"""
    cluster.prepare(3)
    keep_state(cluster)
    body = json.dumps({"artifact": cluster.slice.artifact, "instances": 3})
    cluster.lab.request("POST", cluster.members["n1"], "/api/scale", body)
    cluster.lose_power("n1", "n2", "n3")
    cluster.boot("n3", "n2", "n1")
    cluster.measure_return("no playbook: all 3 hosts lose power while a slice is scaled", 240)


def first_never_returns(cluster: Cluster) -> None:
    """three hosts lose power, and that of the lowest node id never returns; a new host takes its place"""
    cluster.prepare(3)
    keep_state(cluster)
    old, after = cluster.members["n1"], cluster.without("n1")
    after["n1"] = cluster.free_host("n1", cluster.members)
    cluster.lose_power("n1", "n2", "n3")
    cluster.boot("n2", "n3")
    time.sleep(75)  # n2 waits a minute for n1
    cluster.measure("`site`: the first of 3 is replaced after a power cut", "site", after, *KEEPERS)
    cluster.boot_without_node(old)


KEEPERS = ("-e", "aether_keeper=true")


def keep_state(cluster: Cluster) -> None:
    """Install keepers on the hosts, and let them save the state."""
    cluster.play_first("keeper", cluster.members, *KEEPERS)
    time.sleep(10)


def lose_power_for_a_while(cluster: Cluster, nodes: List[str], away: float, between: float = 0) -> None:
    """``away``: seconds without power. ``between``: seconds from one boot to the next. The hosts boot in the order of ``nodes``."""
    keep_state(cluster)
    print("    %s lose power for %g s, and boot in this order, %g s apart" % (", ".join(nodes), away, between), flush=True)
    cluster.lose_power(*nodes)
    time.sleep(away)
    for number, node in enumerate(nodes):
        time.sleep(between if number else 0)
        cluster.boot(node)


def grow_to_5(cluster: Cluster) -> None:
    """add two members to three"""
    cluster.prepare(3)
    cluster.measure("`add_node`: 3 -> 5", "add_node", cluster.with_new("n4", "n5"))


def roll(cluster: Cluster) -> None:
    """restart five members, one after the other"""
    cluster.prepare(5)
    cluster.measure("`rolling_restart`: 5", "rolling_restart", cluster.members)


def missed_stop(cluster: Cluster) -> None:
    """restart five members; n5 does not hear that n2 stops, and refuses its new connection"""
    cluster.prepare(5)
    route = "blackhole " + cluster.lab.ips[cluster.members["n5"]]
    unit = "[Service]\nExecStop=+ip route add %s\nExecStopPost=-+ip route del %s\n" % (route, route)
    folder = "/run/systemd/system/aether.service.d"

    def on_n2(command: str) -> None:
        script = command + " && systemctl daemon-reload"
        cluster.lab.pool.exec(cluster.members["n2"], "sh", "-c", script, "sh", folder, unit)

    on_n2('mkdir -p "$1" && printf %s "$2" > "$1/unheard.conf"')
    try:
        cluster.measure("`rolling_restart`: 5, one misses a stop", "rolling_restart", cluster.members)
    finally:
        on_n2('rm "$1/unheard.conf"')
    told = (cluster.settings.folder / "last-rolling_restart.txt").read_text(encoding="utf-8")
    if "n2 has lost its connections to n5" not in told:
        raise ScenarioFailed("n5 has heard of the stop, so this run shows nothing")


def replace_same_id(cluster: Cluster) -> None:
    """one of five hosts is gone, and a new host takes its node id"""
    cluster.prepare(5)
    replace(cluster, "n3", "n3")


def replace_new_id(cluster: Cluster) -> None:
    """one of five hosts is gone, and a new host gets a new node id; then the same again"""
    cluster.prepare(5)
    replace(cluster, "n5", "n6")
    replace(cluster, "n6", "n5")


def replace(cluster: Cluster, old: str, new: str) -> None:
    host, after = cluster.members[old], cluster.without(old)
    after[new] = cluster.free_host(new, cluster.members)
    cluster.lose_power(old)
    cluster.wait_until_unseen(old, by="n1")
    what = "`replace_node`: 1 of 5, %s id" % ("same" if new == old else "new")
    options = ("-e", "aether_replace=" + old, "-e", "aether_confirm_dead=" + old)
    cluster.measure(what, "replace_node", after, *options)
    cluster.boot_without_node(host)


def grow_to_7(cluster: Cluster) -> None:
    """add two members to five"""
    cluster.prepare(5)
    cluster.measure("`add_node`: 5 -> 7", "add_node", cluster.with_new("n6", "n7"))


def shrink_to_5(cluster: Cluster) -> None:
    """remove two members of seven"""
    cluster.prepare(7)
    shrink(cluster, "n7", "n6")


def shrink_to_3(cluster: Cluster) -> None:
    """remove two members of five"""
    cluster.prepare(5)
    shrink(cluster, "n5", "n4")


def shrink(cluster: Cluster, *leaving: str) -> None:
    before, after = cluster.members, cluster.without(*leaving)
    what = "`remove_node`: %d -> %d" % (len(before), len(after))
    options = ("-e", "aether_remove=" + ",".join(leaving), "-e", "aether_yes=true")
    cluster.measure(what, "remove_node", after, *options, inventory=before)


def recover(cluster: Cluster) -> None:
    """four of seven hosts are gone for good; the others go on with the state"""
    cluster.prepare(7)
    gone = ("n4", "n5", "n6", "n7")
    before, after = cluster.members, cluster.without(*gone)
    keep_state(cluster)
    cluster.lose_power(*gone)
    options = [*save_options(cluster), *KEEPERS, "-e", "aether_yes=true"]
    options += ["-e", "aether_remove=" + ",".join(gone), "-e", "aether_remove_dead=true"]
    cluster.measure("`recover`: 4 of 7 are gone", "recover", after, *options, inventory=before)
    for node in gone:
        cluster.boot_without_node(before[node])


def save_options(cluster: Cluster) -> List[str]:
    """What a play needs that saves the state."""
    states = str(cluster.lab.folder / "states")
    values = {"aether_blueprint_files": [str(cluster.blueprint)], "aether_state_dir": states}
    return ["-e", json.dumps(values)]


SCENARIOS = {
    function.__name__.replace("_", "-"): function
    for function in (
        rehearse,
        hardened_hosts,
        behind_a_jump_host,
        adopt,
        keys_of_the_manual,
        protected_route,
        closed_ports,
        form,
        blueprint,
        scale,
        bad_version,
        release,
        hanging_migration,
        save_and_restore,
        full_restart,
        restart_refused,
        restart_undone,
        majority_returns,
        survivor_cut_off,
        majority_of_5_returns,
        grow_to_5,
        roll,
        missed_stop,
        upgrade,
        power_cut,
        power_cut_with_database,
        power_cut_while_scaling,
        first_never_returns,
        replace_same_id,
        replace_new_id,
        grow_to_7,
        shrink_to_5,
        shrink_to_3,
        recover,
        *applications.SCENARIOS,
        *several_slices.SCENARIOS,
        *graceful.SCENARIOS,
        *unloading.SCENARIOS,
        *subscriptions.SCENARIOS,
        *orders.SCENARIOS,
        *under_load.SCENARIOS,
        *growing.SCENARIOS,
        *calm.SCENARIOS,
        *smallest.SCENARIOS,
        *signals.SCENARIOS,
        *own_roles.SCENARIOS,
        *restart_handler.SCENARIOS,
        *self_healing.SCENARIOS,
        *recovery.SCENARIOS,
        random_plays,
        *replacement.SCENARIOS,
        *lost_hosts.SCENARIOS,
        *switchover.SCENARIOS,
        *large.SCENARIOS,
    )
}
