# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The two ways to run an operation: on the controller by the action plugin, and as a module that is sent to a host.

Both are asked the same and must answer the same.
"""

from __future__ import annotations

import json
import sys

import pytest
import yaml
from ansible.errors import AnsibleActionFail
from ansible_collections.pragmatica.aether.plugins.doc_fragments.connection import ModuleDocFragment
from ansible_collections.pragmatica.aether.plugins.module_utils.api import client
from ansible_collections.pragmatica.aether.plugins.module_utils.api.connection import CONNECTION_SPEC
from ansible_collections.pragmatica.aether.plugins.plugin_utils import operation_action
from ansible_collections.pragmatica.aether.plugins.module_utils.api.redaction import HIDDEN
from simrc4.testing import Cluster
from support.clusters.frozen import TEXT
from support.plays.actions import WAYS, action, inside, module, shipped, told

NAMES = ["n1", "n2", "n3"]
# Each connection option: what its environment variable says, and what the operation gets.
FROM_THE_ENVIRONMENT = {
    "endpoints": ("n1=http://127.0.0.1:1,n2=http://127.0.0.1:2", ["n1=http://127.0.0.1:1", "n2=http://127.0.0.1:2"]),
    "members": ("n1,n2", ["n1", "n2"]),
    "api": ("rc4", "rc4"),
    "api_key": ("sesame", "sesame"),
    "connect_timeout": ("0.5", 0.5),
    "read_timeout": ("0.75", 0.75),
    "ca_path": ("/ca.pem", "/ca.pem"),
    "client_cert": ("/cert.pem", "/cert.pem"),
    "client_key": ("/key.pem", "/key.pem"),
    "cluster_secret": ("a secret of the cluster", "a secret of the cluster"),
    "previous_cluster_secret": ("a secret of the cluster", "a secret of the cluster"),
    "minted_certificates": ("bWludGVk Y2hhaW4=", "bWludGVk Y2hhaW4="),
    "validate_certs": ("false", False),
    "use_proxy": ("true", True),
}
ENVIRONMENT = {"AETHER_" + name.upper(): text for name, (text, _value) in FROM_THE_ENVIRONMENT.items()}


@pytest.fixture(autouse=True)
def nothing_in_the_environment(monkeypatch):
    for name in ENVIRONMENT:
        monkeypatch.delenv(name, raising=False)


@pytest.fixture
def three():
    with Cluster(artifacts="org.example") as cluster:
        cluster.form(3)
        assert cluster.request("n1", "POST", "/api/v1/blueprints", TEXT).status == 200
        cluster.advance(10)
        yield cluster


def test_both_ways_answer_the_same(three):
    def same(what, code, /, **options):
        answers = [through(what, **told(three), **options) for through in (shipped, inside)]
        for _code, answer in answers:
            for own in ("invocation", "failed", "waited"):  # what only one of them says, and what the clock does
                answer.pop(own, None)
        assert answers[0][0] == answers[1][0] == code and answers[0][1] == answers[1][1]
        return answers[0][1]

    healthy = same("aether_quorum_check", 0)
    assert healthy["quorum"]["have"] == 3 and healthy["cluster"]["leader"] == "n1" and healthy["changed"] is False and healthy["api"] == "rc4"
    member = same("aether_node", 0, name="n2")
    assert (member["needs_restart"], member["only_host_of"], member["held_by"]) == (False, [], ["n1", "n3"])
    by_alias = inside("aether_quorum_check", endpoints=[three.url("n1"), three.url("n2")], voters=NAMES, api_key=three.key)[1]
    assert "2 of 3" in by_alias["msg"]
    assert member["node"] == {"id": "n2", "state": "ON_DUTY", "healthy": True, "in_sync": True} and "n2 is a member in sync" in member["msg"]
    for node in NAMES:
        three.switch(node, cpu=0.0)  # any other share differs a little between two measurements
    measured = same("aether_capacity_info", 0, window=0.2, profile="development")
    assert [(m["cpu"], m["heap"]) for m in measured["members"]] == [(0.0, 0.25)] * 3 and measured["table"]
    assert measured["advice"]["action"] == "hold"
    above = same("aether_threshold", 1, metric="cpu.usage", warning=0.9, critical=0.1)
    assert above["failure"]["kind"] == "bad_input" and "above the critical level" in above["msg"]
    assert same("aether_threshold", 0, metric="cpu.usage")["threshold"] == {"metric": "cpu.usage", "warning": 0.7, "critical": 0.9}
    three.kill("n3")
    three.until(lambda: "n3-1" not in three.running["n1"].membership.heard)
    refused = same("aether_quorum_check", 1, without=["n2"])
    assert refused["failure"]["kind"] == "quorum" and "would_not_survive" in refused["failure"]["codes"] and "Without n2" in refused["msg"]
    missing = same("aether_node", 1, name="n9", members=["n1", "n2", "n3"])
    assert missing["failure"] == {"kind": "bad_input"} and missing["msg"] == "'n9' is not a member of the cluster (n1, n2, n3). [bad_input]"


@WAYS
def test_a_state_is_saved_and_put_back_either_way(three, through, tmp_path):
    path, secret = str(tmp_path / "state"), {"my.key": "a word of its own"}
    assert three.request("n1", "POST", "/api/v1/config", {"key": "my.key", "value": secret["my.key"]})[0] == 200
    options = dict(told(three), path=path, overrides=secret, allow=["blueprint"])
    known = lambda: ["my.key" in three.get(n, "/config/overrides") for n in NAMES]
    for changed in (True, False):
        code, answer = through("aether_state", state="saved", **options)
        assert (code, answer["changed"], answer["path"]) == (0, changed, path), answer
    assert three.request("n1", "DELETE", "/api/v1/config/my.key")[0] == 200
    _code, differs = through("_aether_state_info", path=path, **told(three))
    assert not differs["equal"] and differs["difference"] == ["configuration override my.key: none, not set"]
    code, answer = through("aether_state", timeout=40, stable_for=0.1, **options)
    assert code == 0, answer["msg"]
    assert answer["changed"] and all(known()) and secret["my.key"] not in json.dumps(dict(answer, invocation=None))


@WAYS
def test_check_mode_reaches_the_operation(three, through):
    options = dict(told(three), metric="my.metric", warning=0.5, critical=0.6)
    for check_mode in (True, False):
        code, answer = through("aether_threshold", check_mode=check_mode, **options)
        assert code == 0 and answer["changed"] and [a["sent"] for a in answer["actions"]] == [not check_mode]
        assert ("my.metric" in str(three.get("n2", "/thresholds"))) != check_mode
    assert through("aether_threshold", **options)[1]["changed"] is False


@WAYS
def test_options_that_are_wrong_are_refused_before_anybody_is_asked(through):
    def sentence(**options):
        try:
            code, answer = through("aether_quorum_check", **options)
        except AnsibleActionFail as error:  # which Ansible shows as the task's failure
            return str(error)
        assert code == 1
        return answer["msg"]

    assert "value of require must be one of: majority, complete, got: everything" in sentence(require="everything", endpoints=["n1=http://127.0.0.1:1"])
    assert "witout" in sentence(witout=["n1"], endpoints=["n1=http://127.0.0.1:1"])
    assert "AETHER_ENDPOINTS" in sentence() or "aether_group" in sentence()


# --- the environment ------------------------------------------------------------------------------------------------

def test_every_connection_option_has_its_variable_and_the_documentation_says_so():
    documented = yaml.safe_load(ModuleDocFragment.DOCUMENTATION)["options"]
    assert set(FROM_THE_ENVIRONMENT) == set(CONNECTION_SPEC) == set(documented)
    for name, option in documented.items():
        assert "the environment variable E(AETHER_%s) is used" % name.upper() in " ".join(option["description"]), name


@pytest.mark.lengthy
def test_a_module_takes_its_connection_from_the_environment_and_an_option_goes_before_it():
    """Nobody listens there; what the module was given stands in its answer, secrets hidden."""
    _code, answer = module("aether_quorum_check", environ=ENVIRONMENT)
    taken = answer["invocation"]["module_args"]
    for name, (_text, value) in FROM_THE_ENVIRONMENT.items():
        assert taken[name] in ([HIDDEN, "VALUE_SPECIFIED_IN_NO_LOG_PARAMETER"] if CONNECTION_SPEC[name].get("no_log") else [value]), name
    assert answer["failure"]["codes"] == ["down", "lost_majority"] and "127.0.0.1:1" in answer["msg"]
    _code, answer = shipped("aether_quorum_check", environ=ENVIRONMENT, endpoints=["n1=http://127.0.0.1:3"], members=["n1"])
    assert [m["endpoint"] for m in answer["cluster"]["members"]] == ["http://127.0.0.1:3"]
    taken = shipped("aether_quorum_check", endpoints=["n1=http://127.0.0.1:3"])[1]["invocation"]["module_args"]
    assert (taken["members"], taken["api"], taken["connect_timeout"], taken["validate_certs"]) == (None, "auto", 2.0, True)


@pytest.mark.parametrize("name", FROM_THE_ENVIRONMENT)
def test_the_task_comes_before_its_environment_and_that_before_the_controllers(monkeypatch, name):
    text, value = FROM_THE_ENVIRONMENT[name]
    variable = "AETHER_" + name.upper()
    endpoints = {} if name == "endpoints" else {"endpoints": ["n1=http://127.0.0.1:1"]}

    def taken(environ=None, **options):
        given = []
        monkeypatch.setattr(operation_action, "run_operation", lambda _operation, options, **_more: given.append(options) or {})
        action("aether_quorum_check", environ=environ, **dict(endpoints, **options)).run(task_vars={})
        return given[0][name]

    if endpoints:
        assert taken() == CONNECTION_SPEC[name].get("default") != value
    assert taken({variable: text}) == value
    monkeypatch.setenv(variable, text)
    assert taken() == value
    other = {"api": "auto", "validate_certs": "true", "use_proxy": "false"}.get(name, "0")
    if CONNECTION_SPEC[name].get("no_log"):
        other = "another secret"  # Ansible hides it in all that this process shows from now on
    assert taken({variable: other}) != value
    monkeypatch.setenv(variable, "?")
    assert taken(**{name: value}) == value


def test_a_secret_from_the_environment_is_hidden_as_one_from_an_option_is():
    answer = inside("aether_quorum_check", environ=dict(ENVIRONMENT, AETHER_ENDPOINTS="n1=http://sesame.invalid:1", AETHER_MEMBERS="n1"))[1]
    assert "sesame" not in json.dumps(answer) and "http://********.invalid:1" in answer["msg"]


@WAYS
def test_the_endpoints_alone_may_come_from_the_environment(three, through):
    code, answer = through("aether_quorum_check", require="complete", timeout=5, environ={"AETHER_API_KEY": three.key, "AETHER_ENDPOINTS": ",".join(three.endpoint_list())})
    assert code == 0 and answer["cluster"]["ids"] == ["n1", "n2", "n3"]


# --- where it runs --------------------------------------------------------------------------------------------------

@pytest.mark.parametrize(
    ("how", "ships"),
    [
        ({}, False),
        ({"delegate_to": "localhost", "transport": "ansible.builtin.local"}, False),
        ({"delegate_to": "elsewhere"}, True),
        ({"async_val": 30}, True),
    ],
)
def test_the_module_is_sent_to_a_host_only_where_the_task_says_so(how, ships):
    made = action("aether_node", name="n1", endpoints=["n1=http://127.0.0.1:1"], timeout=0, **how)
    answer = made.run(task_vars={})
    assert len(made.shipped) == ships
    if ships:
        assert made.shipped[0]["wrap_async"] is ("async_val" in how) and answer == {"changed": False}
        assert made.shipped[0]["module_args"]["endpoints"] == ["n1=http://127.0.0.1:1"]
    else:
        assert answer["failure"]["kind"] == "not_present"


def test_a_controller_without_httpx_is_told_what_to_install(monkeypatch):
    monkeypatch.setattr(client, "HTTPX_ERROR", ImportError("No module named 'httpx'"))
    with pytest.raises(AnsibleActionFail) as told:
        action("aether_quorum_check", endpoints=["n1=http://127.0.0.1:1"]).run(task_vars={})
    assert "%s -m pip install 'httpx<1'" % sys.executable in str(told.value)


@pytest.mark.lengthy
@pytest.mark.parametrize("httpx", ["raise ModuleNotFoundError('httpx')", "__version__ = '0.22.0'", pytest.param("__version__ = '1.0.dev3'", marks=pytest.mark.slow)])
def test_a_module_needs_httpx_only_for_a_proxy(tmp_path, three, httpx):
    (tmp_path / "httpx.py").write_text(httpx, encoding="utf-8")
    code, answer = module("aether_quorum_check", stub=tmp_path, api_key=three.key, endpoints=three.endpoint_list())
    assert (code, answer["quorum"]["needed"]) == (0, 2)
    code, answer = module("aether_quorum_check", stub=tmp_path, api_key=three.key, endpoints=three.endpoint_list(), use_proxy=True)
    assert code == 1 and answer["failed"]
    assert "httpx is missing on " in answer["msg"] and "%s -m pip install 'httpx<1'" % sys.executable in answer["msg"]


# --- progress -------------------------------------------------------------------------------------------------------

def test_inside_the_process_a_wait_says_live_what_it_waits_for(three, capfd):
    """On stderr, while it waits: what callbacks print on stdout stays as it is."""
    three.kill("n3")
    seen = []
    made = action("aether_quorum_check", require="complete", timeout=3, **told(three))
    say = made._progress
    made._progress = lambda line: (say(line), seen.append(capfd.readouterr()))
    assert made.run(task_vars={})["failed"]
    assert seen and all(shown.err == "    Waiting for n3 to be healthy.\n" for shown in seen), seen
    assert all(shown.out == "" for shown in seen)
