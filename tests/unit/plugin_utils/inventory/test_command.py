# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What Ansible would cut, drop or redirect, and what has no effect on a play, is refused."""

from __future__ import annotations

import os
import re
import shlex

import pytest
from ansible.cli.playbook import PlaybookCLI
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.splitter import parse_kv
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.cluster import members
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.command_line import (
    Command,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.controller_files import (
    wrong_files,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.play_variables import (
    WISHES,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    ROOT,
    options,
)
from readme import commands
from support.hosts.closed_ports import closed_port
from support.plays.command_inventories import THREE, inventory_of
from support.plays.own_plays import NOWHERE, command

UNREACHABLE = {**NOWHERE, "ansible_port": closed_port(), "aether_management_port": closed_port()}

pytestmark = pytest.mark.lengthy

# Each option of ansible-playbook by what becomes of it.
REFUSED = (
    "args become_user connection extra_vars inventory skip_tags start_at_task step subset tags"
)
RUN_NOTHING = "help listhosts listtags listtasks syntax version"
CONNECT = """ask_pass become become_ask_pass become_method become_password_file private_key_file
connection_password_file remote_user scp_extra_args sftp_extra_args ssh_common_args ssh_extra_args
timeout"""
AS_EVERYWHERE = """ask_vault_pass check diff flush_cache force_handlers forks module_path vault_ids
vault_password_files verbosity"""


def parser():
    cli = PlaybookCLI(["ansible-playbook"])
    cli.init_parser()
    return cli.parser


def said(line, in_file=None, **of_hosts):
    """(refusals, warnings) of a command that begins with the name of a play."""
    play, *words = shlex.split(line)
    given = vars(
        parser().parse_args([play if "/" in play else "pragmatica.aether." + play, *words])
    )
    variables = dict(in_file or {})
    for text in given["extra_vars"]:
        variables.update(DataLoader().load(text) if text[0] == "{" else parse_kv(text))
    hosts = [host for host in THREE if host in re.findall(r"(?<!!)n\d", given["subset"] or "")]
    found = Command(given, words, variables, inventory_of(variables, **of_hosts), hosts or THREE)
    return " ".join(found.refusals()), " ".join(found.warnings)


def test_every_option_of_ansible_playbook_was_looked_at():
    known = " ".join([REFUSED, RUN_NOTHING, CONNECT, AS_EVERYWHERE]).split()
    assert {action.dest for action in parser()._actions} - set(known) == set()


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        ("deploy -c local -l localhost,n1 -e aether_blueprint=a.toml", "Leave out -c local"),
        ("rolling_restart -e ansible_connection=local -l n1", "to n1, n2, n3 is local"),
        ("capacity -c local", "Leave out -c local"),
        ("site -e ansible_host=192.0.2.9", "Set it for each in the inventory"),
        ("site -e ansible_check_mode=true", "Use --check"),
        ("add_node -e aether_change=remove", "Run the playbook for that change"),
        ("upgrade -e 'aether_window=20:00-23:59 Asia/Tokyo'", "cuts the value of aether_window"),
        ("preflight -e 'aether_java_options=-Xss512k -Dshop.mode=live'", "of aether_java_options"),
        ("site -e 'aether_java_options=-Da=1 -XX:MaxRAM=1g --add-opens=a/b=c'", "Put quotes"),
        ("site -e 'aether_yes: true'", "Write -e NAME=VALUE"),
        ("site -e secrets.yml", "-e @FILE"),
        ("remove_node -e aether_remove=n2 -e aether_remove=n3", "aether_remove=FIRST,SECOND"),
        ("deploy -e aether_chek_path=/cart/count", "Did you mean aether_check_path?"),
        ("remove_node -e aether_confirm=true", "Did you mean aether_yes?"),
        ("remove_node -e aether-remove=n3", "Did you mean aether_remove?"),
        ("site -e aether_config.app.text=a", "Did you mean aether_config?"),
        ("deploy -e aether_window=22:00-04:00", "no effect on deploy. It is for rolling_restart"),
        ("uninstall -e aether_remove=n3", "It is for remove_node"),
        ("rolling_restart -l n1 --limit n2", "--limit FIRST,SECOND"),
        ("rolling_restart -l n2,n33", "--limit names n33"),
        ("undeploy -l n1", "Run it without --limit"),
        ("site -i no-such-file.yml", "Correct -i"),
        ("site --become-user aether", "Leave out --become-user"),
    ],
)
def test_a_command_is_refused_with_the_form_that_works(line, advice):
    assert advice in said(line)[0]


