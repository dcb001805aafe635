# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter and Debian's Prometheus on loopback, with the files that the role would write."""

from __future__ import annotations

import base64
import contextlib
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlencode

from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    read_environment,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render import (
    alert_rules,
    exporter_files,
    program_files,
)
from client import send
from loopback import wait_until
from simrc4.free_ports import free_ports

GROUP = "aether_nodes"
STARTS_WITHIN = 90  # seconds until the first scrape


@dataclass(frozen=True)
class Prometheus:
    address: str

    def values(self, query: str, label: str = "") -> dict[str, float]:
        """Return the result by one of its labels."""
        parameters = urlencode({"query": query})
        answer = send(self.address, "GET", f"/api/v1/query?{parameters}")
        assert answer.is_success, f"Prometheus answers {query} with {answer}"
        results = json.loads(answer.text)["data"]["result"]
        return {each["metric"].get(label, ""): float(each["value"][1]) for each in results}

    def has_scraped(self) -> bool:
        is_ready = send(self.address, "GET", "/-/ready").is_success
        return is_ready and bool(self.values("aether_member_up == 1"))

    def fires(self, alert: str) -> bool:
        return bool(self.values(f'ALERTS{{alertname="{alert}",alertstate="firing"}}'))

    def first_fired(self, alert: str) -> float:
        """Return seconds since 1970."""
        moments = f'timestamp(ALERTS{{alertname="{alert}",alertstate="firing"}})'
        return self.values(f"min(min_over_time({moments}[2h:5s]))")[""]

    def alerts_so_far(self, state: str = "firing") -> list[str]:
        return sorted(
            self.values(f'max_over_time(ALERTS{{alertstate="{state}"}}[1d])', "alertname")
        )


@contextlib.contextmanager
def monitored(hostvars: Mapping[str, dict], options: Mapping, logs: Path) -> Iterator[Prometheus]:
    """Watch these members. ``options``: variables of the role, without aether_monitoring_."""
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        prometheus = Prometheus(f"127.0.0.1:{free_ports()[1]}")
        secrets = _write_files(folder, hostvars, options)
        commands = {
            "exporter": [sys.executable, program_files.EXPORTER.name, "exporter.json"],
            "prometheus": [
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                f"--web.listen-address={prometheus.address}",
            ],
        }
        for name, command in commands.items():
            log = stack.enter_context((logs / f"{name}.log").open("w", encoding="utf-8"))
            process = subprocess.Popen(command, cwd=folder, env=os.environ | secrets, stderr=log)
            stack.callback(stack.enter_context(process).kill)
        assert wait_until(prometheus.has_scraped, STARTS_WITHIN), "Prometheus sees no member"
        yield prometheus


def _write_files(folder: Path, hostvars: Mapping[str, dict], options: Mapping) -> dict[str, str]:
    """Write the programs' files, and return the exporter's environment."""
    places = {
        "port": free_ports()[1],
        "rules_path": str(folder / "rules.yml"),
        "config_path": str(folder / "prometheus.yml"),
    }
    variables = {f"aether_monitoring_{name}": value for name, value in (places | options).items()}
    rules = alert_rules.alert_rules(variables)
    assert not rules["wrong"], rules["wrong"]
    files = exporter_files.exporter_files(variables, hostvars, {GROUP: list(hostvars)}, GROUP, [])
    by_name = {Path(file["path"]).name: file for file in files}
    texts = {
        **program_files.program_files(program_files.EXPORTER),
        **{file["dest"]: file["content"] for file in rules["files"]},
        "exporter.json": by_name["exporter.json"]["content"],
    }
    for name, text in texts.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    return read_environment(base64.b64decode(by_name["secrets.env"]["secret_content"]).decode())
