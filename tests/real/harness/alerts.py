# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exporter and a real Prometheus on loopback, with the files of the playbook monitoring.

Both outlive the command. Their folder ends with the hosts.
"""

from __future__ import annotations

import base64
import contextlib
import io
import json
import os
import shlex
import signal
import socket
import subprocess
import sys
import time
import zipfile
from pathlib import Path
from urllib.parse import urlencode
from urllib.request import ProxyHandler, build_opener

from . import plays
from .bed import Bed, RowFailed

PROGRAMS = ("exporter", "prometheus")
LONGEST_GAP = 12  # seconds between two samples of one period; the rules run every 5 s
RENDER = """\
- hosts: localhost
  gather_facts: false
  tasks:
    - ansible.builtin.copy:
        content: "{{ (exporter + rules.files) | to_json }}"
        dest: "{{ given.aether_monitoring_config_dir }}/files.json"
        mode: "0600"
      vars:
        group: aether_nodes
        exporter: "{{ given | pragmatica.aether._exporter_files(hostvars, groups, group) }}"
        rules: "{{ given | pragmatica.aether._alert_rules }}"
"""


def start(bed: Bed) -> None:
    """Start both again, for the members of the present inventory. Earlier samples stay."""
    stop(bed)
    folder = bed.monitoring
    _write_files(bed)
    address = f"127.0.0.1:{_free_port()}"
    (folder / "address").write_text(address)
    lines = shlex.split((folder / "secrets.env").read_text(), comments=True)
    environment = {**os.environ, **dict(line.split("=", 1) for line in lines)}
    exporter = [sys.executable, f"{folder}/aether_exporter.py", "exporter.json"]
    prometheus = [
        "prometheus",
        f"--config.file={folder}/prometheus.yml",
        f"--storage.tsdb.path={folder}/data",
        f"--web.listen-address={address}",
    ]
    for name, command in zip(PROGRAMS, (exporter, prometheus), strict=True):
        with open(bed.logs / f"{name}.log", "a") as log:
            streams = {"stdin": subprocess.DEVNULL, "stdout": log, "stderr": log}
            process = subprocess.Popen(
                command, cwd=folder, env=environment, start_new_session=True, **streams
            )
        (folder / f"{name}.pid").write_text(str(process.pid))
    print(f"Prometheus starts at http://{address}. The logs of both programs are in {bed.logs}.")


def stop(bed: Bed) -> None:
    for name in PROGRAMS:
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            pid = int((bed.monitoring / f"{name}.pid").read_text())
            if str(bed.monitoring) in Path(f"/proc/{pid}/cmdline").read_text():
                os.kill(pid, signal.SIGKILL)


def query(bed: Bed, expression: str) -> list[dict]:
    try:
        address = (bed.monitoring / "address").read_text()
        url = f"http://{address}/api/v1/query?{urlencode({'query': expression})}"
        with build_opener(ProxyHandler({})).open(url, timeout=20) as answer:
            return json.load(answer)["data"]["result"]
    except OSError as error:
        raise RowFailed(f"Prometheus does not answer {expression}: {error}") from None


def show_values(bed: Bed, expression: str) -> None:
    for series in query(bed, expression):
        print(series["value"][1], _in_words(series["metric"]))


def show_alerts(bed: Bed, minutes: int) -> None:
    """Print each period in which an alert was pending or firing, and whether polls were made."""
    periods = []
    for series in query(bed, f"ALERTS[{minutes}m]"):
        labels = series["metric"]
        alert = f"{labels.pop('alertstate'):7} {labels.pop('alertname')} {_in_words(labels)}"
        moments = [moment for moment, _value in series["values"]]
        periods += [(first, last, alert) for first, last in _periods(moments)]
    for first, last, alert in sorted(periods):
        print(f"{_clock(first)} to {_clock(last)} {last - first:4.0f} s  {alert}")
    polls = query(bed, f"count_over_time(aether_cluster_quorum[{minutes}m])")
    count = sum(int(series["value"][1]) for series in polls)
    print(f"The last {minutes} minutes have {count} polls, and {len(periods)} periods of alerts.")


def _periods(moments: list[float]) -> list[list[float]]:
    periods: list[list[float]] = []
    for moment in moments:
        if periods and moment - periods[-1][1] <= LONGEST_GAP:
            periods[-1][1] = moment
        else:
            periods.append([moment, moment])
    return periods


def _write_files(bed: Bed) -> None:
    """Let Ansible render the files from the inventory. Only the unit is left out."""
    folder = bed.monitoring
    places = {
        "dir": str(folder),
        "config_dir": str(folder),
        "rules_path": f"{folder}/rules.yml",
        "config_path": f"{folder}/prometheus.yml",
        "port": _free_port(),
    }
    given = {f"aether_monitoring_{name}": value for name, value in places.items()}
    (folder / "render.yml").write_text(RENDER)
    log = bed.new_log("watch")
    if plays.play(bed, f"{folder}/render.yml", ["-e", json.dumps({"given": given})], log):
        raise RowFailed(f"The files of the exporter were not rendered; see {log}")
    for file in json.loads((folder / "files.json").read_text()):
        path = Path(file.get("path") or file["dest"])
        if "archive" in file:
            zipfile.ZipFile(io.BytesIO(base64.b64decode(file["archive"]))).extractall(path)
        elif "secret_content" in file:
            path.write_bytes(base64.b64decode(file["secret_content"]))
        elif path.is_relative_to(folder):
            path.write_text(file["content"])


def _free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


def _in_words(labels: dict[str, str]) -> str:
    hidden = ("__name__", "cluster", "instance", "job", "severity")
    return " ".join(f"{name}={value}" for name, value in labels.items() if name not in hidden)


def _clock(moment: float) -> str:
    return time.strftime("%T", time.localtime(moment))
