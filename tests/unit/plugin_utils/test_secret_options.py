# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Secrets in options of Java, and in other places whose values are usually shown."""

from __future__ import annotations

import json
from types import SimpleNamespace

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils import run_operation
from ansible_collections.pragmatica.aether.plugins.module_utils.api import redaction
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host import scratch
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import (
    running,
    service,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import corrected
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render import node_files
from support.files.node_files import SECRET as OF_CLUSTER
from support.files.node_files import STEP, files

PATH = "/etc/aether/secrets.options"
SECRET = [
    "-Djavax.net.ssl.trustStorePassword=sesame-4711",
    "-Ddb.password.primary=a,sesame-4711",
    "-Ddb.pass=two sesame-4711",
    "-Dshop.apiKey=/sesame-4711",
    "-Dnewrelic.config.license_key=sesame-4711",
    "-DSHOP_TOKEN=sesame-4711",
    "-Dcard.pin=sesame-4711",
    "-Dshop.db=postgresql://shop:sesame-4711@db/shop",
    "-Dshop.db=jdbc:postgresql://db/shop?user=shop&password=sesame-4711",
    "-Dotel.exporter.otlp.headers=Authorization=Bearer sesame-4711",
    "-javaagent:/opt/agent.jar=port=1,key=sesame-4711",
]
HARMLESS = [
    "-Djavax.net.ssl.keyStore=/etc/shop/store",
    "-Djavax.net.ssl.keyStoreType=PKCS12",
    "-Dcom.sun.management.jmxremote.password.file=/etc/jmx",
    "-Dcom.sun.management.jmxremote.authenticate=false",
    "-Djdk.tls.ephemeralDHKeySize=2048",
    "-Djdk.tracePinnedThreads=full",
    "-Dshop.token.ttl=60",
    "-Dshop.bypass=cache",
    "-Dshop.tls.key=/etc/shop/tls.pem",
    "-Dshop.url=https://shop.example:8443/a",
    "-Xlog:gc:file=/var/log/aether/gc.log",
]


def node(**variables):
    given = {f"aether_{name}": value for name, value in variables.items()}
    return node_files.NodeFiles({**OF_CLUSTER, **given}, MemberStep.from_data(STEP))


@pytest.mark.parametrize("option", SECRET)
def test_a_secret_is_only_in_a_file_of_the_node(option):
    made = node(java_options=["-Xss1m", option, "-Da=b"], user="shop")
    assert "sesame" not in json.dumps(made.service())
    assert f" -Xss1m @{PATH} -Da=b -cp " in made.unit()
    (file,) = [file for file in made.files() if file["path"] == PATH]
    assert (file["owner"], file["mode"], running.text_of(file)) == ("shop", "0600", f'"{option}"\n')


@pytest.mark.parametrize("option", SECRET)
def test_the_secret_of_an_earlier_release_is_not_shown(option):
    assert "sesame" not in str(running.without_secrets(["java", option]))
    word = f'"{option}"' if " " in option else option
    assert "sesame" not in redaction.without_credentials(f"ExecStart=java {word} -jar a.jar")
    assert "sesame" not in str(corrected({"aether_java_options": word}))


def test_other_options_stay_in_the_unit():
    made = files(java_options=HARMLESS)
    assert f"/members {' '.join(HARMLESS)} -cp " in made["aether.service"]
    assert made["secrets.options"] == ""  # so no file is written


def test_the_last_option_of_a_name_still_counts():
    options = ["-Da.token=1", "-Ddb=pg://db/a", "-Ddb=pg://shop:sesame@db/a"]
    assert files(java_options=options)["secrets.options"].split() == [f'"{o}"' for o in options]


def test_a_scratch_node_reads_its_copy():
    assert scratch.with_copies([f"@{PATH}"], {PATH: "/run/copy"}) == ["@/run/copy"]


@pytest.mark.parametrize(
    "variables",
    [
        {"config": {"app": {"mail": {"pass": "sesame"}}}},
        {"config": {"app": {"hook": {"url": "https://hook.example/a?token=sesame"}}}},
        {"repositories": ["remote:https://shop:sesame@maven.example/a"]},
    ],
)
def test_a_configuration_with_a_secret_is_not_logged(variables):
    assert "sesame" in files(**variables)["aether.toml"]
    assert "sesame" not in json.dumps(node(**variables).service())


def test_the_journal_of_a_node_that_has_ended(tmp_path, monkeypatch):
    """There is no process to ask for its secrets."""
    (tmp_path / "secrets.options").write_text('"-Da.pass=sesame-\\"1"\n')
    (tmp_path / "aether.env").write_text('JAVA_TOOL_OPTIONS="-Db.pin=4711"\nDB_PW="sesame-2"\n')
    (tmp_path / "unit").write_text(f"EnvironmentFile=-{tmp_path}/aether.env\n")
    unit = dict.fromkeys(["SubState", "ExecMainCode", "InvocationID"], "")
    unit["ActiveState"] = "failed"
    unit["FragmentPath"] = str(tmp_path / "unit")
    unit["ExecStart"] = f"argv[]=java @{tmp_path}/secrets.options ; ignore_errors"
    lines = ['a.pass = sesame-"1', "Picked up: -Db.pin=4711", "sesame-2 is wrong", "port 4711"]
    monkeypatch.setattr(service, "properties", lambda _module: unit)
    monkeypatch.setattr(service, "journal", lambda *_given: lines)
    module = SimpleNamespace(params={"management_port": 1}, no_log_values=set())
    shown = service.last_start(module, 0, 0)["lines"]
    assert shown == ["a.pass = ********", "Picked up: ********", "******** is wrong", "port 4711"]


@pytest.mark.parametrize("quote", [repr, json.dumps, str.strip, lambda text: text.encode()])
def test_an_error_of_a_library_quotes_a_secret(quote):
    secret = "sesame\\\N{EURO SIGN}\n"
    error = ValueError(f"Illegal value {quote(secret)} for http://shop:sesame@proxy")
    assert "sesame" not in str(redaction.scrubbed(run_operation.unexpected("a", error), [secret]))
