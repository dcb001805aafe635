# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The node's aether.toml from ``aether_config``: what is written where, and what is refused."""

from __future__ import annotations

import tomllib

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.configuration import (
    configure,
    databases,
    values,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.node import (
    node_configuration,
)

TREE = {
    "cluster": {"nodes": 3, "tls": False, "ports": {"management": 8080}},
    "app-http": {"enabled": True, "port": 8070},
}
OWN = dict(values(TREE))
SHOP = {"async_url": "postgresql://db.example:5432/shop", "username": "shop", "password": 'p"w'}


def errors(wanted, **given):
    return " ".join(configure(OWN, wanted, **given).errors)


def test_without_wishes_the_file_has_what_the_collection_sets():
    made = configure(OWN, {})
    assert tomllib.loads(made.toml) == TREE
    assert not made.private and not made.environment and not made.remarks


def test_sections_are_merged():
    wanted = {"app-http": {"max_request_size": "10MB"}, "app": {"greet": {"words": ["a", 'b"#']}}}
    read = tomllib.loads(configure(OWN, wanted).toml)
    assert read["app-http"] == {"enabled": True, "port": 8070, "max_request_size": "10MB"}
    assert read["app"] == {"greet": {"words": ["a", 'b"#']}}
    assert read["cluster"] == TREE["cluster"]


def test_a_password_goes_to_the_environment():
    made = configure(OWN, {"database": dict(SHOP, stock=SHOP)})
    assert made.environment == {
        "AETHER_DATABASE_PASSWORD": 'p"w',
        "AETHER_DATABASE_STOCK_PASSWORD": 'p"w',
    }
    assert "password" not in made.toml and not made.private


@pytest.mark.parametrize(
    "section",
    [
        {"app": {"api_token": "t-4711"}},  # a name with "_" has no variable
        {"cloud": {"credentials": {"secret": "t-4711"}}},  # read in the file only
        {"api": {"keys": "t-4711"}},  # AETHER_API_KEYS means something else
    ],
)
def test_a_secret_that_cannot_be_in_the_environment_makes_the_file_private(section):
    made = configure(OWN, section)
    assert made.private and "t-4711" in made.toml and not made.environment


def test_a_secret_with_line_breaks_is_in_the_private_file():
    made = configure(OWN, {"app": {"greet": {"privatekey": "-----BEGIN\nabc\n-----END\n"}}})
    assert made.private and not made.environment and not made.errors
    assert tomllib.loads(made.toml)["app"]["greet"]["privatekey"].count("\n") == 3


@pytest.mark.parametrize(
    "wanted, part",
    [
        ({"cluster": {"nodes": 5}}, "cluster.nodes is not possible here"),
        ({"cluster": {"ports": {"management": 1}}}, "Use aether_management_port"),
        ({"app-http": {"security_mode": "none"}}, "Use aether_app_access"),
        ({"app-http": {"api-keys": {"k": {"name": "x"}}}}, "Use aether_api_keys"),
        ({"app-http": {"max_request_size": "sixty"}}, "a size such as 10MB"),
        ({"app-http": {"forward_timeout": "soon"}}, "a time such as 5s"),
        ({"cluster": {"ports": {"management_protocol": "h3"}}}, "Use h1 or both"),
        ({"app": {"x": "${env:HOME}"}}, "placeholder"),
        ({"database": {"host": "${env:DB}"}}, "placeholder"),
        ({"app": {"x": None}}, "no value"),
        ({"app": {"x": [{"a": 1}]}}, "or a list of these"),
        ({"app": {"url": "http://joe:pw@host/"}}, "every API key could read it"),
        ({"app": {"a.b": 1}}, "Write a section in a section"),
        ({"app": 3}, "Use a section with keys"),
        ({"app": []}, "Use a section with keys"),
        ({"app": {"x": "a\x07"}}, "without control characters"),
        ({"database": dict(SHOP, async_url="postgresql://u:pw@db/shop")}, "every API key"),
        ({"app": {"x": 2**63}}, "a number below 2^63"),
        ({"app": {"x": [1, -(2**63) - 1]}}, "a number below 2^63"),
    ],
)
def test_it_is_refused(wanted, part):
    assert part in errors(wanted)


def test_the_products_own_example_of_a_database_is_taken():
    parts = {"type": "POSTGRESQL", "host": "db.example", "port": 5432, "database": "shop"}
    assert errors({"database": {**SHOP, **parts}}) == ""


def test_all_errors_are_told_at_once():
    both = errors({"app": {"x": None}, "cluster": {"nodes": 4}})
    assert "app.x" in both and "cluster.nodes" in both


def test_no_message_has_a_password():
    wanted = {"database": {"async_url": "postgresql://u:geheim@db/x", "password": "${geheim}"}}
    assert "geheim" not in errors(wanted)


def test_a_section_without_effect_is_named():
    made = configure(OWN, {"timeouts": {"swim": {"period": "1s"}}})
    assert made.remarks == ["aether_config: timeouts has no effect in this Aether version."]
    assert not made.errors


def test_who_may_use_the_port_of_the_application():
    def mode(wanted, access="api_key", keys=False):
        made = node_configuration(OWN, wanted, access, keys)
        assert not made.errors
        return tomllib.loads(made.toml)["app-http"].get("security_mode")

    tokens = {"app-http": {"jwks_url": "https://login.example/jwks"}}
    assert mode({}, keys=True) == "api-key"
    assert mode({}, access="public") == "none"
    assert mode(tokens, access="jwt", keys=True) == "jwt"
    assert "jwks_url need each other" in errors({}, access="jwt")
    assert "the management port refuses everybody" in errors(tokens, access="jwt")
    assert "jwks_url need each other" in errors(tokens)


def test_databases():
    wanted = {"database": {"stock": dict(SHOP, pool_config={"max_connections": 5})}}
    (found,) = databases(wanted, {})
    assert (found.section, *found.server) == ("database.stock", "db.example", 5432)
    assert (found.name, found.username, found.connections) == ("shop", "shop", 5)
    assert 'p"w' not in repr(found)


def test_the_url_wins_and_a_section_may_override_single_keys():
    (found,) = databases({"database": dict(SHOP, host="localhost", port=1, database="x")}, {})
    assert (*found.server, found.name) == ("db.example", 5432, "shop")
    wanted = {"database": {"password": "${env:DB}"}, "scheduling": {"sweep": {"interval": "5s"}}}
    assert not errors(wanted)
    assert "password in its URL" in errors({"database": {"jdbc_url": "x://u:p@h"}})
    assert "is wrong" in errors({"database": dict(SHOP, async_url="postgresql://[db/shop")})


@pytest.mark.parametrize(
    "differs",
    [
        {"async_url": "postgresql://::1/shop"},
        {"async_url": "postgresql://db:65999/shop"},
        {"jdbc_url": "jdbc:postgresql://db/shop"},
        {"password": "${env:DB}"},
        {"pool_config": {"max_connections": "many"}},
        {"username": ""},
    ],
)
def test_a_database_of_an_unknown_form_is_not_checked(differs):
    assert databases({"database": {**SHOP, **differs}}, {}) == []
