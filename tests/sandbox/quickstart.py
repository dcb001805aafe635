# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""From nothing to a cluster of five on disposable hosts, with the same plays a user runs. Run again it goes on from where it is."""

from __future__ import annotations

import argparse
import json
import secrets
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import List, Optional

sys.path.insert(0, str(Path(__file__).resolve().parent))
import hosts as sandbox  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
HOME = ROOT / ".dev" / "quickstart"
POOL = "quickstart"
V1, RUNBOOK = "v1", "runbook"
APRIL, RC4 = "april-candidate", "rc4"
THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]


class Progress:
    """Lines with the seconds since the start."""

    def __init__(self):
        self.start = time.monotonic()

    def step(self, text: str) -> None:
        print("[%3.0f s] %s" % (time.monotonic() - self.start, text), flush=True)


def play(inventory: Path, playbook: str, *arguments: str, brief: bool = False) -> None:
    """Run a playbook as a user would. ``brief``: only its finished steps are shown. If it fails, everything is."""
    command = ["ansible-playbook", "-i", str(inventory.relative_to(ROOT)), playbook, *arguments]
    print("$ " + " ".join(command), flush=True)
    hidden = []
    with tempfile.TemporaryFile("w+", encoding="utf-8") as output:
        # The finished steps are on stderr, among the lines about what a play waits for.
        with subprocess.Popen(command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=output if brief else None, stderr=subprocess.PIPE, text=True) as process:
            for line in process.stderr:
                if line.lstrip().startswith("Step "):
                    print("  " + line.strip(), flush=True)
                else:
                    hidden.append(line)
        if process.returncode:
            output.seek(0)
            print(output.read() + "".join(hidden))
            sys.exit(
                "quickstart: %s ended with %d; what it says is above. Run bin/quickstart again to go on, or bin/quickstart --down to begin anew."
                % (playbook, process.returncode)
            )


def inventories(pool: sandbox.Pool, jar: Path, real: bool, api: str, secret: str, tls: bool) -> tuple[Path, Path]:
    """three.json and five.json: the same hosts, before and after growing. With a secret nobody else can read them."""
    HOME.mkdir(mode=0o700, parents=True, exist_ok=True)
    # All hosts share the processors of this machine, so their load says nothing.
    variables = {"aether_jar": str(jar), "aether_heap": "256m", "aether_allow_overload": True}
    variables.update(aether_graceful=True, aether_balancer_delay=0)  # there is no balancer to wait for
    if api != V1:
        variables["aether_api"] = api
    if real:
        variables.update(aether_gc="g1", aether_java_options=["-XX:TieredStopAtLevel=1"])  # nodes start sooner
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


def speaks_tls(options) -> bool:
    """By default not with real nodes, which never form a cluster with TLS (docs/product.md 7), nor where the runbook's own commands are to work."""
    return options.tls if options.tls is not None else not options.jar and options.api == V1


def up(options) -> None:
    found, tls = before(), speaks_tls(options)
    if of_another_kind(found, options.api, tls):
        sys.exit("quickstart: the hosts run nodes with another API, or %s TLS; take them down first: bin/quickstart --down" % ("without" if tls else "with"))
    release = HOME / "release"
    if found is not None and (release.read_text(encoding="utf-8") if release.exists() else APRIL) != options.release:
        sys.exit("quickstart: the hosts run another release than %s; take them down first: bin/quickstart --down" % options.release)
    is_rc4 = options.release == RC4  # its nodes need a secret also without TLS
    secret = ((found or {}).get("aether_cluster_secret") or secrets.token_urlsafe(24)) if tls or is_rc4 else ""
    progress = Progress()
    progress.step("Prepare %s and the hosts' root file system" % (options.jar or "a simulated aether-node.jar"))
    sandbox.build()
    jar = Path(options.jar).resolve() if options.jar else sandbox.jar(RC4 if is_rc4 else "", options.api)
    pool = sandbox.Pool(POOL)
    progress.step("Start five hosts")
    print("  " + ", ".join("%s %s" % (host, facts["ip"]) for host, facts in pool.up(FIVE).items()))
    three, five = inventories(pool, jar, bool(options.jar), options.api, secret, tls)
    release.write_text(options.release, encoding="utf-8")
    if grown(pool):
        progress.step("Form a cluster of three: there is one already")
    else:
        progress.step("Form a cluster of three, %s TLS" % ("with" if tls else "without"))
        play(three, "pragmatica.aether.site", brief=True)
        if options.jar and not options.blueprint:
            print("  Without slices: a real node needs real ones, --blueprint FILE.")
        else:
            progress.step("Deploy two slices")
            slices = ["-e", "sandbox_blueprint_file=%s" % Path(options.blueprint).resolve()] if options.blueprint else []
            slices += ["-e", "sandbox_example=blueprint-rc4.toml"] if is_rc4 else []
            play(three, "tests/sandbox/playbooks/blueprint.yml", *slices, brief=True)
    progress.step("Grow the cluster to five")
    # On rc4 it has a downtime, so it asks, and saves the state with the blueprint's file.
    anew = ["-e", "aether_yes=true", "-e", "aether_blueprint_files=" + (options.blueprint or "tests/sandbox/blueprint-rc4.toml")]
    play(five, "pragmatica.aether.add_node", *(anew if is_rc4 else []))
    print(NEXT.format(five=five.relative_to(ROOT)), end="")
    if options.api == RUNBOOK:
        print("The runbook's own commands: %s --host %s:8080 -c 'slices list'" % (sandbox.CLI.relative_to(ROOT), pool.ip("n1")))


NEXT = """
Try next: stop a node, look at the cluster, and fix it. First run '. .dev/venv/bin/activate'.

    tests/sandbox/hosts.py exec quickstart n3 systemctl stop aether
    ansible-playbook -i {five} pragmatica.aether.status
    ansible-playbook -i {five} pragmatica.aether.site

To remove the hosts, run 'bin/quickstart --down'.
"""


def down(options) -> None:
    sandbox.Pool(POOL).down()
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
    parser.add_argument("--tls", action=argparse.BooleanOptionalAction, help="with TLS; by default for simulated nodes with the API v1")
    parser.add_argument("--jar", metavar="PATH", help="a real aether-node.jar instead of the simulated node")
    parser.add_argument("--blueprint", metavar="FILE", help="the blueprint (TOML) to give the cluster; with --jar its artifacts must be resolvable")
    parser.add_argument("--down", action="store_true", help="remove the hosts and every file of the quickstart")
    parser.add_argument("--cache", action="store_true", help="with --down: also what was kept for next time")
    options = parser.parse_args(argv)
    if options.cache and not options.down:
        parser.error("--cache goes with --down")
    if options.tls and options.api != V1:
        parser.error("--tls goes with --api v1: with TLS the runbook's own commands would not work")
    if options.release == RC4 and options.api != V1:
        parser.error("--api goes with --release %s" % APRIL)
    for name in ("jar", "blueprint"):
        path = getattr(options, name)
        if path and not Path(path).is_file():
            parser.error("--%s: there is no file '%s'" % (name, path))
    try:
        down(options) if options.down else up(options)
    except sandbox.SandboxError as error:
        print("quickstart: %s" % error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
