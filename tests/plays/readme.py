# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays in the table of docs/site/playbooks.md, with the options that the table shows."""

from __future__ import annotations

import os
import re
import shlex
import sys
from contextlib import ExitStack

from client import failure
from lab import ROOT
from messages import EVERY, Messages, publish_through_each

sys.path.insert(0, str(ROOT / "tests" / "tools"))
from environments import core, oldest_core

MARK = "touch /run/mark && sleep 0.02"
CHANGED = "find /etc /opt /usr/local /var/lib /root -cnewer /run/mark"
# What a node, its keeper, systemd and Ansible write at any time.
ALWAYS = re.compile(r"/var/lib/(aether|aether-state|private|systemd)(/|$)|/root(/.ansible.*)?$")
SHOWN = ("/api/blueprints", "/api/thresholds", "/api/config/overrides")
# The part "again" of bin/test sets it.
IS_THOROUGH = bool(os.environ.get("AETHER_PLAYS_AGAIN"))
WHILE_AN_INSTANCE_STARTS = round(2 / EVERY)  # the messages of two seconds
PLACEHOLDER, CART = "GROUP:ARTIFACT:VERSION", "org.example:cart:1.0.0"


def commands() -> dict[str, list[str]]:
    """{play: its options} in the last column of the table, where it is named first."""
    text = (ROOT / "docs/site/playbooks.md").read_text(encoding="utf-8").replace(PLACEHOLDER, CART)
    table = text.partition("\n## Tasks\n")[2].partition("\n## ")[0]
    cells = " ".join(row.split(" | ")[-1] for row in table.splitlines() if row[:2] == "| ")
    found = [shlex.split(words) for words in re.findall(r"`([a-z_]+(?: -e [^`]+)?)`", cells)]
    return {play: options for play, *options in reversed(found)}


class ReadmePlay:
    """One play. It does its work on the oldest ansible-core.

    With AETHER_PLAYS_AGAIN, the newest runs it with --check before that, and once more afterwards.
    """

    def __init__(self, lab, name):
        self.lab, self.name, self.options = lab, name, commands().get(name, [])
        self.runs = 0  # without those with --check

    def looks(self, hosts, **variables):
        """What a play shows that never changes anything."""
        self._check(hosts, **variables)
        result = self._run(hosts, **variables)
        assert result.changes == []
        return result.text

    def works_each_time(self, hosts, **variables):
        """What a play shows that does its work whenever it runs, but nothing with --check."""
        self._check(hosts, **variables)
        return self._run(hosts, **variables).text

    def works(self, hosts, always="", **variables):
        """What a play shows that does something, but nothing with --check, and nothing again.

        ``always``: the task that does the same each time.
        """
        self._check(hosts, **variables)
        result = self._run(hosts, **variables)
        if not IS_THOROUGH:
            return result.text
        # To go on with a restart, the command needs what the play has printed.
        printed = re.search(r"-e aether_since=\S+Z", result.text)
        options = [*self.options, *(printed[0].split() if printed else ())]
        again = self.lab.play(self.name, hosts, *options, **variables)
        self.runs += 1
        changes = [done for done in again.changes if done.partition(": ")[0] != always]
        assert changes == [], "The second run changed something"
        return result.text

    def _run(self, hosts, **variables):
        newest = self.lab.playbook
        self.lab.playbook = str(core(oldest_core()).path / "bin" / "ansible-playbook")
        try:
            with ExitStack() as stack:
                ports = self._application_ports(hosts)
                witnesses = [stack.enter_context(Messages(ports, path)) for path in self.lab.topics]
                result = self.lab.play(self.name, hosts, *self.options, **variables)
        finally:
            self.lab.playbook = newest
        self.runs += 1
        self._ask_every_route(hosts)
        for witness in witnesses:
            self._judge_messages(witness)
        return result

    def _application_ports(self, hosts):
        return [f"{self.lab.ips[host]}:8070" for host in hosts if self.lab.pool.powered(host)]

    def _may_be_lost(self, witness):
        """The messages that the table in docs/site/lost-messages.md does not promise."""
        ledger = witness.ledger
        if self.name in ("full_restart", "recover"):
            return ledger.since_downtime()[:WHILE_AN_INSTANCE_STARTS]
        if self.name == "replace_node":
            (subscriber,) = self.lab.topics[witness.path]
            new_member = witness.members[-1]
            at_risk = ledger.since_first_answer(new_member)
            lost = [message for message in ledger.lost(subscriber) if message in at_risk]
            return lost[:WHILE_AN_INSTANCE_STARTS]
        return []

    def _judge_messages(self, witness):
        subscribers = self.lab.topics[witness.path]
        ledger = witness.ledger
        during = ledger.complaints(subscribers, self._may_be_lost(witness))
        all_arrived = f"all {len(ledger.acknowledged)} messages arrived"
        print(f"    witness: {' '.join(ledger.complaints(subscribers)) or all_arrived}", flush=True)
        afterwards = publish_through_each(witness.members, witness.path).complaints(subscribers)
        assert not afterwards, f"After {self.name}: {afterwards}"
        assert not during, f"During {self.name}: {during}"

    def _ask_every_route(self, hosts):
        lab = self.lab
        if not lab.routes:
            return
        members = [host for host in hosts if lab.pool.powered(host) and lab.runs(host)]
        assert members, "No member runs"
        unanswered = [
            f"{path} on {host}: {why}"
            for host in members
            for path in lab.routes
            if (why := failure(f"{lab.ips[host]}:8070", "GET", path))
        ]
        assert not unanswered, f"After {self.name}: {unanswered}"

    def _check(self, hosts, **variables):
        if not IS_THOROUGH:
            return
        powered = [host for host in self.lab.hosts if self.lab.pool.powered(host)]
        before = self._state(powered)
        for host in powered:
            self.lab.pool.exec(host, "sh", "-c", MARK)
        self.lab.play(self.name, hosts, *self.options, "--check", **variables)
        after = self._state(powered)
        assert after == before, "--check changed the cluster: %s, then %s" % (before, after)
        found = {h: self.lab.pool.exec(h, "sh", "-c", CHANGED).stdout.split() for h in powered}
        assert [(h, p) for h, paths in found.items() for p in paths if not ALWAYS.match(p)] == []

    def _state(self, hosts):
        """When each node was started, and what people want of the cluster, as it shows that.

        Only the former while a member is down: the others, and the keepers, then change the latter.
        """
        running = [host for host in hosts if self.lab.runs(host)]
        if len(running) < len(self.lab.members):
            return {host: self.lab.started(host) for host in running}
        return {host: (self.lab.started(host), self._wanted(host)) for host in running}

    def _wanted(self, host):
        slices = self.lab.get(host, "/api/slices").get("slices", [])
        counts = {entry["artifact"]: entry["targetInstances"] for entry in slices}
        shown = [self.lab.get(host, path) for path in SHOWN]
        # The product notes by itself when an instance started elsewhere.
        kept = [
            {k: v for k, v in s.items() if not k.startswith("scaling-cooldown/")} for s in shown
        ]
        return counts, kept
