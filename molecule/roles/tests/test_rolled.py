# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles have formed a cluster with TLS, and rolled in the renewed certificate of n2."""

from __future__ import annotations

import json
import os
from pathlib import Path

CURL = "cd /etc/aether && curl -sf --cacert ca.pem --cert node.pem --key node.key"
HEALTH = "https://127.0.0.1:8080/health"


def test_the_node_runs_and_starts_at_boot(host):
    assert host.service("aether").is_running
    assert host.service("aether").is_enabled


def test_it_has_its_quorum(host):
    health = json.loads(host.check_output(f"{CURL} {HEALTH}"))
    assert (health["quorum"], health["nodeCount"]) == (True, 3)


def test_it_serves_the_newest_certificate(host, member):
    files = Path(os.environ["MOLECULE_EPHEMERAL_DIRECTORY"], "project", "files")
    served = host.check_output(f"{CURL} -w '%{{certs}}' {HEALTH}")
    assert (files / f"{member.name}.pem").read_text().strip() in served


def test_only_the_node_reads_its_key(host):
    key = host.file("/etc/aether/node.key")
    assert (key.user, key.mode) == ("aether", 0o400)


def test_only_the_renewed_node_has_restarted(host, member):
    journal = host.check_output("journalctl --unit=aether --output=cat")
    assert journal.count("Started aether.service") == (2 if member.name == "n2" else 1)


def test_the_lock_is_released(host):
    assert host.run("test -s /run/aether.lock").failed
