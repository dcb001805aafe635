# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run the collection's plays on sandbox hosts with a real aether-node.jar, and measure them."""

from __future__ import annotations

import argparse
import contextlib
import hashlib
import json
import sys
import tempfile
import time
import tomllib
import traceback
from pathlib import Path
from typing import Iterator, List

ROOT = Path(__file__).resolve().parents[2]
for folder in ("tests", "tests/real", "tests/plays", "tests/sandbox", "tests/sandbox/node", ".dev/collections"):
    sys.path.insert(0, str(ROOT / folder))

import large  # noqa: E402
import members  # noqa: E402
from ansible_collections.pragmatica.aether.plugins.module_utils.host.jars.node_jar import of_jar  # noqa: E402
from api_keys import LabWithKey, LabWithOperatorKey  # noqa: E402
from built import Application  # noqa: E402
from client import Ask  # noqa: E402
from cluster import SMALL, Cluster, Settings, Slice, TargetMissed, ids  # noqa: E402
from database import served  # noqa: E402
from lab import Lab  # noqa: E402
from results import OPERATOR_KEY, PROCESSORS, WITH_TOPICS, Results  # noqa: E402
from scenarios import SCENARIOS  # noqa: E402
from topics import Topic, read_topics  # noqa: E402

FOLDER = ROOT / ".dev" / "real"
OF_RC4 = "\n\nFor a JAR of 1.0.0-rc4 or later, see: bin/test real members --help"


def read_requests(path: str) -> tuple[Ask, ...]:
    try:
        entries = tomllib.loads(Path(path).read_text(encoding="utf-8"))["request"]
        return tuple(Ask(**entry) for entry in entries)
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise argparse.ArgumentTypeError(f"{path} must be TOML with [[request]] tables of path, body and expect ({error})") from error


def topics_in(path: str) -> tuple[Topic, ...]:
    try:
        return read_topics(Path(path))
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise argparse.ArgumentTypeError(f"{path} must be TOML with [[topic]] tables of path, body and subscribers ({error})") from error


def repeated(word: str) -> List[str]:
    """Turn NAME:3 into three times NAME."""
    name, _, times = word.partition(":")
    return [name] * int(times) if times.isdecimal() and int(times) else [word]


