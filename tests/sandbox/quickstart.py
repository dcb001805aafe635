# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""From nothing to a cluster of five on disposable hosts, with the playbooks that a user runs.

A second run goes on from where the first one is.
"""

from __future__ import annotations

import argparse
import json
import os
import secrets
import shutil
import ssl
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path[:0] = [str(HERE), str(HERE / "node")]
import hosts as sandbox
import quickstart_local
from balancer import haproxy
from client import REQUESTS_PER_SECOND, Requests
from example_shop import build_shop
from hosts_rootfs import why_no_sandbox
from quickstart_steps import FIVE, ROOT, THREE, Progress, outcome, play
from request_shares import measure_shares, share_lines
from simrc4.settings import derived_key

HOME = ROOT / ".dev" / "quickstart"
THREE_HOSTS = HOME / "three.json"
FIVE_HOSTS = HOME / "five.json"
SHOP = HOME / "shop.toml"
CA_FILE = HOME / "access" / "aether_nodes" / "ca.pem"
POOL = "quickstart"
APPLICATION_PORT = 8070
MANAGEMENT_PORT = 8080
HEALTH = "/health"  # the application's port answers this without any slice
FOR_REAL_NODES = {  # which share few cores here
    "aether_gc": "g1",
    "aether_java_options": ["-XX:TieredStopAtLevel=1", "-XX:ActiveProcessorCount=8"],
}
NEXT = """
Try next: stop a node, look at the cluster, and fix it.
In a shell of root, first run '. .dev/venv/bin/activate'.

    tests/sandbox/hosts.py exec quickstart app-3 systemctl stop aether
    ansible-playbook -i {five} pragmatica.aether.status
    ansible-playbook -i {five} pragmatica.aether.site

