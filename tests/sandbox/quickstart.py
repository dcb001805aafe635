# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""From nothing to a cluster of five on disposable hosts, with the same plays a user runs. Run again it goes on from where it is."""

from __future__ import annotations

import argparse
import json
import secrets
import shutil
import sys
from pathlib import Path
from typing import List, Optional

sys.path.insert(0, str(Path(__file__).resolve().parent))
import hosts as sandbox  # noqa: E402
import quickstart_local  # noqa: E402
from client import REQUESTS_PER_SECOND, Ask, Requests  # noqa: E402
from example_shop import build_shop  # noqa: E402
from hosts_rootfs import why_no_sandbox  # noqa: E402
from quickstart_steps import FIVE, ROOT, THREE, Progress, play  # noqa: E402
from request_shares import APRIL_COUNTERS, RC4_COUNTERS, measure_shares, share_lines  # noqa: E402

HOME = ROOT / ".dev" / "quickstart"
SHOP = HOME / "shop.toml"
APPLICATION_PORT = 8070
MANAGEMENT_PORT = 8080
POOL = "quickstart"
NEED_HOSTS = ("api", "release", "tls", "jar", "blueprint")  # options
V1, RUNBOOK = "v1", "runbook"
APRIL, RC4 = "april-candidate", "rc4"


def inventories(pool: sandbox.Pool, jar: Path, real: bool, api: str, secret: str, tls: bool, release: str) -> tuple[Path, Path]:
    """three.json and five.json: the same hosts, before and after growing. With a secret nobody else can read them."""
    HOME.mkdir(mode=0o700, parents=True, exist_ok=True)
    # All hosts share the processors of this machine, so their load says nothing.
    variables = {"aether_jar": str(jar), "aether_heap": "256m", "aether_allow_overload": True}
    if api == V1:
        variables["aether_slice_instances"] = "80%"
    else:
        variables["aether_api"] = api
    if real:
        variables.update(aether_gc="g1", aether_java_options=["-XX:TieredStopAtLevel=1"])  # nodes start sooner
    if tls and not real and release == APRIL:  # unlike real ones, they can form with TLS
        variables["aether_extra_env"] = {"AETHER_SIM_TLS_FORMS": "true"}
    if release == RC4:  # the client of this demonstration reads the counters without a key
        variables["aether_app_access"] = "public"
    if secret:
        variables.update(aether_tls=tls, aether_cluster_secret=secret)
    paths = []
    for name, hosts in (("three", THREE), ("five", FIVE)):
        path = HOME / (name + ".json")
        path.touch(mode=0o600)
        path.write_text(json.dumps(pool.inventory(hosts, variables), indent=2) + "\n", encoding="utf-8")
        paths.append(path)
    return paths[0], paths[1]


def grown(pool: sandbox.Pool) -> bool:
    """Has an earlier run begun to grow the cluster? Then the three are no whole inventory any more."""
    return any(pool.exec(h, "systemctl", "is-active", "--quiet", "aether", check=False).returncode == 0 for h in FIVE[3:])


def before() -> Optional[dict]:
    """The variables of the cluster that an earlier run made; None when there is none."""
    try:
        return json.loads((HOME / "five.json").read_text(encoding="utf-8"))["aether_nodes"].get("vars", {})
    except FileNotFoundError:
        return None


def of_another_kind(found, api: str, tls: bool) -> bool:
    """Do the hosts run what this run would not go on with? ``found``: what before() says."""
    return found is not None and (found.get("aether_api", V1), bool(found.get("aether_tls"))) != (api, tls)


def has_shop(options) -> bool:
    """Whether the cluster gets the example application, which only simulated nodes can run."""
    return not (options.jar or options.blueprint) and options.api == V1


def prepare_application(options) -> list[str]:
    """Builds the example application if it is used. Returns the routes that clients ask."""
    if has_shop(options):
        return build_shop(HOME, "blueprint-rc4.toml" if options.release == RC4 else "blueprint.toml")
    return [options.path] if options.path else []


