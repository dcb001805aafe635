# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which databases a host cannot use, how the findings are told, and that no password is."""

from __future__ import annotations

import json
import time
from dataclasses import replace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.database_check import (  # noqa: E501
    check,
    is_known,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.preflight import (
    check_hosts,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    environment_lines,
)
from support.hosts.closed_ports import closed_port
from support.hosts.postgresql import PASSWORD, READY, database, finish, message, server
from support.hosts.preflight_facts import hosts
from support.plays.actions import module
from support.plays.host_variables import run

CLOSED = closed_port()
URL = "postgresql://127.0.0.1:%d/shop"


def allowing_97(client):
    finish(client, True)


def hanging(client):
    client.connection.recv(1)


def test_all_databases_are_asked_at_once():
    start = time.monotonic()
    with (
        server(hanging) as first,
        server(hanging) as second,
        server(allowing_97) as third,
        server(allowing_97) as fourth,
    ):
        asked = [database(port, 98) for port in (first, second, third)]
        refused, short = check([*asked, database(fourth, 97)], 0.5)
    assert time.monotonic() - start < 1
    assert list(refused) == asked[:2] and all("no answer" in text for text in refused.values())
    (sentence,) = short
    assert "98 connections" in sentence and "allows 97" in sentence


def test_a_full_server_is_not_taken_for_one_that_is_down():
    def full(client):
        client.send(message(b"E", b"SFATAL\0C53300\0Msorry, too many clients already\0\0"))

    with server(full) as port:
        (sentence,) = check([database(port)], 2)[0].values()
    assert "all its connections are in use. Lower pool_config.max_connections" in sentence


def test_a_database_is_new_when_its_address_or_its_password_is(tmp_path):
    one = database(5432)
    environment = environment_lines({"AETHER_DATABASE_PASSWORD": PASSWORD})
    assert not is_known(one, str(tmp_path))
    (tmp_path / "aether.toml").write_text('async_url = "%s"\nusername = "joe"\n' % one.async_url)
    (tmp_path / "aether.env").write_text(environment)
    assert is_known(one, str(tmp_path)) and not is_known(database(5433), str(tmp_path))
    (tmp_path / "aether.env").write_text(environment.replace(PASSWORD, "another"))
    assert not is_known(one, str(tmp_path))


@pytest.mark.parametrize("key", [{"host": "db"}, {"port": 5433}, {"database": "stock"}])
def test_a_database_is_new_when_a_key_beside_its_url_is(tmp_path, key):
    one = replace(database(5432), password="")
    other, toml = replace(one, **key), tmp_path / "aether.toml"
    toml.write_text('[database]\nasync_url = "%s"\nusername = "joe"\n' % one.async_url)
    assert is_known(one, str(tmp_path)) and not is_known(other, str(tmp_path))
    toml.write_text(toml.read_text() + "%s = %s\n" % (*key, json.dumps(*key.values())))
    assert is_known(other, str(tmp_path)) and not is_known(one, str(tmp_path))


def test_the_server_is_asked_that_the_nodes_use():
    with server(allowing_97) as port:
        (sentence,) = check([replace(database(port), port=CLOSED)], 2)[0].values()
        assert check([replace(database(CLOSED), port=port)], 2) == ({}, [])
    assert f"at 127.0.0.1:{CLOSED} as joe" in sentence


@pytest.mark.parametrize(
    ("limits", "words"),
    [
        (b"97 -1 -1", []),
        (b"97 40 30", []),
        (b"97 39 -1", ["40 connections as the user joe"]),
        (b"59 -1 29", ["60 connections to the database server", "30 connections to shop"]),
    ],
)
def test_each_limit_is_compared_with_its_own_connections(limits, words):
    def limited(client):
        client.send(READY)
        client.password()  # the query
        client.send(message(b"D", b"\0\1\0\0\0" + bytes([len(limits)]) + limits))

    with server(limited) as port:
        asked = replace(database(port, 60), user_connections=40, database_connections=30)
        refused, short = check([asked], 2)
    assert not refused and len(short) == len(words)
    assert all(part in sentence for part, sentence in zip(words, short))


def told(on_errors, stub=None, **more):
    given = [{"section": "database", "async_url": URL % CLOSED, "username": "joe"}]
    passwords = {"database": "pass'w\\ord\""}
    options = dict(databases=given, passwords=passwords, on_errors=on_errors, **more)
    code, answer = module("aether_database_info", stub=stub, **options)
    assert "w\\ord" not in json.dumps(answer).replace("\\\\", "\\")
    return code, answer


@pytest.mark.lengthy
def test_the_module_fails_warns_or_reports():
    code, answer = told("fail")
    assert code == 1 and "Connection refused" in answer["msg"] and "[database]" in answer["msg"]
    code, answer = told("warn")
    assert code == 0 and "[database]" in str(answer["warnings"])
    code, answer = told("report")
    assert code == 0 and "warnings" not in answer
    (sentence,) = answer["refused"]
    assert f"the database shop at 127.0.0.1:{CLOSED} as joe: Connection refused" in sentence


@pytest.mark.lengthy
def test_a_database_that_the_node_has_already_is_no_reason_to_stop(tmp_path):
    (tmp_path / "aether.toml").write_text('async_url = "%s"\nusername = "joe"\n' % (URL % CLOSED))
    lines = environment_lines({"AETHER_DATABASE_PASSWORD": "pass'w\\ord\""})
    (tmp_path / "aether.env").write_text(lines)
    code, answer = told("fail", config_dir=str(tmp_path))
    assert code == 0 and "[database]" in str(answer["warnings"])
    (tmp_path / "aether.env").unlink()
    assert told("fail", config_dir=str(tmp_path))[0] == 1


@pytest.mark.lengthy
def test_the_journal_has_no_password(tmp_path):
    """Ansible logs the options of each module."""
    journal = tmp_path / "journal"
    stub = "import builtins\nLOG_INFO = LOG_USER = 0\ndef openlog(*_): pass\n"
    stub += "def syslog(*words): print(*words, file=builtins.open(%r, 'a'))\n" % str(journal)
    # Debian's Python has syslog built in, so a file of that name would not replace it.
    stub += "import sys\nsys.modules['syslog'] = sys.modules[__name__]\n"
    (tmp_path / "sitecustomize.py").write_text(stub)
    told("report", stub=tmp_path)
    logged = journal.read_text()
    assert "async_url" in logged and "ord" not in logged.replace("passwords=", "")


# --- the action that takes the databases from the inventory ---------------------------------------


def test_the_databases_come_from_the_inventory():
    shop = {"async_url": "postgresql://db/shop", "username": "joe", "password": "one"}
    stock = {"async_url": "postgresql://db:5432/stock", "pool_config": {"max_connections": 7}}
    stock["username"] = "ann"
    config = {"aether_config": {"database": dict(shop, stock=stock)}}
    own = {"aether_extra_env": {"AETHER_DATABASE_STOCK_PASSWORD": "two"}}
    sent = run(
        "aether_database_info",
        {"n1": dict(config, **own), "n2": config, "n3": {}},
        on_errors="report",
    )
    assert sent["passwords"] == {"database": "one", "database.stock": "two"}
    assert [d["connections"] for d in sent["databases"]] == [54, 54]
    assert [d["user_connections"] for d in sent["databases"]] == [40, 14]
    assert "one" not in str(sent["databases"]) and sent["on_errors"] == "report"


@pytest.mark.parametrize(
    "variables",
    [
        {},
        {"aether_config": {"app": {"x": 1}}},
        {"aether_config": {"database": {"host": "db"}}},  # its slice has the rest
    ],
)
def test_without_a_database_no_module_runs(variables):
    assert run("aether_database_info", {"n1": variables, "n2": {}}) is None


def test_the_preflight_names_the_hosts():
    entries = hosts()
    entries[1]["databases"] = {"refused": ["No."], "short": ["Few."]}
    found = [
        (f.code, f.level, f.node) for f in check_hosts(entries) if f.code.startswith("database")
    ]
    assert found == [("database", "error", "n2"), ("database_connections", "warning", "n2")]
    accepted = [f.level for f in check_hosts(entries, accept=["database"]) if f.code == "database"]
    assert accepted == ["warning"]
