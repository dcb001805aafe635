# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What goes into a support bundle has no secrets, and still says what somebody needs to know."""

from __future__ import annotations

import json
import time
from urllib.parse import quote

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.redaction import (
    HIDDEN,
    Redactor,
    credentials,
    secret_arguments,
    secret_values,
    split_unit,
    to_show,
    without_credentials,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    arguments,
    environment_lines,
    read_environment,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.known_secrets import known_secrets
from hypothesis import given
from hypothesis import strategies as st
from support.plays.host_variables import inventory

SECRET = 'pa%s$s "wörd"'
PRINTABLE = st.text(st.characters(exclude_categories=["C", "Z"]), min_size=4)


@given(PRINTABLE, st.text(), st.text())
def test_a_known_secret_is_in_no_text(secret, before, after):
    for form in (secret, json.dumps(secret), quote(secret, safe="")):
        text = Redactor([secret]).text(before + form + after)
        assert secret not in text.replace(HIDDEN, "")


@pytest.mark.parametrize("text", [
    "db.password = SESAME", '"apiKey": "SESAME"', "X-API-Key: SESAME", "Authorization: Bearer SESAME", "postgres://shop:SESAME@db/shop",
    "Unrecognized VM option 'Password=a/b'c\"SESAME'",
    "--trust-store-password='SESAME'", "2026-01-31 aether[1]: access_token=SESAME;x=1",
    "-----BEGIN EC PRIVATE KEY-----\nSESAME\n-----END EC PRIVATE KEY-----",
])
def test_a_secret_that_nobody_knows_is_recognised_by_its_name(text):
    assert "SESAME" not in Redactor().text(text) and HIDDEN in Redactor().text(text)


@pytest.mark.parametrize("value", [
    "postgresql://shop:PW@db/shop", "http://deploy:PW@10.0.0.9:8081/x.jar", "redis://:PW@cache", "https://PW@git.internal/x.jar",
    "postgresql://shop:a/PW@db/shop", "postgresql://shop:a@PW@db/shop", "postgresql://shop:a?#PW@db/shop", "postgresql://shop:a PW@db/shop",
    "postgresql://shop:1234PW@db/shop", "jdbc:postgresql://db/shop?user=shop&password=PW", "jdbc:sqlserver://db;user=shop;password=PW",
    "jdbc:oracle:thin:shop/PW@//db:1521/shop", "Server=db;Uid=shop;Pwd=PW;", "https://store/x.jar?X-Amz-Signature=PW&x=1", "https://store/x.jar?se=1&sig=PW",
    "pg://shop:a@b/PW@db/shop", "pg://ci@example.com:a/PW@db/shop", 'pg://shop:a"PW@db/shop', "pg://shop:2026/PW@db/shop",
    "GET http://a/x, then http://deploy:PW@b/x",
])
def test_a_password_inside_a_value_is_hidden(value):
    assert "PW" not in without_credentials(value) and HIDDEN in without_credentials(value)
    assert any("PW" in secret for secret in credentials(value))
    assert credentials(without_credentials(value)) == []
    assert "PW" not in Redactor().text("2026-01-31 aether[1]: no connection to %s" % value.replace("a PW", "PW"))


@pytest.mark.parametrize("value", [
    "postgresql://db.internal:5432/shop", "http://10.0.0.1:8080/x@2.jar", "http://[::1]:8080/a@b", "https://store/x.jar?version=1", "hello", "",
    "http://n1:8080, ask ops@example.org", "n1=http://10.0.0.1:8080,n2=http://10.0.0.2:8080", "org.example:shop:1.0.0",
])
def test_a_value_without_a_password_stays(value):
    assert without_credentials(value) == value and credentials(value) == []


@pytest.mark.parametrize("text", [
    "n1 follows n2, whose key=slice/org.example:shop is missing", "java.lang.IllegalStateException: No cluster secret configured",
    "    at o.p.a.Main.start(Main.java:12)", "http://10.0.0.1:8080/api/status",
])
def test_what_is_no_secret_stays(text):
    assert Redactor().text(text) == text


@pytest.mark.parametrize("part", ["token", "://a:", "x", "secret ", "-----BEGIN PRIVATE KEY-----"])
def test_no_line_takes_long(part):
    began = time.process_time()
    Redactor(["sesame-4711"]).text(part * (200_000 // len(part)))
    assert time.process_time() - began < 10


def test_data_is_redacted_by_names_and_by_values():
    data = {"user": "shop", "password": "1234", "said": ["the word is sesame-4711", 7], "none": None}
    assert Redactor(["sesame-4711"]).document(data) == {
        "user": "shop", "password": HIDDEN, "said": ["the word is " + HIDDEN, 7], "none": None,
    }


def test_a_unit_keeps_what_the_node_is_started_with():
    options = ["-Xmx2g", "-Ddb.pin=" + SECRET, "-Dverbose=true", "--peers=n1:10.0.0.1:8090"]
    unit = "[Service]\nUser=aether\nEnvironment=INTERVAL=300 \"DB_PASSWORD=a b\"\nSetCredential=db:sesame\nExecStart=%s\nRestart=on-failure\n"
    unit %= "/usr/bin/java" + arguments(options)
    text, secrets = split_unit(unit)
    assert text.splitlines() == [
        "[Service]", "User=aether", "Environment=INTERVAL=300 DB_PASSWORD=" + HIDDEN, "SetCredential=" + HIDDEN,
        "ExecStart=/usr/bin/java -Xmx2g -Ddb.pin=%s -Dverbose=true --peers=n1:10.0.0.1:8090" % HIDDEN, "Restart=on-failure",
    ]
    assert secrets == {SECRET}  # the other one is too short for a text
    text, secrets = split_unit("Environment=NAME=it's DB_PASSWORD=0123456789")  # a quote without an end
    assert "0123456789" in secrets and "0123456789" not in text


@given(st.dictionaries(st.from_regex(r"[A-Z_]+", fullmatch=True), PRINTABLE))
def test_a_file_of_variables_is_read_as_it_was_written(variables):
    assert read_environment(environment_lines(variables)) == variables


def test_secrets_are_found_in_variables():
    keys = [{"key": "key-4711", "name": "operators", "role": "ADMIN"}]
    assert set(secret_values("aether_api_keys", keys)) == {"key-4711"}
    assert set(secret_values("aether_tls_key", "-----BEGIN PRIVATE KEY-----\nMHcCAQ\nEEI\n")) == {"MHcCAQ"}
    environment = {"LEVEL": "INFO", "LICENCE": "0123456789", "DB_PASS": "word"}
    assert set(secret_values("aether_extra_env", environment, everything=True)) == {"0123456789", "word"}
    environment = {"JAVA_TOOL_OPTIONS": "-Dverbose=true -Dpin=0123456789", "DB": "postgres://shop:sesame@db/shop"}
    assert {"0123456789", "sesame"} <= set(secret_values("aether_extra_env", environment, everything=True))
    arguments = ["-Xmx2g", "-javaagent:/opt/agent.jar=0123456789", "--node-id=node-number-one"]
    assert set(secret_arguments(arguments)) == {"0123456789"}


@pytest.mark.parametrize("variables", [
    {"aether_overrides": {"greeting": "sesame-4711"}}, {"aether_overrides": {"datasource.url": "postgresql://shop:sesame-4711@db/shop"}},
    {"aether_extra_env": {"LICENCE": "sesame-4711"}}, {"aether_jar_url": "http://deploy:sesame-4711@host/x.jar"},
    {"aether_config": {"database": {"password": "sesame-4711"}}}, {"aether_java_options": "-Xmx2g -Dpin=sesame-4711"},
    {"aether_config": {"database": {"async_url": "postgresql://shop:sesame%2D4711@db/shop"}}},
])
def test_secrets_of_the_inventory_are_known(variables):
    assert "sesame-4711" in known_secrets(inventory({"n1": variables}))


def test_a_result_has_no_password_in_a_url():
    result = {"msg": "x: postgresql://shop:PW@db/shop. Set api_key: it is empty.", "changed": True, "a": [{"u": "http://u:PW@h"}]}
    assert to_show(result) == {"msg": "x: postgresql://%s@db/shop. Set api_key: it is empty." % HIDDEN, "changed": True, "a": [{"u": "http://%s@h" % HIDDEN}]}


def test_a_part_of_a_password_that_a_library_quotes_is_hidden():
    known = secret_values("url", "http://ci:Autumn4/pw#11y@repository/a.jar")
    assert "Autumn4" not in Redactor(known).text("nonnumeric port: 'Autumn4'")
