# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A task is refused, also in check mode, if its API key may not do what the task needs."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    artifact,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.state import settings
from simrc4.testing import Cluster
from support.clusters.fakes import run
from support.files.slice_jars import slice_jar

VIEWER, OPERATOR, ADMIN = "reading-key-000000", "drain-key-00000000", "admin-key-00000000"
LOGGER = "org.example"


@pytest.fixture(scope="module")
def three():
    keys = f"{VIEWER}:a:service:VIEWER;{OPERATOR}:b:service:OPERATOR;{ADMIN}:c:service:ADMIN"
    with Cluster() as made:
        made.form(3, environ={"AETHER_API_KEYS": keys})
        yield made


def refusal(task, cluster, **given):
    with pytest.raises(AetherError) as caught:
        run(task, cluster, check_mode=True, **given)
    return caught.value.message


def test_upload(three, tmp_path):
    name = "org.example:cart:1.0.0"
    slice_jar(tmp_path / "cart.jar", name)
    given = {"artifact": name, "src": str(tmp_path / "cart.jar")}
    assert "the role OPERATOR" in refusal(artifact, three, api_key=VIEWER, **given)
    assert run(artifact, three, check_mode=True, api_key=OPERATOR, **given)["changed"]


def test_a_logging_level_that_stays_needs_no_role(three):
    run(settings, three, api_key=ADMIN, logging={LOGGER: "DEBUG"})
    given = {"logging": {LOGGER: "DEBUG"}, "config": {"app.a": "x"}}
    assert run(settings, three, check_mode=True, api_key=OPERATOR, **given)["changed"]
    given["logging"] = {LOGGER: "INFO"}
    assert "the role ADMIN" in refusal(settings, three, api_key=OPERATOR, **given)