def deploy(inventory: Path, options) -> None:
    own_play = "tests/sandbox/playbooks/blueprint.yml"
    if has_shop(options):
        blueprint = f"aether_blueprint={SHOP.relative_to(ROOT)}"
        play(inventory, "pragmatica.aether.deploy", "-e", blueprint, brief=True)
    elif options.blueprint:
        blueprint = f"sandbox_blueprint_file={Path(options.blueprint).resolve()}"
        play(inventory, own_play, "-e", blueprint, brief=True)
    elif options.jar:
        print("  Without slices: a real node needs real ones, --blueprint FILE.")
    else:
        play(inventory, own_play, brief=True)


def grow(inventory: Path) -> None:
    play(inventory, "pragmatica.aether.add_node")


def grow_under_traffic(pool: sandbox.Pool, inventory: Path, paths: list[str], options) -> str:
    """Grows the cluster while a client asks ``paths``. Returns what the client has seen."""
    if options.tls or not paths:
        grow(inventory)
        reason = "the client has no TLS" if options.tls else "no route is known (--path)"
        return f"No requests were sent, because {reason}."
    print(f"  A client sends {REQUESTS_PER_SECOND} requests a second through HAProxy, without retries.")
    members = [f"{pool.ip(host)}:{APPLICATION_PORT}" for host in FIVE]
    addresses = {host: f"{pool.ip(host)}:{MANAGEMENT_PORT}" for host in FIVE}
    counters = RC4_COUNTERS if options.release == RC4 else APRIL_COUNTERS
    with Requests(members, asks=[Ask(path) for path in paths]) as requests:
        before = measure_shares(addresses, counters)
        grow(inventory)
        shares = share_lines(before, measure_shares(addresses, counters))
    nodes = "real" if options.jar else "simulated"
    count = f"{shares}\n{requests.failed} of {requests.sent} requests failed during add_node, on {nodes} nodes."
    if not requests.failed:
        return count
    return f"The first failed request: {requests.failures[0][1]}\n{count}"


def up(options) -> None:
    found = before()
    if options.tls is None:  # as the cluster that is there; a new one gets none
        options.tls = bool(found and found.get("aether_tls"))
    tls = options.tls
    if of_another_kind(found, options.api, tls):
        sys.exit("quickstart: the hosts run nodes with another API, or %s TLS; take them down first: bin/quickstart --down" % ("without" if tls else "with"))
    release = HOME / "release"
    if found is not None and (release.read_text(encoding="utf-8") if release.exists() else APRIL) != options.release:
        sys.exit("quickstart: the hosts run another release than %s; take them down first: bin/quickstart --down" % options.release)
    is_rc4 = options.release == RC4  # its nodes need a secret also without TLS
    secret = ((found or {}).get("aether_cluster_secret") or secrets.token_urlsafe(24)) if tls or is_rc4 else ""
    print("Hosts: five with systemd and ssh, in network namespaces. They share this machine's kernel and processors.")
    progress = Progress()
    progress.step("Prepare %s and the hosts' root file system" % (options.jar or "a simulated aether-node.jar"))
    sandbox.build()
    jar = Path(options.jar).resolve() if options.jar else sandbox.jar(RC4 if is_rc4 else "", options.api)
    pool = sandbox.Pool(POOL)
    progress.step("Start five hosts")
    print("  " + ", ".join("%s %s" % (host, facts["ip"]) for host, facts in pool.up(FIVE).items()))
    pool.add_witness()  # the client measures on the management ports; the playbooks go through ssh
    three, five = inventories(pool, jar, bool(options.jar), options.api, secret, tls, options.release)
    release.write_text(options.release, encoding="utf-8")
    paths = prepare_application(options)
    if grown(pool):
        progress.step("Form a cluster of three: there is one already")
    else:
        progress.step("Form a cluster of three, %s TLS" % ("with" if tls else "without"))
        play(three, "pragmatica.aether.site", brief=True)
        progress.step("Deploy an application")
        deploy(three, options)
    progress.step("Grow the cluster to five")
    outcome = grow_under_traffic(pool, five, paths, options)
    print(NEXT.format(five=five.relative_to(ROOT)), end="")
    if options.api == RUNBOOK:
        print("The runbook's own commands: %s --host %s:8080 -c 'slices list'" % (sandbox.CLI.relative_to(ROOT), pool.ip("n1")))
    print(f"\n{outcome}")