@pytest.mark.parametrize(
    "line",
    [
        *(shlex.join([play, *words]) for play, words in commands().items()),
        "status -c local",
        "site -e \"aether_java_options='-Xss512k -Dshop.mode=live' build-id=7\"",
        "keeper -c local -l n1",
        "scale_slices -c local -e aether_lock=false -e aether_artifact=a:b:1",
        "deploy -l '!n3' -e aether_yes=true -e aether_heap=1g -e aether_heap=2g",
        "deploy -l aether_nodes -e aether_window= -e aether_purge=false",
        "remove_node -e \"aether_remove='n2, n3'\" --become-user root",
        "support_bundle -l n2 -e aether_remove=n3 -e aether_since=T --limit=all",
    ],
)
def test_a_command_that_does_what_it_says(line):
    assert said(line) == ("", "")


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        ("deploy -e check_path=/cart/count", "Did you mean aether_check_path?"),
        ("""status -e '{"aether_fail_on": "critical"}'""", "It is for capacity"),
        ("uninstall -e aether_purge=true", "no effect on uninstall"),
        ("deploy -e aether_instances=5", "It is for scale_slices"),
        ("scale_slices -e instances=3", "Did you mean aether_instances?"),
        ("deploy -e aether_migration_retry=database", "no effect on deploy"),
        ("verify -e aether_report_dir=out -e aether_window=22:00-04:00", "no effect on verify"),
        ("site -e user=ann -e environment=staging", "Did you mean aether_user?"),
    ],
)
def test_a_harmless_variable_gets_only_a_warning(line, advice):
    refused, warned = said(line)
    assert not refused and advice in warned


def test_one_member_may_be_the_controller():
    assert said("site", n1={"ansible_connection": "local"}) == ("", "")


def test_a_template_of_the_user_may_read_any_variable():
    own = {"aether_jar": "/srv/{{ version }}/{{ jar }}", "aether_heap": "{{ aether_heaps }}"}
    assert said("upgrade -e version=2 -e jar=a.jar -e aether_heaps=1g", n1=own) == ("", "")


def test_a_file_of_variables_may_serve_several_plays():
    refused, warned = said("status", {"aether_blueprint": "shop.toml", "user": "ann"})
    assert not refused and "aether_blueprint has no effect on status" in warned
    assert "Did you mean aether_check_path?" in said("deploy", {"check_path": "/count"})[1]


@pytest.mark.parametrize("play", ["status", "monitoring"])
def test_the_check_path_is_also_for_watching(play):
    assert said(f"{play} -e aether_check_path=/count") == ("", "")
    assert said(play, n2={"aether_check_path": "/count"}) == ("", "")


def test_a_larger_playbook_may_have_its_own_variables(tmp_path):
    (tmp_path / "all.yml").write_text("- import_playbook: pragmatica.aether.deploy\n- hosts: web")
    assert said("%s/all.yml -e check_path=/a -l n1 --become-user web" % tmp_path) == ("", "")
    assert "is local" in said("%s/all.yml -c local" % tmp_path)[0]


def test_other_ways_to_give_a_variable_that_a_play_does_not_read(monkeypatch):
    assert "for the group aether_nodes" in said("deploy", n2={"aether_check_path": "/count"})[0]
    monkeypatch.setenv("AETHER_CHECK_PATH", "/count")
    assert "Use -e aether_check_path=" in said("deploy")[1]


def test_each_wish_is_a_variable_of_plays_that_exist():
    plays = {path.stem for path in (ROOT / "playbooks").glob("*.yml")}
    assert set(WISHES) <= set(options()) and set().union(*WISHES.values()) <= plays


def test_every_play_of_readme_checks_its_command():
    def checks(name):
        text = (ROOT / "playbooks" / name).read_text(encoding="utf-8")
        parts = set(re.findall(r"import_playbook: (\S+)", text)) - {"require_cluster.yml"}
        return "_aether_inventory_check:" in text or any(map(checks, parts))

    assert [play for play in commands() if not checks(play + ".yml")] == []


@pytest.mark.parametrize(
    ("play", "words", "advice"),
    [("rehearse", ["-e", "ansible_limit=n1"], "Use --limit"), ("site", ["--step"], "")],
)
def test_a_play_ends_with_the_refusal(tmp_path, play, words, advice):
    done = command(tmp_path, {"aether_nodes": {"hosts": {"n1": UNREACHABLE}}}, play, *words)
    assert done.returncode == (2 if advice else 5) and advice in done.stdout


def test_two_hosts_with_one_address_are_named():
    with pytest.raises(Exception, match="n1 and n3 have the same address, 192.0.2.1"):
        members(inventory_of(n3={"ansible_host": "192.0.2.1"}).hostvars, THREE)


@pytest.mark.parametrize("same", [{"ansible_host": "192.0.2.9"}, {"aether_node_id": "one"}])
def test_three_hosts_that_share_a_value_are_one_mistake(same):
    with pytest.raises(Exception, match=r"refused: n1 and n2 and n3 have the [^;]*$"):
        members(inventory_of(same).hostvars, THREE)


# --- files on the controller


@pytest.mark.parametrize(
    ("path", "why"),
    [
        ("out", "it is a folder"),
        ("new/", "it is a folder"),
        ("new/release.json", "has no folder"),
        ("link.json", "has no folder"),
        ("file/release.json", "is no folder"),
        ("pipe", "is no ordinary file"),
        ("x" * 300, "too long"),
        ("out/release.json", ""),
        ("file", ""),
    ],
)
@pytest.mark.parametrize("play", ["deploy", "capacity"])
def test_a_file_that_the_play_could_not_write(tmp_path, monkeypatch, play, path, why):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "out").mkdir()
    (tmp_path / "file").touch()
    os.mkfifo(tmp_path / "pipe")
    (tmp_path / "link.json").symlink_to("gone/release.json")
    inventory = inventory_of({"aether_release_file": path, "aether_capacity_file": path})
    found = list(wrong_files(inventory, [play], {}.get))
    assert [why in text for text in found] == ([True] if why else [])
    assert list(wrong_files(inventory, ["status"], {}.get)) == []
