# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node is closed and encrypted by default, and a plan says what that changes."""

import tomllib

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api.admin_key import (
    admin_key,
    viewer_key,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.needs import (
    Route,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.plan import (
    Start,
    Step,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members.plan import (
    client_effects,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NodeFiles,
    node_findings,
)

SECRET = "a secret of the cluster"
SMALLEST = {"aether_cluster_secret": SECRET}
ADMIN = {"key": "the-key-of-an-admin", "name": "ops", "role": "ADMIN"}
VIEWER = {"key": "the-key-of-a-viewer", "name": "dashboard"}
STEP = MemberStep(Step("n1", "form", start=Start(entries=("n1:a:8090", "n2:b:8090", "n3:c:8090"))))
PASSWORD = {"database": {"async_url": "postgresql://db/shop", "password": "sesame-street"}}


def files_of(**variables):
    files = NodeFiles({**SMALLEST, **variables}, STEP).service()["files"]
    return {file["path"]: file for file in files}


def findings_of(**variables):
    names = ["n1", "n2", "n3"]
    return " ".join(node_findings({**SMALLEST, **variables}, names))


def test_the_secret_alone_switches_on_tls_and_keys():
    toml = tomllib.loads(text_of(files_of()["/etc/aether/aether.toml"]))
    assert toml["cluster"]["tls"] is True
    assert toml["app-http"]["security_mode"] == "api-key"
    assert findings_of() == ""


def test_only_two_closed_files_have_the_secret_and_the_keys():
    files = files_of(aether_api_keys=[ADMIN, VIEWER])
    secrets = (SECRET, admin_key(SECRET), viewer_key(SECRET), ADMIN["key"], VIEWER["key"])
    holding = {path for path in files if any(one in text_of(files[path]) for one in secrets)}
    assert holding == {"/etc/aether/cluster-secret", "/etc/aether/api-keys"}
    assert {files[path]["mode"] for path in holding} == {"0640"}
    assert text_of(files["/etc/aether/api-keys"]).split(";") == [
        f"{admin_key(SECRET)}:cluster-admin:service:ADMIN",
        f"{viewer_key(SECRET)}:cluster-viewer:service:VIEWER",
        "the-key-of-an-admin:ops:service:ADMIN",
        "the-key-of-a-viewer:dashboard:service:VIEWER",
    ]


@pytest.mark.parametrize(
    "name", ["AETHER_API_KEYS", "AETHER_API_KEY", "AETHER_CLUSTER_SECRET", "AETHER_API_KEYS_FILE"]
)
def test_a_variable_with_a_secret_is_refused(name):
    assert f"aether_extra_env has {name}," in findings_of(aether_extra_env={name: "x" * 20})


def test_public_access_is_refused_with_keys():
    assert findings_of(aether_app_access="public") == ""
    refusal = findings_of(aether_app_access="public", aether_api_keys=[ADMIN])
    assert "would open the management API" in refusal


@pytest.mark.parametrize(
    ("variables", "is_readable"),
    [
        ({}, False),
        ({"aether_api_keys": [ADMIN]}, False),
        ({"aether_api_keys": [ADMIN, VIEWER]}, True),
        ({"aether_api_keys": [ADMIN, {**VIEWER, "role": "OPERATOR"}]}, True),
        ({"aether_app_access": "public"}, True),
    ],
)
def test_a_password_is_named_if_a_weaker_caller_can_read_it(variables, is_readable):
    node = NodeFiles({**SMALLEST, "aether_config": PASSWORD, **variables}, STEP)
    assert node.readable_passwords() == (["database.password"] if is_readable else [])


def test_only_routes_without_a_security_of_their_own_get_closed():
    securities = ("PUBLIC", "UNSPECIFIED", "AUTHENTICATED", "ROLE:admin")
    routes = [Route("GET", f"/{security}", security) for security in securities]
    assert client_effects.routes_needing_a_key(routes) == ["GET /UNSPECIFIED"]


def test_the_balancer_gets_a_line_for_each_member_only_when_tls_begins():
    sockets = [("n1", "10.0.0.11:8070")]
    assert client_effects.balancer_lines(True, True, sockets) == []
    line = client_effects.balancer_lines(False, True, sockets)[-1]
    assert line.startswith("  server n1 10.0.0.11:8070 ssl verify required")
