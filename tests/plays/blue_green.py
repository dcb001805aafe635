# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The two clusters of the manual's page on blue-green, on the hosts of a lab."""

from __future__ import annotations

import json
import re
from pathlib import Path

import yaml
from client import failure
from inventories import as_json
from lab import ROOT, Lab

EXAMPLE = ROOT / "docs" / "site" / "examples" / "blue_green.yml"
OFFSETS = {"blue": 0, "green": 200}
APPLICATION, MANAGEMENT, KEEPER = 8070, 8080, 9186
SERVICES = {"blue": "aether", "green": "aether-green"}
WIPE = """
for service in aether-keeper aether-green-keeper aether-green; do
  systemctl disable --now --quiet $service 2>/dev/null
  rm -rf /etc/systemd/system/$service.service /etc/$service /opt/$service /var/lib/$service
done
rm -rf /var/lib/aether*-state /var/lib/private/aether*-state /run/aether-green.lock*
"""


class BlueGreen:
    """While it is entered, the lab's inventories have the groups blue and green."""

    def __init__(self, lab: Lab, blue: list[str], green: list[str]):
        self.lab = lab
        self.hosts = {"blue": blue, "green": green}
        self.variables: dict[str, dict] = {"blue": {}, "green": {}}

    def __enter__(self) -> BlueGreen:
        self.lab.write_inventory = self.write_inventory
        return self

    def __exit__(self, *unused: object) -> None:
        self.lab.write_inventory = as_json

    def write_inventory(self, usual: dict, path: Path) -> Path:
        groups = yaml.safe_load(EXAMPLE.read_text(encoding="utf-8"))
        groups["all"]["vars"].update(usual.pop("aether_nodes")["vars"])
        for side, prefix in (("blue", "n"), ("green", "g")):
            groups[side]["hosts"] = {
                prefix + host[1:]: {"ansible_host": self.lab.ips[host]} for host in self.hosts[side]
            }
            groups[side]["vars"].update(self.variables[side])
        path = path.with_suffix(".json")
        path.write_text(json.dumps({**usual, **groups}), encoding="utf-8")
        return path

    def addresses(self, side: str, port: int = APPLICATION) -> list[str]:
        return [f"{self.lab.ips[host]}:{port + OFFSETS[side]}" for host in self.hosts[side]]

    @property
    def servers(self) -> list[str]:
        return self.addresses("blue") + self.addresses("green")

    def ready(self) -> dict[str, int]:
        """Count the members of each side whose /ready is 200."""
        return {
            side: sum(not failure(a, "GET", "/ready") for a in self.addresses(side, KEEPER))
            for side in self.hosts
        }

    def only(self, side: str) -> dict[str, int]:
        """Return what ``ready`` must be when this side has the traffic."""
        return {"blue": 0, "green": 0, side: len(self.hosts[side])}

    def processes(self, side: str) -> list[str]:
        """List the process ids of the nodes that run."""
        show = ("systemctl", "show", SERVICES[side], "--property=MainPID", "--value")
        ids = [self.lab.pool.exec(host, *show).stdout.strip() for host in self.hosts[side]]
        return [number for number in ids if number != "0"]

    def starting_at_boot(self, side: str) -> list[str]:
        """List the hosts that would start the node after a reboot."""
        show = ("systemctl", "show", SERVICES[side], "--property=UnitFileState", "--value")
        states = {host: self.lab.pool.exec(host, *show).stdout for host in self.hosts[side]}
        return [host for host, state in states.items() if state.strip() == "enabled"]

    def wipe(self) -> None:
        """Remove what ``Lab.empty`` does not know."""
        for host in filter(self.lab.pool.powered, self.lab.hosts):
            self.lab.pool.exec(host, "sh", "-c", WIPE)


def direction(target: str) -> list[str]:
    source = "blue" if target == "green" else "green"
    return ["-e", f"aether_from={source}", "-e", f"aether_to={target}"]


def printed_options(output: str, heading: str) -> list[str]:
    """Return the options of the switchover command that a play has printed below a heading."""
    command = re.search(re.escape(heading) + r".*?switchover((?:\s+-e\s+[\w=.]+)+)", output, re.S)
    assert command, f"no command follows '{heading}'"
    return command[1].split()
