# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""deploy refuses to replace a version unchecked, or at the cost of messages."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from support.clusters.rc4_members import artifact
from support.files.slice_jars import slice_jar, topic_lines

pytestmark = pytest.mark.usefixtures("quick_checks")

ROUTES = [("GET", "/cart/count", "public")]
SUBSCRIBES = topic_lines(subscribes=["messaging.orders"])


@pytest.fixture
def release(cluster, tmp_path):
    def release(version, routes=ROUTES, more=(), **options):
        built = cluster.build(version) | {"check_path": None}
        slice_jar(
            tmp_path / f"cart-{version}.jar", artifact("cart", version), (), routes, more=more
        )
        return cluster.task(deploy, consents=False, **built | options)["msg"]

    release.copies = lambda version: cluster.hosts_with(artifact("cart", version))
    return release


def codes(error):
    return sorted(refusal["code"] for refusal in error.value.data["refusals"])


@pytest.mark.parametrize("check_mode", [True, False])
def test_one_refusal_names_all_with_one_option_that_passes(release, check_mode):
    release("1.0.0", more=SUBSCRIBES)
    with pytest.raises(AetherError) as error:
        release("1.1.0", more=SUBSCRIBES, check_mode=check_mode)
    assert codes(error) == ["lost_messages", "no_check_path"]
    assert release.copies("1.0.0") and not release.copies("1.1.0")
    (option,) = {refusal["option"] for refusal in error.value.data["refusals"]}
    allow = option.removeprefix("aether_deploy_allow=").split(",")
    assert "deployed" in release("1.1.0", more=SUBSCRIBES, allow=allow, check_mode=check_mode)


@pytest.mark.lengthy
@pytest.mark.parametrize(
    "options",
    [{"routes": ()}, {"check_path": "/cart/count"}, {"has_clients": False, "more": SUBSCRIBES}],
    ids=["no_routes", "check_path", "switchover"],
)
def test_what_needs_no_consent(release, options):
    release("1.0.0", **options)
    assert "is deployed" in release("1.1.0", **options)


@pytest.mark.lengthy
def test_the_way_back_is_free_but_not_a_lower_version_that_never_ran(release):
    release("1.0.0", more=SUBSCRIBES)
    release("1.1.0", more=SUBSCRIBES, allow=["lost_messages", "no_check_path"])
    with pytest.raises(AetherError, match="no_check_path"):
        release("0.9.0", more=SUBSCRIBES)
    assert "is deployed" in release("1.0.0", more=SUBSCRIBES)


@pytest.mark.lengthy
def test_a_killed_deployment_is_finished_without_a_second_consent(release, monkeypatch):
    def killed(*_arguments):
        raise KeyboardInterrupt

    release("1.0.0", more=SUBSCRIBES)
    with monkeypatch.context() as patches, pytest.raises(KeyboardInterrupt):
        patches.setattr(deploy.Deployer, "judge", killed)
        release("1.1.0", more=SUBSCRIBES, allow=["lost_messages", "no_check_path"])
    assert "is deployed" in release("1.1.0", more=SUBSCRIBES)
