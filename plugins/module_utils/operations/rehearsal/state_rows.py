# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows that read, write, save and restore the state."""

from __future__ import annotations

from ...basics.errors import Data
from ...basics.waiting import Polled
from ...host.config.startup import GUARDED_PATH
from ..state import settings, state, threshold
from ..via_leader import able, ask
from .cluster import ScratchCluster
from .rows import expect

METRIC, LEVELS = "cpu.usage", {"warning": 0.61, "critical": 0.83}
SETTINGS = {"config": {"rehearsal.text": "written"}, "logging": {"rehearsal.logger": "DEBUG"}}
BLUEPRINT = """\
id = "org.example:rehearsal:1.0.0"

[[slices]]
artifact = "org.example:rehearsal-slice:1.0.0"
instances = %d
"""
ONLY_SHOWN = ("deployments",)  # aether_info goes on without them
SHOWS_AFTER = 10.0  # seconds


def read_views(cluster: ScratchCluster) -> str:
    session, api = cluster.session, cluster.session.dialect
    questions = [read for what, read in api.TELLS.items() if what not in ONLY_SHOWN]
    questions += [api.certificate, api.glance, api.configuration, api.served_routes, api.schemas]
    for name in cluster.nodes:
        for question in questions:
            # Without the time limit of session.ask, because a new cluster may answer "not yet".
            question(session.client, session.endpoint_of(name))
        peers, others = session.ask(name, api.connected_peers), set(cluster.nodes) - {name}
        expect(others <= peers, "%s is connected to: %s." % (name, ", ".join(sorted(peers))))
        own = session.ask(name, api.read_load)["node"]
        expect(own == name, "%s answers with the load of %s." % (name, own))
    return "Each member has answered %d questions." % (len(questions) + 2)


def refuse_without_key(cluster: ScratchCluster) -> str:
    session, statuses = cluster.session, set()
    for endpoint in session.endpoints:
        for what, key in (("no key", ""), ("a wrong key", "wrong")):
            status = session.client.probe(
                endpoint, "GET", GUARDED_PATH, headers={"X-API-Key": key}
            ).status
            expect(status in (401, 403), "%s answers %s with %d." % (endpoint.name, what, status))
            statuses.add(str(status))
    return "Each member answers with %s." % " or ".join(sorted(statuses))


def write_threshold(cluster: ScratchCluster) -> str:
    return _write(cluster, threshold, metric=METRIC, **LEVELS)


def write_settings(cluster: ScratchCluster) -> str:
    return _write(cluster, settings, **SETTINGS)


def _write(cluster: ScratchCluster, operation: object, **options: object) -> str:
    cluster.complete()
    result = cluster.task(operation, timeout=SHOWS_AFTER, **options)
    expect(result["changed"], result["msg"])
    return str(result["msg"])


def errors_of(cluster: ScratchCluster, blueprint: str) -> str:
    """What the cluster has against a blueprint. It changes nothing."""
    errors, _warnings = ask(cluster.session, cluster.session.dialect.validate, blueprint)
    return " ".join(errors)


def validate(cluster: ScratchCluster) -> str:
    errors = errors_of(cluster, BLUEPRINT % 3)
    expect(not errors, "It refuses a right one: %s" % errors)
    errors = errors_of(cluster, "id = [")
    expect(errors, "It accepts a text that is no TOML.")
    return "It accepts a right one, and says of a broken one: %s" % errors


def restart(cluster: ScratchCluster, name: str) -> str:
    """As rolling_restart does it. Afterwards each member must show the state from before."""
    before, processes = _shown(cluster, able(cluster.session)[0]), len(cluster.ids)
    how = cluster.change("restart", [name])
    expect(len(cluster.ids) > processes, "No process was started.")
    _wait_for_state(cluster, before)
    return "%s runs again, as %s. %s" % (name, cluster.id_of(name), how)


def save(cluster: ScratchCluster) -> str:
    cluster.task(state, state="saved", path=_saved(cluster))
    cluster.state = _shown(cluster, able(cluster.session)[0])
    return "It was saved and read back."


def form_anew(cluster: ScratchCluster) -> str:
    how = cluster.form()
    left = _shown(cluster, able(cluster.session)[0])["overrides"]
    expect(not left, "The new cluster is not empty: it shows %s." % ", ".join(left))
    return how


def restore(cluster: ScratchCluster) -> str:
    restored = cluster.task(state, path=_saved(cluster), overwrite=True)["restored"]
    expect(restored, "There was nothing to restore.")
    _wait_for_state(cluster, cluster.state)
    return "Each member shows the state again, after %d writes." % len(restored)


def _saved(cluster: ScratchCluster) -> str:
    return "%s/state" % cluster.session.folder


def _shown(cluster: ScratchCluster, name: str) -> Data:
    api = cluster.session.dialect
    reads = {"thresholds": api.alert_levels, "overrides": api.overrides, "levels": api.levels}
    return {part: ask(cluster.session, read, members=[name]) for part, read in reads.items()}


def _wait_for_state(cluster: ScratchCluster, wanted: Data) -> None:
    def poll() -> Polled:
        for name in cluster.nodes:
            shown = _shown(cluster, name)
            if shown != wanted:
                return False, "%s shows %s, not %s." % (name, shown, wanted)
        return True, ""

    waited = cluster.session.wait(poll, SHOWS_AFTER)
    expect(waited.met, waited.last)