NEXT = """
Try next: stop a node, look at the cluster, and fix it.
In a shell of root, first run '. .dev/venv/bin/activate'.

    tests/sandbox/hosts.py exec quickstart n3 systemctl stop aether
    ansible-playbook -i {five} pragmatica.aether.status
    ansible-playbook -i {five} pragmatica.aether.site

To remove the hosts, run 'bin/quickstart --down'.
"""


def down(options) -> None:
    if not why_no_sandbox() or (sandbox.RUN / POOL).exists():
        sandbox.Pool(POOL).down()
    quickstart_local.down()
    shutil.rmtree(HOME, ignore_errors=True)
    print("quickstart: the hosts and their files are gone.")
    if options.cache:
        shutil.rmtree(sandbox.CACHE, ignore_errors=True)
        shutil.rmtree(ROOT / ".dev", ignore_errors=True)
        print("quickstart: the cached root file system and the virtual environment are gone, too.")
    elif sandbox.CACHE.exists():
        print("quickstart: kept for next time: %s and .dev/venv ('--down --cache' removes them)." % sandbox.CACHE)


def main(argv: List[str]) -> int:
    parser = argparse.ArgumentParser(prog="bin/quickstart", description="A cluster of five Aether nodes on disposable hosts, from nothing.")
    parser.add_argument("--api", choices=[V1, RUNBOOK], default=V1, help="which API the nodes have; by default %(default)s")
    parser.add_argument("--release", choices=[APRIL, RC4], default=APRIL, help="which Aether the nodes are; by default %(default)s")
    parser.add_argument("--tls", action=argparse.BooleanOptionalAction, help="with TLS, which real nodes of the April builds cannot run")
    parser.add_argument("--jar", metavar="PATH", help="a real aether-node.jar instead of the simulated node")
    parser.add_argument("--blueprint", metavar="FILE", help="the blueprint (TOML) to give the cluster; with --jar its artifacts must be resolvable")
    parser.add_argument("--path", help="with --blueprint: a route to GET while the cluster grows")
    parser.add_argument("--local", action="store_true", help="nodes as local processes, as on a machine that allows no sandbox hosts")
    parser.add_argument("--down", action="store_true", help="remove the hosts and every file of the quickstart")
    parser.add_argument("--cache", action="store_true", help="with --down: also what was kept for next time")
    options = parser.parse_args(argv)
    if options.cache and not options.down:
        parser.error("--cache goes with --down")
    if options.path and not (options.blueprint and options.path.startswith("/")):
        parser.error("--path begins with /, and goes with --blueprint")
    if options.tls and options.api != V1:
        parser.error("--tls goes with --api v1: with TLS the runbook's own commands would not work")
    if options.release == RC4 and options.api != V1:
        parser.error("--api goes with --release %s" % APRIL)
    for name in ("jar", "blueprint"):
        path = getattr(options, name)
        if path and not Path(path).is_file():
            parser.error("--%s: there is no file '%s'" % (name, path))
    why_local = "You have asked for --local." if options.local else why_no_sandbox()
    if why_local and not options.down:
        for name in NEED_HOSTS:
            if getattr(options, name) not in (parser.get_default(name), False):
                sys.exit(f"quickstart: --{name} works only on sandbox hosts. {why_local}")
    try:
        if options.down:
            down(options)
        elif why_local:
            quickstart_local.up(why_local)
        else:
            up(options)
    except KeyboardInterrupt:
        print("quickstart: interrupted. You can run it again.", file=sys.stderr)
        return 130
    except (sandbox.SandboxError, OSError) as error:
        print("quickstart: %s" % error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
