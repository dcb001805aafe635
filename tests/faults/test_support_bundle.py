# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The support bundle names what is wrong, is quick whatever does not answer, and has no secret in it."""

from __future__ import annotations

import os
import re
import tarfile

import pytest
from lab import Lab

FIVE = ["n1", "n2", "n3", "n4", "n5"]
CLUSTER_SECRET = "sesame-of-the-cluster-4711"
KEY = "key-of-the-operators-4712"
JAVA_PASSWORD, HIDDEN_VALUE = 'pass%s$word "4713"', "licence-without-a-name-4714"
# Short, but not a possible part of a timestamp, a process id or a digest.
ENVIRONMENT_PASSWORD = "47~5"
OPTION_IN_ENVIRONMENT = "word-in-an-environment-4716"
TLS_KEY = "MHcCAQEEIBsecretsecretsecret4717"
SECRETS = (CLUSTER_SECRET, KEY, JAVA_PASSWORD, HIDDEN_VALUE, ENVIRONMENT_PASSWORD, OPTION_IN_ENVIRONMENT, TLS_KEY)
OF_THE_SERVICE = "MESSAGE=%s\nOBJECT_SYSTEMD_UNIT=aether.service\n"


def read(folder):
    """{name: text} of the newest bundle in the folder, and its first lines: what looks wrong."""
    path = max(folder.glob("*.tar.gz"))
    assert path.stat().st_mode & 0o777 == 0o600
    with tarfile.open(path) as archive:
        files = {entry.name.partition("/")[2]: archive.extractfile(entry).read().decode() for entry in archive}
    return files, files["README.md"].split("## What looks wrong")[1].split("## The ")[0]


def bundle(lab, **variables):
    result = lab.play("support_bundle", FIVE, aether_bundle_dir=str(lab.folder / "bundles"), **variables)
    # Other tests may keep this machine busy, and then it takes longer.
    assert result.seconds < 90 * max(1, os.getloadavg()[0] / os.cpu_count()), result.tail()
    return read(lab.folder / "bundles")


def test_it_names_what_is_wrong(five):
    lab = five
    _files, wrong = bundle(lab)
    assert "Nothing. Every member is healthy." in wrong
    lab.pool.exec("n5", "systemctl", "stop", "aether")
    lab.pool.exec("n4", "sh", "-c", "mount -t tmpfs -o size=8m full /var/log && head -c 8m /dev/zero > /var/log/full || true")
    lab.switch("n3", out_of_sync_starts=1)
    lab.pool.exec("n3", "systemctl", "restart", "aether")
    lab.wait(lambda: lab.get("n3", "/health/ready")["status"] == "UP", "n3")
    lab.switch_now("n2", hang=True)
    try:
        files, wrong = bundle(lab)
    finally:
        lab.pool.exec("n4", "umount", "--lazy", "/var/log")
    assert "n5 does not run: its service is stopped" in wrong
    assert "n4: the disk at /var/log is full. 0 MB of 8 MB are free." in wrong
    assert "n3 is out of sync" in wrong
    assert "n2 runs and does not answer on its own host. A thread dump is in n2/threads.txt." in wrong
    assert files["n2/threads.txt"].startswith("Full thread dump") and "Launcher.main" in files["n2/threads.txt"]
    assert lab.runs("n2") and [name for name in files if "threads" in name] == ["n2/threads.txt"]


def test_hosts_that_do_not_answer_cost_little_time(five):
    lab = five
    lab.play("status", FIVE)  # leaves connections behind, which hang now
    lab.pool.kill("n5")
    lab.pool.ssh_cut("n4")
    lab.pool.freeze("n3")
    lab.switch_now("n2", hang=True)
    try:
        files, wrong = bundle(lab)
    finally:
        lab.pool.thaw("n3")
        lab.pool.heal()
        lab.pool.boot("n5")
    assert all("%s: its host is unreachable." % host in wrong for host in ("n3", "n4", "n5")) and "n2/threads.txt" in wrong
    assert "n1/journal.txt" in files and '"node_id": "n4"' in files["n4/view.json"]


@pytest.fixture(scope="module")
def guarded(tmp_path_factory):
    """A cluster with a secret in each place that can have one, and with a JVM that prints its properties."""
    with Lab("t-bundle", ["n1", "n2", "n3"], tmp_path_factory.mktemp("bundle"), time_factor=0.2, secret=CLUSTER_SECRET, formation="ok") as lab:
        lab.variables = dict(
            aether_api_key=KEY, aether_api_keys=[{"key": KEY, "name": "operators", "role": "ADMIN"}],
            aether_java_options=["-Ddb.password=" + JAVA_PASSWORD, "-Dagent.value=" + HIDDEN_VALUE, "-XshowSettings:properties"],
            aether_extra_env={"DB_PASSWORD": ENVIRONMENT_PASSWORD, "JAVA_TOOL_OPTIONS": "-Dmore=" + OPTION_IN_ENVIRONMENT},
            aether_bundle=True, aether_bundle_dir=str(lab.folder / "bundles"),
        )
        lab.play("site", **lab.variables)
        yield lab


def test_a_play_that_stops_leaves_a_bundle_without_secrets(guarded):
    lab = guarded
    key = "-----BEGIN EC PRIVATE KEY-----\n%s\n-----END EC PRIVATE KEY-----\n" % TLS_KEY
    lab.pool.exec("n2", "sh", "-c", "umask 077; cat > /etc/aether/node.key", input=key)
    for secret in SECRETS:
        lab.pool.exec("n2", "logger", "--journald", input=OF_THE_SERVICE % ("it says %s aloud" % secret))
    lab.switch("n2", never_ready=True)
    result = lab.play("rolling_restart", None, "--limit", "n2,n3", ok=False, aether_ready_timeout=8, aether_sync_attempts=0, **lab.variables)
    assert "n2 answers but is not ready." in result.text and "Its file README.md begins with what looks wrong." in result.text, result.tail()
    files, wrong = read(lab.folder / "bundles")
    assert "n2 answers but is not ready." in wrong and "After 1 starts: n2: not ready." in files["README.md"]
    # The secrets were there to be found.
    journal = files["n2/journal.txt"]
    assert journal.count("it says ******** aloud") == len(SECRETS) and re.search(r"db.password = \*{8}", journal) and "Picked up JAVA_TOOL_OPTIONS: ***" in journal
    found = [(name, secret) for name, text in files.items() for secret in SECRETS if secret in text or secret.replace('"', '\\"') in text]
    assert found == []
    assert "--node-id=n2" in files["n2/unit.txt"] and "DB_PASSWORD" in files["n2/environment.txt"]
