# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an operator sees of a switchover: its output, its failure, and the alerts afterwards.

Debian's Prometheus watches the pair, set up by one run of monitoring. The tests run in this order.
"""

import re
import tarfile
import time

import pytest
from alerting import WATCHER, clears, fires, quiet, said
from blue_green import BlueGreen, printed_options
from client import Requests
from lab import Lab
from support.plays.switchovers import ROUTE, THREE, form_blue, on, switch, version

WATCHED = {
    "monitoring": [WATCHER],
    "aether_monitoring_interval": 4,
    "aether_monitoring_timeout": 2,
    "aether_monitoring_for": {"AetherMemberDown": "3s"},
}
PROGRESS = {"ANSIBLE_STDOUT_CALLBACK": "pragmatica.aether.progress"}
CONFIGURATION = "/etc/prometheus/prometheus.yml"


@pytest.fixture(scope="module")
def pair(tmp_path_factory):
    folder = tmp_path_factory.mktemp("afterwards")
    lab = Lab("t-after", THREE, folder, 0.2, formation="ok", slice_fail=":6.6.6", cpu=0.12)
    with lab, BlueGreen(lab, THREE, THREE) as made:
        lab.pool.up([WATCHER])
        lab.more = PROGRESS
        form_blue(made)
        yield made


def query(pair, expression, label):
    """Return the values of a label in the series that Prometheus finds."""
    url = "http://127.0.0.1:9090/api/v1/query"
    answer = said(pair.lab, "curl", "-sf", url, "--data-urlencode", f"query={expression}")
    return set(re.findall(f'"{label}":"([^"]*)"', answer))


def watched_members(pair):
    return query(pair, 'aether_member_up{cluster="aether"} == 1', "node")


def alerts_so_far(pair):
    return query(pair, 'last_over_time(ALERTS{alertstate="firing"}[1h])', "alertname")


def test_one_run_watches_both_sides(pair):
    result = pair.lab.play("monitoring", **WATCHED)
    assert "Alerts follow the traffic between blue and green." in result.text
    quiet(pair.lab)
    assert watched_members(pair) == {"n1", "n2", "n3"}


def test_an_edited_file_is_kept_as_a_copy(pair):
    said(pair.lab, "sh", "-c", f"echo '# our own job' >> {CONFIGURATION}")
    result = pair.lab.play("monitoring", **WATCHED)
    (copy,) = re.findall(r"Its copy: (\S+)", result.text)
    assert f"{CONFIGURATION} was edited on the host" in result.text
    assert "our own job" in said(pair.lab, "cat", copy)
    assert "our own job" not in said(pair.lab, "cat", CONFIGURATION)


def test_a_failed_deployment_is_explained_and_can_be_cancelled(pair):
    bundles = pair.lab.folder / "bundles"
    gathering = {"aether_bundle": True, "aether_bundle_dir": str(bundles)}
    broken = version(pair.lab, "6.6.6")
    with Requests(pair.servers, ROUTE):
        result = switch(pair, "green", *broken, ok=False, **gathering, **WATCHED)
    summary = result.text.partition("The switchover has failed. ")[2]
    assert summary.startswith("Step 3 of 9: Deploy the new version on green")
    assert re.search(r"In the journal of g\d.*?: java.lang.IllegalStateException: Slice", summary)
    assert "blue keeps the traffic" in summary
    (bundle,) = bundles.glob("green-*.tar.gz")
    with tarfile.open(bundle) as archive:
        (journal,) = (name for name in archive.getnames() if name.endswith("g1/journal.txt"))
        assert b"aether-green-keeper" in archive.extractfile(journal).read()

    cancel = printed_options(summary, "To cancel, and stop green:")
    pair.lab.play("switchover", None, *cancel, **WATCHED)
    assert pair.processes("green") == []
    assert pair.ready() == pair.only("blue")


def test_the_output_follows_the_plan(pair):
    with Requests(pair.servers, ROUTE):
        result = switch(pair, "green", *version(pair.lab, "2.0.0"), **WATCHED)
    steps = re.findall(r"Step (\d) of (\d): .*?(?:\(traffic: (.*)\))?$", result.output, re.M)
    traffic = [*["blue"] * 6, "blue and green", "green", "green"]
    assert steps == [(str(number), "9", side) for number, side in enumerate(traffic, 1)]
    assert not re.search(r"^Step .*\n\n", result.output, re.M), "a heading has nothing below it"
    for text in ("Plan the change", "state-of-blue", "requests failed", "does not watch"):
        assert text not in result.text


def test_the_alerts_follow_the_traffic(pair):
    pair.lab.wait(lambda: watched_members(pair) == {"g1", "g2", "g3"}, "the metrics of green")
    assert alerts_so_far(pair) == set()
    pair.lab.pool.exec("n3", "systemctl", "stop", "aether-green")
    fires(pair.lab, ("AetherMemberDown", "g3"))
    time.sleep(8)  # until the others have dropped it (docs/product.md 2)
    pair.lab.pool.exec("n3", "systemctl", "start", "aether-green")
    clears(pair.lab, ("AetherMemberDown", "g3"))


def test_green_stays_watched_without_blue(pair):
    result = on(pair, "blue", "uninstall", **WATCHED)
    assert "the exporter and its alerts, for green" in result.text
    said(pair.lab, "systemctl", "restart", "aether-monitoring")  # it forgets who had the traffic
    quiet(pair.lab)
    pair.lab.pool.exec("n3", "systemctl", "stop", "aether-green")
    fires(pair.lab, ("AetherMemberDown", "g3"))
    assert query(pair, 'last_over_time(ALERTS{node=~"n."}[20s])', "alertname") == set()


def test_dead_hosts_raise_alerts(pair):
    for host in THREE:
        pair.lab.pool.kill(host)
    fires(pair.lab, ("AetherQuorumLost", ""), ("AetherMemberDown", "g1"))


def test_the_exporter_goes_with_the_last_side(pair):
    for host in THREE:
        pair.lab.pool.boot(host, wait=False)
    pair.lab.wait(lambda: pair.ready()["green"] == 3, "green to serve again", 240)
    on(pair, "green", "uninstall", **WATCHED)
    assert said(pair.lab, "sh", "-c", "ls /etc /opt | grep aether || true") == ""