def parse(arguments: List[str]) -> argparse.Namespace:
    listed = "\n".join("  %-26s %s" % (name, run.__doc__) for name, run in SCENARIOS.items())
    parser = argparse.ArgumentParser(
        prog="bin/test real",
        description=__doc__,
        epilog="scenarios, in the order in which they run:\n" + listed + OF_RC4,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add = parser.add_argument
    add("scenarios", nargs="*", metavar="SCENARIO", help="by default all; NAME:3 runs one three times in a row")
    add("--in-order", action="store_true", help="run the scenarios in the order in which they are given")
    add("--jar", type=Path, metavar="PATH", help="a real aether-node.jar")
    add("--slice", type=Path, metavar="PATH", help="the JAR of a slice that the node can run")
    add(
        "--route", default="/ping", help="a path of the slice for GET requests; default %(default)s"
    )
    add(
        "--schema",
        type=Path,
        metavar="PATH",
        help="SQL for the tables of the slice: the nodes get a PostgreSQL database with them",
    )
    add(
        "--application",
        type=Path,
        metavar="PATH",
        help="the blueprint of an application of several slices, or its JAR with migrations (with"
        " --schema /dev/null); by default Maven builds tests/real/market",
    )
    add(
        "--application-jars",
        type=Path,
        action="append",
        metavar="FOLDER",
        help="its slices and libraries, such as ~/.m2/repository; by default beside the blueprint",
    )
    add("--application-route", default="", metavar="PATH", help="a path of it for GET requests")
    add(
        "--application-post",
        nargs=2,
        default=(),
        metavar=("PATH", "JSON"),
        help="what clients POST to it in the scenarios 'graceful-...'; by default they GET its route",
    )
    add(
        "--application-requests",
        type=read_requests,
        default=(),
        metavar="PATH",
        help="TOML with a [[request]] for each of its slices, which clients send in turn: path, body"
        " (makes it a POST) and expect (a part of the right answer; else any 2xx is right)",
    )
    add(
        "--topics",
        type=topics_in,
        default=(),
        metavar="PATH",
        help="TOML with a [[topic]] for each of its topics, as tests/real/topics.py shows: clients"
        " also publish, and lost messages are counted; needs --schema",
    )
    add(
        "--processors",
        type=int,
        default=8,
        metavar="N",
        help="each node counts so many processors. It takes the load of this whole machine for its"
        " own, so with few the autoscaler never scales down; default %(default)s, 0 for the real number",
    )
    add("--api-keys", action="store_true", help="the nodes require an API key")
    add(
        "--operator-key",
        action="store_true",
        help="as --api-keys, but once --application is deployed behind HAProxy, aether_api_key has"
        " only the role OPERATOR",
    )
    add("--linger", type=float, default=Settings.linger, metavar="SECONDS", help="how long clients go on after a play; default %(default)s")
    add("--minutes", type=float, default=Settings.minutes, help="of random-plays; default %(default)s")
    add("--seed", type=int, default=Settings.seed, help="of random-plays and of random ids; default %(default)s")
    add("--config", type=Path, metavar="PATH", help="TOML with sections that it needs, such as topics")
    add("--runs", type=int, default=1, help="how many times to run the scenarios")
    add(
        "--write-every",
        type=float,
        default=0,
        metavar="SECONDS",
        help="write to the cluster meanwhile",
    )
    add(
        "-e",
        dest="variables",
        action="append",
        default=[],
        metavar="NAME=VALUE",
        help="for every play",
    )
    add("--table", type=Path, default=ROOT / "docs" / "real.md", help="default docs/real.md")
    add("--pool", default="real", help="name of the sandbox hosts' pool; default %(default)s")
    options = parser.parse_intermixed_args(arguments)
    options.api_keys |= options.operator_key
    options.scenarios = [name for word in options.scenarios for name in repeated(word)]
    unknown = [name for name in options.scenarios if name not in SCENARIOS]
    if unknown:
        parser.error("unknown scenario %s; see bin/test real --help" % ", ".join(unknown))
    if not (options.jar and options.slice):
        missing = (
            "--jar PATH (a real aether-node.jar)"
            if not options.jar
            else "--slice PATH (the JAR of a slice)"
        )
        parser.exit(2, "bin/test real needs %s, which is not part of this project.\n" % missing)
    if options.topics:
        if not (options.schema and options.application):
            parser.error("--topics needs --application and --schema")
        slices = {artifact.split(":")[1] for artifact in application_of(options).slices}
        if strangers := {name for topic in options.topics for name in topic.subscribers} - slices:
            parser.error(f"the application has no slice {', '.join(sorted(strangers))}, which --topics names")
    release = of_jar(str(options.jar))
    if release and release.generation == "rc4":
        parser.error("these scenarios are for the April builds; see bin/test real members --help")
    if not (options.in_order and options.scenarios):
        options.scenarios = sorted(options.scenarios or SCENARIOS, key=list(SCENARIOS).index)
    return options


def application_of(options: argparse.Namespace) -> Application | None:
    if not options.application:
        return None
    file = options.application.resolve()
    folders = tuple(folder.resolve() for folder in options.application_jars or [file.parent])
    post = (Ask(*options.application_post),) if options.application_post else ()
    return Application(file, folders, options.application_route, options.application_requests + post)


def kind_of_lab(options: argparse.Namespace) -> type[Lab]:
    if options.operator_key:
        return LabWithOperatorKey
    return LabWithKey if options.api_keys else Lab


@contextlib.contextmanager
def hosts_for(options: argparse.Namespace) -> Iterator[Cluster]:
    """Provide empty hosts, and the database if there is a schema."""
    results = Results(FOLDER / "results.jsonl", options.table)
    writes = ["a write every %g s" % options.write_every] if options.write_every else []
    with_database = ["with a database"] if options.schema else []
    with_keys = ["with API keys"] if options.api_keys else []
    with_topics = [WITH_TOPICS] if options.topics else []
    processors = [f"{PROCESSORS} {options.processors}"] if options.processors else []
    release = of_jar(str(options.jar))
    run_of = {
        "release": release.name if release else hashlib.sha256(options.jar.read_bytes()).hexdigest()[:12],
        "conditions": ", ".join([*options.variables, *writes, *with_database, *with_keys, *with_topics, *processors]) or "-",
    }

    def report(record: dict) -> None:
        is_operator = options.operator_key and lab.is_deployed
        with_role = {"conditions": f"{run_of['conditions']}, {OPERATOR_KEY}"} if is_operator else {}
        results.add({**run_of, **with_role, **record, "at": time.strftime("%Y-%m-%dT%H:%M:%S")})
        known = {name: value for name, value in record.items() if value is not None}
        print("    " + ", ".join("%s: %s" % pair for pair in known.items()), flush=True)

    play_options = [word for variable in options.variables for word in ("-e", variable)]
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        is_large = any(SCENARIOS[name] in large.SCENARIOS for name in options.scenarios)
        hosts = ids(max(large.SIZES) if is_large else 7)
        lab = stack.enter_context(kind_of_lab(options)(options.pool, hosts, folder))
        lab.pool.add_witness()  # so the playbooks go through ssh, as they do by default
        lab.jar = options.jar.resolve()
        lab.skips_drains = False
        database = None
        if options.schema:
            database = stack.enter_context(served(options.schema, lab.pool.facts["network"]))
        config = tomllib.loads(options.config.read_text(encoding="utf-8")) if options.config else {}
        config.update(database.section if database else {})
        variables = {"aether_config": config, **(lab.key_variables if options.api_keys else {})}
        if options.processors:
            counted = f"-XX:ActiveProcessorCount={options.processors}"
            variables["aether_java_options"] = [*SMALL["aether_java_options"], counted]
        if config or options.api_keys or options.processors:
            config_file = folder / "config.json"
            config_file.write_text(json.dumps(variables), encoding="utf-8")
            play_options += ["-e", f"@{config_file}"]
        settings = Settings(play_options, options.write_every, FOLDER, report, application_of(options), variables, options.linger, options.minutes, options.seed, options.topics)
        yield Cluster(lab, Slice.read(options.slice, options.route), settings, database)


def succeeds(name: str, cluster: Cluster) -> bool:
    """Run a scenario. After a failure that may have damaged the cluster, the next one forms a new one."""
    try:
        SCENARIOS[name](cluster)
    except (AssertionError, OSError) as failure:
        if isinstance(failure, OSError):
            traceback.print_exc()
        if not isinstance(failure, TargetMissed):
            cluster.members = {}
        print(f"    FAILED: {failure}", flush=True)
        return False
    return True


def main(arguments: List[str]) -> int:
    if arguments[:1] == ["members"]:
        return members.main(arguments[1:])
    options = parse(arguments)
    names = options.scenarios * options.runs
    count = len(names)
    failed = 0
    with hosts_for(options) as cluster:
        for number, name in enumerate(names, start=1):
            print(f"\n=== {time.strftime('%T')} {number} of {count}: {name}", flush=True)
            if not succeeds(name, cluster):
                failed += 1
    print("\n%d of %d scenarios succeeded; see %s" % (count - failed, count, options.table))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
