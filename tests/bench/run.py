# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The benchmarks: each measures both sides of its ratio in one run and returns figures, ratio and conditions."""

from __future__ import annotations

import argparse
import json
import os
import platform
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
for folder in (".dev/collections", "tests/real", "tests", "tests/plays", "tests/sandbox", "tests/sandbox/node", "tests/bench"):  # the last comes first
    sys.path.insert(0, str(ROOT / folder))

import blueprint  # noqa: E402
import change  # noqa: E402
import cluster_switchover  # noqa: E402
import exporter_poll  # noqa: E402
import form_anew  # noqa: E402
import full_restart  # noqa: E402
import gate  # noqa: E402
import graceful_restart  # noqa: E402
import heap  # noqa: E402
import large_inputs  # noqa: E402
import many_jars  # noqa: E402
import observe  # noqa: E402
import preflight  # noqa: E402
import save_state  # noqa: E402
import through_ssh  # noqa: E402
import unchanged  # noqa: E402
import upgrade  # noqa: E402

BENCHMARKS = {
    "gate": gate, "change": change, "preflight": preflight, "blueprint": blueprint, "observe": observe, "full-restart": full_restart,
    "upgrade": upgrade, "form-anew": form_anew, "save-state": save_state, "heap": heap,
    "graceful-restart": graceful_restart, "switchover": cluster_switchover, "exporter": exporter_poll,
    "through-ssh": through_ssh,
    "unchanged": unchanged, "large-inputs": large_inputs, "many-jars": many_jars,
}
PROFILED = ("change", "graceful-restart", "switchover", "unchanged")


# What measured each change of members alone, and many slices.
FORMER = {**dict.fromkeys(("add-node", "remove-node", "roll"), "change"), "growth": "observe"}


def say(text: str) -> None:
    print("bench: %s" % text, file=sys.stderr, flush=True)


def conditions() -> dict:
    from ansible.release import __version__ as core

    return {"cores": os.cpu_count(), "python": platform.python_version(), "ansible_core": core, "load_before": round(os.getloadavg()[0], 2)}


def main(argv) -> int:
    listed = "; ".join("%s: %s" % (name, module.__doc__.splitlines()[0].rstrip(".")) for name, module in BENCHMARKS.items())
    parser = argparse.ArgumentParser(prog="bin/bench", description="Measure. " + listed + ".")
    parser.add_argument("name", choices=list(BENCHMARKS), type=lambda name: FORMER.get(name, name))
    parser.add_argument("--json", action="store_true", help="print one JSON object as the last line")
    parser.add_argument("--tls", action="store_true", help="gate: measure it on members with TLS, too")
    parser.add_argument("--rounds", type=int, metavar="N", help="how often to measure; the figures are the medians")
    parser.add_argument("--profile", action="store_true", help=f"{', '.join(PROFILED)}: print the seconds of each play by task")
    parser.add_argument("--against", type=Path, metavar="CHECKOUT", help="change, unchanged: take turns with another checkout")
    heap.add_options(parser)
    options = parser.parse_args(argv)
    if options.rounds is not None and options.rounds < 1:
        parser.error("--rounds must be 1 or more")
    if options.rounds:
        BENCHMARKS[options.name].ROUNDS = options.rounds
    if options.tls and options.name != "gate":
        parser.error("--tls goes with gate")
    if options.profile and options.name not in PROFILED:
        parser.error(f"--profile goes with {', '.join(PROFILED)}")
    if options.against and options.name not in ("change", "unchanged"):
        parser.error("--against goes with change or unchanged")
    if options.against and not (options.against / "galaxy.yml").exists():
        parser.error(f"{options.against} is no checkout of this collection")
    own = {name: getattr(options, name) for name in ("tls", "profile", "against") if getattr(options, name)}
    if options.name == "heap":
        if wrong := heap.what_is_wrong(options):
            parser.error(wrong)
        own = {"options": options}
    before = conditions()
    figures = BENCHMARKS[options.name].measure(say, **own)
    figures["conditions"] = dict(before, **figures.get("conditions", {}))
    if options.json:
        print(json.dumps(dict(figures, benchmark=options.name)))
    else:
        for name, value in figures.items():
            print("%-28s %s" % (name, value))
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
