# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module _aether_filter: changes the packet filter of this host. Its methods raise OSError."""

from __future__ import annotations

import os
import subprocess
import time
from typing import Any

from .firewall.admission import Admission, entries_of, is_network
from .firewall.repair import GUEST_TIME, SCRIPT, TIMER
from .firewall.rules import COUNTING, FAMILIES, LINK, OWN_UNIT, RULES, Rules, table_name
from .firewall.state import FilterState, addresses_in, find_nft, list_table, read_filter
from .installed.written_files import WrittenFiles
from .system.addresses import resolve
from .system.machine import read_text
from .system.unit import is_foreign

COUNT_SECONDS = 3.0  # members talk to each other several times in a second


class FilterChange:
    def __init__(self, module: Any):
        self._module = module
        self._service: str = module.params["service"]
        self._files = WrittenFiles(module)

    @property
    def has_written(self) -> bool:
        return bool(self._files.changed)

    def count(self, admission: Admission) -> dict[str, list[str]]:
        """Return the sources of the packets that this admission would stop."""
        name = table_name(self._service) + COUNTING
        self._run_script(self._rules(admission).counting_table())
        time.sleep(COUNT_SECONDS)
        table = list_table(self._module, name)
        self._run_script(f"delete table inet {name}")  # this fails if somebody has flushed it
        return {ports: addresses_in(table, f"on_{ports}") for ports in ("cluster", "management")}

    def load(self, admission: Admission) -> None:
        """Replace the table in one transaction. Rules that cannot be loaded are not written."""
        os.umask(0o022)
        texts = self._rules(admission).files(find_nft())
        for path in filter(is_foreign, texts):
            raise OSError(f"the collection has not written {path}, so move that file away")
        self._run_script(texts[RULES % self._service], "--check")
        for path, text in texts.items():
            self._write(path, text)
        self._run("/bin/sh", SCRIPT % self._service, "load")
        self._files.replace(LINK.format(self._service), {"link": OWN_UNIT % self._service})
        if set(self._files.changed) != {RULES % self._service}:
            self._run("systemctl", "daemon-reload")
        self._run("systemctl", "start", TIMER % self._service)

    def widen(self, admission: Admission) -> None:
        """Add to what the host has now, which another run may just have changed."""
        state = FilterState.from_data(read_filter(self._module, self._service))
        widened = state.admission.widened(admission)
        if state.has_rules and widened != state.admission:
            self.load(widened)

    def admit_guests(self, admission: Admission) -> None:
        """Admit members for a while. Those that the table has keep their place for good."""
        name = table_name(self._service)
        admitted = addresses_in(list_table(self._module, name), "members")
        rules = self._rules(admission)
        lines = [
            f"add element inet {name} members_{family} {{ {address} timeout {GUEST_TIME} }}"
            for version, family in FAMILIES.items()
            for network in rules.networks(entries_of(admission.members), version)
            if (address := str(network.network_address)) not in admitted
        ]
        self._run_script("\n".join(lines))

    def _rules(self, admission: Admission) -> Rules:
        """A name keeps its addresses while the name server does not answer."""
        present = Rules.from_text(self._service, read_text(RULES % self._service))
        known = present.resolved if present else {}
        names = [entry for entry in admission.entries if not is_network(entry)]
        resolved = {name: resolve(name) or known.get(name, []) for name in names}
        return Rules(self._service, admission, resolved)

    def _write(self, path: str, text: str) -> None:
        self._files.replace(path, {"content": text, "mode": 0o644, "owner": [0, 0]})

    def _run_script(self, script: str, *options: str) -> None:
        if not find_nft():
            raise OSError("the host lacks the program nft of the package nftables")
        self._run(find_nft(), *options, "-f", "-", script=f"{script}\n")

    def _run(self, *words: str, script: str | None = None) -> None:
        """Ansible's run_command would hide why nft has ended before it read the script."""
        # pylint: disable-next=ansible-bad-function
        done = subprocess.run(words, input=script, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            reason = next(iter(done.stderr.strip().splitlines()), "no reason given")
            raise OSError(f"{os.path.basename(words[0])} has failed ({reason})")
