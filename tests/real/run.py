# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the playbooks on a real cluster on sandbox hosts, and measure each change.

Without a command, it runs one life of a cluster. tests/real/README.md has the variables.
"""

from __future__ import annotations

import argparse
import random
import signal
import subprocess
import sys
from collections.abc import Iterable
from functools import partial
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "sandbox"))

from hosts import SandboxError
from harness import alerts, changes, deployment, life, nodes, plays, proxy, rows
from harness.bed import HOSTS, Bed, RowFailed
from harness.row import measure
from harness.traffic import WRITE_EVERY

FOUNDERS = {f"app-{number}": host for number, host in enumerate(HOSTS[:3], start=1)}


def parse(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="bin/test real", description=__doc__)
    verbs = parser.add_subparsers(dest="verb", required=True)
    measuring = argparse.ArgumentParser(add_help=False)
    add = measuring.add_argument
    add("-e", dest="variables", action="append", default=[], help="for each playbook")
    add("--show", action="store_true", help="print the playbooks' output as it comes")
    add("--patience", type=float, default=180, help="seconds of each wait; default %(default)s")
    add("--linger", type=float, default=60, help="seconds of traffic after a row; %(default)s")
    add("--write-every", type=float, default=WRITE_EVERY, help="seconds; default %(default)s")
    add("--seed", type=int, help="of the choice of members, and of a series")
    add("--thrice", action="store_true", help="each playbook as a dry run, for real, and again")
    add("--keep-going", action="store_true", help="go on after a row that has failed")
    add("--no-crash", dest="crash", action="store_false", help="kill no member after a data row")
    add("--change", choices=changes.CHANGES, default="grow", help="of killed-playbook")
    add("--after", type=float, default=30, help="seconds until killed-playbook kills")

    verbs.add_parser("up", help="start the hosts and HAProxy")
    verbs.add_parser("reset", help="start again with empty hosts")
    verbs.add_parser("down", help="remove the hosts and HAProxy; results and logs stay")
    verbs.add_parser("status", help="show each host's node, and what the cluster lacks")
    verb = verbs.add_parser("run", parents=[measuring], help="measure rows")
    verb.add_argument("rows", nargs="+", choices=rows.ROWS, metavar="|".join(rows.ROWS))
    verbs.add_parser("life", parents=[measuring], help="from site to uninstall, on new hosts")
    verb = verbs.add_parser("series", parents=[measuring], help="measure random rows")
    verb.add_argument("--largest", type=int, choices=(5, 7), default=7, help="most members")
    verb.add_argument("--count", type=int, default=20)
    verb.add_argument("--rows", nargs="+", choices=rows.IN_SERIES, default=rows.IN_SERIES)
    verb = verbs.add_parser("sh", help="run a shell command on a member or a host")
    verb.add_argument("host")
    verb.add_argument("command", nargs=argparse.REMAINDER)
    verb = verbs.add_parser("get", help="ask the management port of a member or a host")
    verb.add_argument("host")
    verb.add_argument("path")
    verb = verbs.add_parser("play", help="run a playbook with the present inventory, unmeasured")
    verb.add_argument("playbook", help="a name in the collection, or the whole path of a file")
    verb.add_argument("arguments", nargs=argparse.REMAINDER)
    verb = verbs.add_parser("measure", parents=[measuring], help="run a playbook under traffic")
    verb.add_argument("playbook")
    verb = verbs.add_parser("members", help="say who the members are, after a change by hand")
    verb.add_argument("members", nargs="+", metavar="NAME=HOST")
    verbs.add_parser("watch", help="start the exporter and Prometheus, or start them again")
    verbs.add_parser("unwatch", help="stop them")
    verb = verbs.add_parser("alerts", help="show when alerts were pending or firing")
    verb.add_argument("--minutes", type=int, default=120)
    verbs.add_parser("query", help="ask Prometheus").add_argument("expression")
    return parser.parse_args(arguments or ["life"])


def up(bed: Bed) -> None:
    bed.up()
    plays.write_project(bed)
    plays.write_inventory(bed, bed.state.members or FOUNDERS, {})
    proxy.start(bed)
    print(f"The hosts {', '.join(HOSTS)} are up, HAProxy is {proxy.address(bed)}: {bed.folder}")


def watch(bed: Bed) -> None:
    """The packet filters must admit this machine, which a cluster that runs learns from site."""
    is_first = not bed.monitoring.exists()
    bed.monitoring.mkdir(exist_ok=True)
    plays.write_inventory(bed, bed.state.members or FOUNDERS, {})
    if is_first and bed.state.members and plays.play(bed, "site", [], bed.new_log("site")):
        bed.monitoring.rmdir()
        raise RowFailed(f"site has not admitted the exporter; see {bed.logs}")
    alerts.start(bed)


def down(bed: Bed) -> None:
    alerts.stop(bed)
    proxy.stop(bed)
    bed.down()


def set_members(bed: Bed, pairs: list[str]) -> None:
    members = {name: host for name, _, host in (pair.partition("=") for pair in pairs)}
    plays.write_inventory(bed, members, {})
    bed.state.members, bed.state.unfinished = members, None
    bed.state.used_hosts = sorted({*bed.state.used_hosts, *members.values()})
    bed.save()


def show_status(bed: Bed) -> None:
    print("members:", bed.state.members, "unfinished:", bed.state.unfinished)
    for host in HOSTS:
        if status := nodes.status_on(bed, host):
            voters = ",".join(sorted(nodes.voters_in(status)))
            print(host, status["nodeId"], "leader:", status["leader"], "voters:", voters)
    if bed.state.members:
        print(nodes.fault_of_cluster(bed) or "seats, slices and copies are whole")


def run(bed: Bed, chosen: Iterable[tuple[str, rows.Action]], options: argparse.Namespace) -> int:
    chance = random.Random(options.seed)
    code = 0
    for name, action in chosen:
        has_own_client = action in rows.WITH_DATA.values()
        if not measure(bed, name, action, options, chance, has_own_client):
            code = 1
            if not options.keep_going:
                break
    return code


def run_life(bed: Bed, options: argparse.Namespace) -> int:
    options.thrice = True
    options.seed = options.seed or life.SEED
    bed.results.unlink(missing_ok=True)
    try:
        code = run(bed, [(name, rows.ROWS[name]) for name in life.ROWS], options)
    finally:
        down(bed)
    if code == 0:
        life.write_figures(bed)
    return code


def act(bed: Bed, options: argparse.Namespace) -> int:
    verb = options.verb
    if verb == "life":
        plays.real_jar()
        deployment.repository()
    if verb in ("down", "reset", "life"):
        down(bed)
    if verb in ("up", "reset", "life"):
        up(bed)
    if verb in ("up", "reset", "down"):
        return 0
    if not bed.pool.exists:
        raise RowFailed("There are no hosts; run 'up' first.")
    if verb == "run":
        return run(bed, [(name, rows.ROWS[name]) for name in options.rows], options)
    if verb == "measure":
        action = partial(rows.any_playbook, playbook=options.playbook)
        return run(bed, [(options.playbook, action)], options)
    if verb == "life":
        return run_life(bed, options)
    if verb == "series":
        options.seed = random.randrange(10000) if options.seed is None else options.seed
        print("seed", options.seed)
        chance = random.Random(options.seed)
        chosen = rows.series(bed, chance, options.count, options.rows, options.largest)
        return run(bed, chosen, options)
    if verb == "sh":
        command = ["sh", "-c", " ".join(options.command)]
        return subprocess.run(bed.pool.inside(bed.host_of(options.host), command)).returncode
    if verb == "get":
        status, text = nodes.ask(bed, bed.host_of(options.host), options.path)
        print(text)
        return int(status != 200)
    if verb == "play":
        log = bed.new_log(Path(options.playbook).stem)
        return plays.play(bed, options.playbook, options.arguments, log, is_shown=True)
    watching = {
        "watch": watch,
        "unwatch": alerts.stop,
        "alerts": lambda bed: alerts.show_alerts(bed, options.minutes),
        "query": lambda bed: alerts.show_values(bed, options.expression),
    }
    if verb in watching:
        watching[verb](bed)
        return 0
    if verb == "members":
        set_members(bed, options.members)
    show_status(bed)
    return 0


def main(arguments: list[str]) -> int:
    options = parse(arguments)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that a playbook ends, too
    try:
        return act(Bed(), options)
    except (RowFailed, SandboxError) as error:
        print(error, file=sys.stderr)
        return 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
