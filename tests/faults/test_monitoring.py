# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A monitoring host beside a cluster of three with TLS: what the role leaves there, and each alert firing for its cause and clearing after it, in Debian's own Prometheus.

Those of the causes that need no host are seen in tests/ecosystem/test_alert_rules.py, too.
"""

from __future__ import annotations

import contextlib
import time

import pytest
from alerting import WATCHER, clears, fires, firing, quiet, said
from lab import Lab

THREE = ["n1", "n2", "n3"]
SECRET = "sesame-of-the-cluster-4711"
SERVICE, CONFIG = "aether-monitoring", "/etc/aether-monitoring"
INTERVAL, TIMEOUT, WAIT = 4, 2, 3
ALERTS = (
    "AetherQuorumLost", "AetherNoMargin", "AetherNoLeader", "AetherMemberUnsound", "AetherDrainStuck", "AetherCertificateEnding", "AetherCertificateEndsSoon",
    "AetherSlicesMissing", "AetherCpuHigh", "AetherCpuCritical", "AetherHeapHigh", "AetherMoreSlicesThanNodes", "AetherExporterDown", "AetherNobodyAnswers",
)
QUICK = {
    "aether_monitoring_interval": INTERVAL, "aether_monitoring_timeout": TIMEOUT, "aether_monitoring_leaderless": 5, "aether_monitoring_drain": 3,
    "aether_monitoring_for": dict({name: "0s" for name in ALERTS}, AetherMemberDown="%ds" % WAIT),
}


def setup(lab, *arguments, **given):
    return lab.play("monitoring", THREE, *arguments, **dict({"monitoring": [WATCHER]}, **dict(QUICK, **given)))


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    with Lab("t-mon", THREE, tmp_path_factory.mktemp("monitoring"), time_factor=0.2, secret=SECRET, formation="ok", cpu=0.12) as made:
        made.pool.up([WATCHER])
        made.form(THREE)
        planned = setup(made, "--check")
        assert "Prometheus and the exporter would be installed" in planned.text, planned.tail()
        assert made.pool.exec(WATCHER, "test", "-e", CONFIG, check=False).returncode == 1 == made.pool.exec(WATCHER, "test", "-e", "/etc/prometheus", check=False).returncode
        setup(made)
        quiet(made)
        yield made


def restarted(lab, host):
    """The node of a host that was frozen or killed, in again."""
    lab.pool.exec(host, "systemctl", "stop", "aether")
    time.sleep(8)  # until the others have dropped it (docs/product.md 2)
    lab.pool.exec(host, "systemctl", "start", "aether")
    lab.wait(lambda: lab.get(host, "/api/status").get("leader", "none") != "none" and lab.has_state(host), "%s to be a member again" % host, seconds=90)


def test_what_is_on_the_host_and_that_again_changes_nothing(lab):
    assert setup(lab).changes == [] and setup(lab, "--check").changes == []
    for path, mode in (("secrets.env", "600 root"), ("exporter.json", "644 root")):
        assert said(lab, "stat", "-c", "%a %U", "%s/%s" % (CONFIG, path)).strip() == mode
    found = lab.pool.exec(WATCHER, "sh", "-c", "grep -rls -e %s /etc /opt /var /run /tmp" % SECRET, check=False).stdout.split()
    assert found == [CONFIG + "/secrets.env"]
    assert SECRET not in said(lab, "journalctl", "--no-pager") and SECRET not in said(lab, "curl", "-sf", "http://127.0.0.1:9185/metrics")
    assert said(lab, "ps", "-C", "python3", "-o", "user:20=,args=").split()[0] == SERVICE
    assert said(lab, "ss", "-lntH", "sport = :9185").split()[3] == "127.0.0.1:9185"
    lab.pool.exec(WATCHER, "systemd-analyze", "security", "--no-pager", "--threshold=20", SERVICE + ".service")
    for unit in (SERVICE, "prometheus"):
        assert said(lab, "systemctl", "is-active", unit).strip() == "active" and said(lab, "systemctl", "is-enabled", unit).strip() == "enabled"
    lab.pool.exec(WATCHER, "promtool", "check", "config", "/etc/prometheus/prometheus.yml")


@pytest.mark.fault("no playbook runs", "a member of a watched cluster freezes: alerted of within two scrapes and what the alert waits for")
def test_a_frozen_node(lab):
    quiet(lab)
    begin = time.monotonic()
    lab.pool.freeze("n3")
    try:
        fires(lab, ("AetherMemberDown", "n3"))
        took = time.monotonic() - begin
        print("    alerted of %.1f s after it froze" % took, flush=True)
        assert took <= 2 * INTERVAL + WAIT + 1, "one second for asking Prometheus"
        assert ("AetherNoMargin", "") in firing(lab) and ("AetherQuorumLost", "") not in firing(lab)
        lab.play("status", THREE)
    finally:
        lab.pool.thaw("n3")
    restarted(lab, "n3")
    clears(lab, ("AetherMemberDown", "n3"), ("AetherNoMargin", ""), ("AetherMemberUnsound", "n3"))
    lab.play("status", THREE)


def test_the_exporter_is_not_heard(lab):
    lab.pool.exec(WATCHER, "systemctl", "stop", SERVICE)
    fires(lab, ("AetherExporterDown", ""))
    assert setup(lab).changes == ["pragmatica.aether.aether_monitoring : Start the exporter, or restart after changes: m1"]
    clears(lab, ("AetherExporterDown", ""))


def test_an_exporter_that_does_not_start_is_explained(lab):
    result = setup(lab, ok=False, aether_monitoring_port=9090)
    assert "cannot listen on port 9090 of 127.0.0.1" in result.text and "does not start on m1" in result.text, result.tail()
    setup(lab)
    quiet(lab)
    assert setup(lab).changes == []


def test_thresholds_are_taken_over_without_a_restart_of_prometheus(lab):
    since = said(lab, "systemctl", "show", "--property=ActiveEnterTimestampMonotonic", "prometheus")
    result = setup(lab, aether_monitoring_cpu_warning=0.1, aether_monitoring_cpu_low=0.05)
    assert len(result.changes) == 2, result.changes  # the rules, and the reload
    fires(lab, *(("AetherCpuHigh", node) for node in THREE))
    setup(lab)
    clears(lab, *(("AetherCpuHigh", node) for node in THREE))
    assert said(lab, "systemctl", "show", "--property=ActiveEnterTimestampMonotonic", "prometheus") == since


def test_files_for_a_prometheus_that_somebody_else_looks_after(lab):
    """Its configuration is refused, or left as it is; with two lines in it the files count."""
    theirs = "rule_files: [/etc/prometheus/aether_rules.yml]\nscrape_config_files: [/etc/prometheus/aether_scrape.yml]\n"
    with contextlib.ExitStack() as after:
        lab.pool.exec(WATCHER, "cp", "-a", "/etc/prometheus/prometheus.yml", "/root/prometheus.yml")
        after.callback(lab.pool.exec, WATCHER, "sh", "-c", "mv /root/prometheus.yml /etc/prometheus/ && systemctl reload prometheus")
        lab.pool.exec(WATCHER, "sh", "-c", "cat > /etc/prometheus/prometheus.yml", input=theirs)
        refused = setup(lab, ok=False)
        assert "This role has not written /etc/prometheus/prometheus.yml" in refused.text and refused.changed == 0, refused.tail()
        setup(lab, aether_monitoring_prometheus="files")
        assert said(lab, "cat", "/etc/prometheus/prometheus.yml") == theirs
        lab.pool.exec(WATCHER, "promtool", "check", "config", "/etc/prometheus/prometheus.yml")
        quiet(lab)
