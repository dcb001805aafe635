# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Exports what Aether itself does not export to Prometheus.

    aether_exporter.py CONFIG.json

Role aether_monitoring copies a part of module_utils beside this file, as ``aether``, so the
exporter and the plays use the same rules.
"""

from __future__ import annotations

import json
import os
import re
import signal
import sys
from importlib.metadata import PackageNotFoundError, version
from typing import Any

from aether.api.connection import secrets_from_environment
from aether.basics.errors import AetherError

NEEDED = {"prometheus_client": (0, 14)}


def missing() -> str:
    """The libraries that are missing or too old."""
    found = []
    for name, least in NEEDED.items():
        try:
            known = version(name)
        except PackageNotFoundError:
            known = ""
        if tuple(map(int, re.findall(r"\d+", known)[:2])) < least:
            found.append("%s %d.%d or newer (found: %s)" % (name, *least, known or "none"))
    return ", ".join(found)


def serve(config: dict[str, Any]) -> str:
    """Answer Prometheus in the background, or return why that is impossible."""
    listen, port = config["listen"], config["port"]
    endpoints = []
    for side in (config, *config.get("other_sides", ())):
        endpoints += side["options"]["endpoints"]
        suffix = side.get("secret_suffix", "")
        side["options"].update(secrets_from_environment(suffix))
        side["probe"] = json.loads(os.environ.get(f"AETHER_PROBE{suffix}") or "{}")
    lacking = missing()
    if lacking:
        return (
            "%s lacks the Python libraries %s. Set aether_monitoring_venv to a folder where pip"
            " installs them." % (sys.executable, lacking)
        )
    # Only now, because these need the libraries.
    from exporter.watcher import Watcher
    from prometheus_client import CollectorRegistry, ProcessCollector, start_http_server

    try:
        registry = CollectorRegistry()
        registry.register(Watcher(config))
        ProcessCollector(registry=registry)
        start_http_server(port, listen, registry)
    except AetherError as error:
        return error.message
    except OSError as error:
        return (
            "The exporter cannot listen on port %d of %s (%s). Set another aether_monitoring_port."
            % (port, listen, error.strerror)
        )
    text = "The metrics of %s (%d members) are at http://%s:%d/metrics."
    sides = (config, *config.get("other_sides", ()))
    count = sum(len(side["options"]["endpoints"]) for side in sides)
    text %= (config["cluster"], count, listen, port)
    print(text, file=sys.stderr)
    return ""


if __name__ == "__main__":
    with open(sys.argv[1], encoding="utf-8") as file:
        trouble = serve(json.load(file))
    if trouble:
        sys.exit(trouble)
    signal.pause()