To remove the hosts, run 'bin/quickstart --down'.
"""


def cluster_variables(real_jar: Path | None) -> dict:
    """Return the variables of the inventory. A cluster of an earlier run keeps its secret."""
    jar = str(real_jar or sandbox.jar())
    earlier = {}
    if FIVE_HOSTS.exists() and sandbox.Pool(POOL).exists:
        earlier = json.loads(FIVE_HOSTS.read_text(encoding="utf-8"))["aether_nodes"]["vars"]
    if earlier.get("aether_jar", jar) != jar:
        raise sandbox.SandboxError("The hosts run another JAR. First run 'bin/quickstart --down'.")
    return {
        "aether_jar": jar,
        "aether_cluster_secret": earlier.get("aether_cluster_secret") or secrets.token_urlsafe(24),
        "aether_slice_instances": "80%",
        "aether_access_dir": str(CA_FILE.parents[1]),
        "aether_allow_overload": True,  # the hosts share this machine's processors
        **(FOR_REAL_NODES if real_jar else {}),
    }


def write_inventories(pool: sandbox.Pool, variables: dict) -> None:
    """Write the hosts before and after the growth. Nobody else can read the secret."""
    HOME.mkdir(mode=0o700, parents=True, exist_ok=True)
    for path, hosts in ((THREE_HOSTS, THREE), (FIVE_HOSTS, FIVE)):
        path.touch(mode=0o600)
        path.write_text(json.dumps(pool.inventory(hosts, variables), indent=2), encoding="utf-8")


def has_begun_to_grow(pool: sandbox.Pool) -> bool:
    """Tell whether an earlier run has installed a new node. Three hosts are then too few."""
    installed = ("test", "-e", "/etc/systemd/system/aether.service")
    return any(pool.exec(host, *installed, check=False).returncode == 0 for host in FIVE[3:])


def form(progress: Progress, is_real: bool) -> None:
    progress.step("Form a cluster of three, with TLS and API keys")
    play(THREE_HOSTS, "pragmatica.aether.site", brief=True)
    progress.step("Get the cluster's CA for the load balancer")
    play(THREE_HOSTS, "pragmatica.aether.authority", brief=True)
    if not is_real:
        progress.step("Deploy an application")
        blueprint = f"aether_blueprint={SHOP.relative_to(ROOT)}"
        play(THREE_HOSTS, "pragmatica.aether.deploy", "-e", blueprint, brief=True)


def grow_under_traffic(pool: sandbox.Pool, paths: list[str], secret: str, is_real: bool) -> str:
    """Grow the cluster while a client asks ``paths``. Return what the client has seen."""
    print(f"  A client sends {REQUESTS_PER_SECOND} requests a second through HAProxy, no retries.")
    members = [f"{pool.ip(host)}:{APPLICATION_PORT}" for host in FIVE]
    urls = {host: f"https://{pool.ip(host)}:{MANAGEMENT_PORT}" for host in FIVE}
    context = ssl.create_default_context(cafile=CA_FILE)
    context.check_hostname = False  # a node's certificate names its id
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT

    with haproxy(members, CA_FILE) as balancer, Requests(lambda: balancer, paths) as requests:
        if is_real:  # without slices, no member counts a request
            play(FIVE_HOSTS, "pragmatica.aether.add_node")
        else:
            before = measure_shares(urls, derived_key(secret), context)
            play(FIVE_HOSTS, "pragmatica.aether.add_node")
            print(share_lines(before, measure_shares(urls, derived_key(secret), context)))
    return outcome(requests, "real" if is_real else "simulated")


def up(real_jar: Path | None) -> None:
    print("Hosts: five with systemd and ssh, in namespaces. They share this machine's processors.")
    is_real = real_jar is not None
    progress = Progress()
    progress.step(f"Prepare {real_jar or 'a simulated aether-node.jar'} and the hosts' files")
    sandbox.build()
    variables = cluster_variables(real_jar)
    pool = sandbox.Pool(POOL)
    progress.step("Start five hosts")
    print("  " + ", ".join(f"{host} {facts['ip']}" for host, facts in pool.up(FIVE).items()))
    pool.add_witness()  # the client measures on the management ports; the playbooks go through ssh
    write_inventories(pool, variables)
    paths = [HEALTH] if is_real else build_shop(HOME)  # real nodes cannot run simulated slices
    if has_begun_to_grow(pool):
        progress.step("Form a cluster of three: there is one already")
    else:
        form(progress, is_real)
    progress.step("Grow the cluster to five")
    seen = grow_under_traffic(pool, paths, variables["aether_cluster_secret"], is_real)
    print(NEXT.format(five=FIVE_HOSTS.relative_to(ROOT)))
    print(seen)


def down(with_cache: bool) -> None:
    if not why_no_sandbox() or (sandbox.RUN / POOL).exists():
        sandbox.Pool(POOL).down()
    quickstart_local.down()
    shutil.rmtree(HOME, ignore_errors=True)
    print("quickstart: the hosts and their files are gone.")
    if with_cache:
        shutil.rmtree(sandbox.CACHE, ignore_errors=True)
        shutil.rmtree(ROOT / ".dev", ignore_errors=True)
        print("quickstart: the cached root file system and the virtual environment are gone, too.")
    elif sandbox.CACHE.exists():
        print(f"quickstart: {sandbox.CACHE} and .dev/venv stay; '--down --cache' removes them.")


def from_caller(path: str) -> Path:
    """Resolve a path of the command line. bin/quickstart has changed to the clone."""
    return Path(os.environ.get("AETHER_CALLED_FROM", ""), path).resolve()


def parse(arguments: list[str]) -> argparse.Namespace:
    description = "Grow a cluster of Aether from three members to five, on disposable hosts."
    parser = argparse.ArgumentParser(prog="bin/quickstart", description=description)
    parser.add_argument(
        "jar", nargs="?", type=from_caller, metavar="PATH", help="a real aether-node.jar of 1.0.0-rc4"
    )
    parser.add_argument("--local", action="store_true", help="nodes as local processes, no root")
    parser.add_argument("--down", action="store_true", help="remove the hosts and their files")
    parser.add_argument("--cache", action="store_true", help="with --down: the cache, too")
    options = parser.parse_args(arguments)
    if options.cache and not options.down:
        parser.error("--cache goes with --down")
    if options.jar and not options.jar.is_file():
        parser.error(f"there is no file '{options.jar}'")
    return options


def run(options: argparse.Namespace) -> None:
    why_local = "You have asked for --local." if options.local else why_no_sandbox()
    if options.down:
        down(options.cache)
    elif not why_local:
        up(options.jar)
    elif options.jar:
        raise sandbox.SandboxError(f"A real JAR runs only on sandbox hosts. {why_local}")
    else:
        quickstart_local.up(why_local)


def main(arguments: list[str]) -> int:
    try:
        run(parse(arguments))
    except KeyboardInterrupt:
        print("quickstart: interrupted. You can run it again.", file=sys.stderr)
        return 130
    except (sandbox.SandboxError, OSError) as error:
        print(f"quickstart: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
