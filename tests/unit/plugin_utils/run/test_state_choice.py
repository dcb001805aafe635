# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What site, recover, full_restart, restore_state, save_state and status do with saved states."""

import shutil
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.limits import STATE_FILE
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import (
    host_history,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status.attention import (
    flagged,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run import state_choice
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run.run_end import build_run_end
from ansible_collections.pragmatica.aether.plugins.plugin_utils.run_state import RunState
from support.clusters.builders import cluster, gone
from support.files.saved_states import SILENT, THREE, hosts_with, state

STORED = Path(__file__).parents[3] / "stored/latest/keeper"
OLD = state(5, cart=1)
NEW = state(6, cart=2)
FOREIGN = state(500, cart=9, epoch="z")
ONE_COPY = dict(n1=[], n2=[], n3=[OLD, NEW])
ALL_COPIES = dict.fromkeys(THREE, [OLD, NEW])
FORMS = {"change": "start", "steps": [{"node": "n1", "host": "n1", "action": "form"}]}
RECOVER = {"aether_recover": True}
RECOVERY = {"playbook": "recover", "options": {"aether_remove": "n4"}, "slices": [], "source": "n3"}


def run_of(states, shown=(), running=(), phase="", **plan):
    """``shown``: the slices before the stop. ``running``: those at the end."""
    blueprints = [{"slices": [{"artifact": artifact}]} for artifact in shown]
    results = {
        "aether__plan": {"plan": {"everyone": THREE, "at": 1, **FORMS, **plan}},
        "aether__seen": {"state": {"blueprints": blueprints}, "members": ["n3"], "phase": phase},
        "aether__status": {"majority": True, "slices": {"n1": running}},
    }
    return RunState(
        {h.host: {**results, "aether__host": vars(h.state)} for h in states.hosts}, "n1"
    )


def refusal(choose, states, variables, **run):
    with pytest.raises(AetherError) as raised:
        choose(states, run_of(states, **run), variables)
    return raised.value


@pytest.mark.parametrize(
    ("copies", "variables", "plan", "restores"),
    [
        (ALL_COPIES, {}, {}, True),
        (ALL_COPIES, {}, {"steps": []}, True),
        ({**ALL_COPIES, "watching": THREE}, {}, {}, True),
        ({**ALL_COPIES, "watching": THREE}, {}, {"steps": []}, False),
        (ALL_COPIES, {}, {"steps": [], "ran": {"a:b:1": 1}}, False),
        (ALL_COPIES, {}, {"steps": [], "change": "restart"}, False),
        (ALL_COPIES, {}, {"save": True}, False),
        (ALL_COPIES, {"aether_restore": "never"}, {}, False),
        (ALL_COPIES, {"aether_keeper": False}, {}, False),
        (ALL_COPIES, {"ansible_check_mode": True}, {}, False),
        (ONE_COPY, {}, {}, False),
        (ONE_COPY, RECOVER, {"change": "full_restart"}, True),
    ],
)
def test_what_fills_a_cluster_that_has_started_empty(copies, variables, plan, restores):
    states = hosts_with(**copies)
    chosen = state_choice.after_start(states, run_of(states, **plan), variables)
    assert chosen["path"] == (NEW.path if restores else "")


@pytest.mark.parametrize(
    ("variables", "run", "outcome"),
    [
        ({}, {}, "fails"),
        ({}, {"steps": []}, "fails"),
        ({}, {"running": OLD.slices}, "fails"),
        ({}, {"steps": [], "change": "full_restart", "anew": True}, "fails"),
        ({}, {"running": NEW.slices}, ""),
        ({}, {"steps": [], "running": OLD.slices, "ran": {"a:b:1": 1}}, "warns"),
        ({}, {"steps": [], "change": "restart"}, "warns"),
        (RECOVER, {"running": OLD.slices}, "warns"),
        ({"aether_restore": "never"}, {}, "warns"),
        ({"aether_keeper": False}, {}, ""),
        ({"aether__stage": "form"}, {}, ""),
        ({"ansible_check_mode": True}, {}, ""),
    ],
)
def test_how_a_run_ends_beside_a_lost_state(variables, run, outcome):
    states = hosts_with(**ONE_COPY)
    ended = run_of(states, **run)
    end = build_run_end(ended, {}, state_choice.lost_states(states, ended, variables))
    assert bool(end.msg) == (NEW.path in end.msg) == (outcome == "fails")
    assert any(NEW.path in line for line in end.closing_lines) == bool(outcome)


@pytest.mark.parametrize(
    ("variables", "shown", "path", "from_members"),
    [
        ({}, OLD.slices, "", True),
        (RECOVER, (), NEW.path, False),
        (RECOVER, NEW.slices, NEW.path, True),
        ({**RECOVER, "aether_state_path": "/backups/tonight"}, (), NEW.path, False),
        ({**RECOVER, "aether_state_source": "n3"}, OLD.slices, "", True),
        (
            {**RECOVER, "aether_state_host": "n3", "aether_state_path": OLD.path + "/"},
            NEW.slices,
            OLD.path,
            False,
        ),
    ],
)
def test_what_a_full_restart_restores(variables, shown, path, from_members):
    states = hosts_with(**ONE_COPY)
    chosen = state_choice.before_full_restart(states, run_of(states, shown), variables)
    assert (chosen["path"], chosen["from_members"]) == (path, from_members)
    assert chosen["note"]["slices"] == shown and not chosen["compares_cluster"]


def test_a_recovery_offers_each_state_with_its_command():
    states = hosts_with(n1=[FOREIGN], n2=[], n3=[OLD])
    variables = {**RECOVER, "aether_remove": ["n4", "n5"], "aether_remove_dead": True}
    error = refusal(state_choice.before_full_restart, states, variables, shown=NEW.slices)
    command = "    ansible-playbook pragmatica.aether.recover -e aether_remove=n4,n5"
    command += " -e aether_remove_dead=true -e aether_state_"
    assert error.kind == "several_states"
    assert error.message.splitlines()[1:-1] == [
        "- The saved state 500 of 2027-01-02T12:00:00Z on n1, with cart 9.0.0:",
        f"{command}host=n1 -e aether_state_path={FOREIGN.path}",
        "- The saved state 5 of 2027-01-02T12:00:00Z on n3, with cart 1.0.0:",
        f"{command}host=n3 -e aether_state_path={OLD.path}",
        "- The state that n3 has shown, with cart 2.0.0:",
        f"{command}source=n3",
    ]


def test_a_survivor_with_another_application_than_its_keeper_is_a_reason_to_ask():
    states = hosts_with(**ONE_COPY)
    error = refusal(state_choice.before_full_restart, states, RECOVER, shown=FOREIGN.slices)
    assert "cart 2.0.0" in error.message and "cart 9.0.0" in error.message


def test_full_restart_finishes_a_recovery():
    states = hosts_with(note=RECOVERY, **ONE_COPY)
    chosen = state_choice.before_full_restart(states, run_of(states, phase="stopping"), {})
    assert (chosen["host"], chosen["path"]) == ("n3", NEW.path)
    assert chosen["note"]["playbook"] == "recover" and not chosen["compares_cluster"]


def test_an_interrupted_full_restart_resumes_unless_the_keepers_have_moved_on():
    note = {**RECOVERY, "playbook": "upgrade", "slices": list(OLD.slices)}
    states = hosts_with(note=note, **dict.fromkeys(THREE, [OLD]))
    chosen = state_choice.before_full_restart(states, run_of(states, phase="stopping"), {})
    assert not chosen["host"] and chosen["compares_cluster"]
    states = hosts_with(note=note, **ALL_COPIES)
    error = refusal(state_choice.before_full_restart, states, {}, phase="stopping")
    assert error.kind == "several_states"


@pytest.mark.parametrize(
    ("note", "command"),
    [
        (RECOVERY, "recover -e aether_remove=n4"),
        ({}, "full_restart"),
        ({**RECOVERY, "playbook": "uninstall"}, "full_restart"),
        ({**RECOVERY, "options": {"ansible_user": "x"}}, "recover"),
    ],
)
def test_status_and_save_state_name_the_interrupted_playbook(note, command):
    states = hosts_with(note=note, **ONE_COPY)
    down = cluster(*map(gone, THREE), ids=THREE)
    (finding,) = host_history.with_lost_states([flagged("down", "")], down, states.hosts)
    assert (finding.code, finding.values) == ("interrupted", {"command": command})
    assert f"Run {command} with" in refusal(state_choice.before_backup, states, {}).message


def test_an_interrupted_playbook_does_not_hide_an_unreachable_host():
    states = hosts_with(note=RECOVERY, **{**ONE_COPY, "n3": SILENT})
    down = cluster(*map(gone, THREE), ids=THREE)
    findings = host_history.with_lost_states([], down, states.hosts)
    assert "cannot be reached: n3." in findings[-1].sentence
    assert "aether_node_id" in findings[-1].sentence


def test_an_interrupted_playbook_needs_no_host_that_it_removes_as_dead():
    note = {**RECOVERY, "options": {"aether_remove": "n3,n4", "aether_remove_dead": "true"}}
    states = hosts_with(note=note, **{**ONE_COPY, "n3": SILENT})
    down = cluster(*map(gone, THREE), ids=THREE)
    (finding,) = host_history.with_lost_states([], down, states.hosts)
    assert "cannot be reached" not in finding.sentence


def test_an_interrupted_playbook_does_not_hide_what_refuses_it():
    states = hosts_with(note=RECOVERY, **ONE_COPY)
    down = cluster(*map(gone, THREE), ids=THREE)
    others = [flagged("overridden", ""), flagged("masked", ""), flagged("down", "")]
    findings = host_history.with_lost_states(others, down, states.hosts)
    assert [finding.code for finding in findings] == ["overridden", "masked", "interrupted"]


def test_the_backup_of_an_empty_cluster_names_a_lost_state():
    lost = hosts_with(**ONE_COPY)
    assert refusal(state_choice.before_backup, lost, {}).kind == "lost_state"
    assert state_choice.before_backup(lost, run_of(lost), {"aether_state_allow": ["nothing"]})
    just_emptied = hosts_with(watching=THREE, **ALL_COPIES)
    assert refusal(state_choice.before_backup, just_emptied, {}).kind == "nothing"


@pytest.mark.parametrize("others", [[], SILENT])
def test_the_backup_of_an_empty_cluster_needs_consent(others):
    states = hosts_with(n1=[], n2=others, n3=others)
    run = run_with(states, aether__seen={"members": ["n1"]})
    with pytest.raises(AetherError, match="has no application"):
        state_choice.before_backup(states, run, {})
    assert state_choice.before_backup(states, run, {"aether_state_allow": ["nothing"]})


def test_the_backup_of_an_empty_cluster_warns_of_hosts_that_it_cannot_read():
    states = hosts_with(n1=[], n2=SILENT, n3=SILENT)
    (warning,) = state_choice.before_backup(states, run_with(states, aether__seen={}), {})[
        "warnings"
    ]
    assert "on n2, n3 could not be read" in warning


@pytest.mark.parametrize(
    ("variables", "sentence"),
    [
        ({}, "No host has a saved state. These hosts could not be read: n3."),
        ({"aether_state_host": "n1"}, "Also name the state on n1"),
        ({"aether_state_discard": True}, "name no intact state"),
    ],
)
def test_restore_state_without_a_state(variables, sentence):
    error = refusal(state_choice.on_request, hosts_with(n1=[], n2=[], n3=SILENT), variables)
    assert error.kind == "no_saved_state" and sentence in error.message


@pytest.mark.parametrize(
    ("watching", "discards"), [((), {"n2": [OLD.path], "n3": [NEW.path]}), (["n3"], {})]
)
def test_a_state_is_discarded_with_its_predecessors_unless_the_cluster_has_it(watching, discards):
    states = hosts_with(watching, n1=[FOREIGN], n2=[OLD], n3=[NEW])
    named = {"aether_state_host": "n3", "aether_state_path": NEW.path}
    chosen = state_choice.on_request(states, None, {**named, "aether_state_discard": True})
    assert (chosen["path"], chosen["discards"]) == ("", discards)


def run_with(states, **results):
    hostvars = run_of(states).hostvars
    return RunState({**hostvars, "n1": {**hostvars["n1"], **results}}, "n1")


@pytest.mark.parametrize(
    ("run", "variables"),
    [
        ({}, {}),
        ({"phase": "stopping", "shown": OLD.slices}, {}),
        ({"phase": "stopping"}, {"aether_keeper": False}),
    ],
)
def test_only_a_resumed_restart_of_an_empty_cluster_asks_the_keepers(run, variables):
    states = hosts_with(**ALL_COPIES)
    assert not state_choice.before_full_restart(states, run_of(states, **run), variables)["host"]


def test_restore_state_takes_the_state_that_is_named():
    named = {"aether_state_host": "n3", "aether_state_path": OLD.path}
    chosen = state_choice.on_request(hosts_with(**ONE_COPY), None, named)
    assert (chosen["host"], chosen["path"]) == ("n3", OLD.path)


def test_a_state_on_the_controller_is_refused_before_the_lock_is_taken(tmp_path):
    with (tmp_path / "manifest.json").open("wb") as file:
        file.truncate(STATE_FILE.most + 1)
    named = {"aether_state_path": str(tmp_path)}
    with pytest.raises(AetherError, match=STATE_FILE.exceeded):
        state_choice.on_request(hosts_with(**ONE_COPY), None, named)
    on_a_host = {**named, "aether_state_host": "n3"}
    assert state_choice.on_request(hosts_with(**ONE_COPY), None, on_a_host)["path"] == str(tmp_path)


def test_the_folder_of_all_backups_is_refused_with_the_name_of_the_newest(tmp_path):
    shutil.copytree(STORED, tmp_path / "monday")
    with pytest.raises(AetherError, match=f"The newest is '{tmp_path}/monday'"):
        state_choice.on_request(hosts_with(**ONE_COPY), None, {"aether_state_path": str(tmp_path)})


def test_a_backup_reports_no_loss_without_keepers_or_without_members():
    states = hosts_with(**ONE_COPY)
    assert refusal(state_choice.before_backup, states, {"aether_keeper": False}).kind == "nothing"
    assert state_choice.before_backup(states, run_with(states, aether__seen={}), {})


@pytest.mark.parametrize(
    "results", [{"aether__plan": {}}, {"aether__verified_plan": 1}, {"aether__status": {}}]
)
def test_a_loss_is_judged_only_at_the_end_of_a_change_with_a_majority(results):
    states = hosts_with(**ONE_COPY)
    assert state_choice.lost_states(states, run_with(states, **results), {}) == state_choice.NO_LOSS


def test_a_later_playbook_of_the_run_restores_nothing():
    states = hosts_with(**ALL_COPIES)
    assert not state_choice.may_lack_state(run_with(states, aether__verified_plan=1))


def test_an_upgrade_that_forms_the_cluster_fails_and_a_dry_restart_warns():
    states = hosts_with(**ONE_COPY)
    assert state_choice.lost_states(states, run_of(states, change="upgrade"), {}).fail_the_run
    restart = run_of(states, change="restart", steps=[])
    assert state_choice.lost_states(states, restart, {"ansible_check_mode": True}).lines


def test_the_note_keeps_a_false_option_only_where_that_is_no_default():
    states = hosts_with(**ONE_COPY)
    variables = {"aether_tls_before": False, "aether_remove_dead": False}
    chosen = state_choice.before_full_restart(states, run_with(states, aether__seen={}), variables)
    assert chosen["note"]["options"] == {"aether_tls_before": "false"}
