# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Simulated members whose slices answer requests, and deployments to them."""

from __future__ import annotations

import contextlib

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.applications import (
    deploy,
)
from simnode.testing import SimCluster

from support.files.slice_jars import slice_jar
from support.hosts.disks import LocalDisks, run, start

SHOP = 'id = "org.example:shop:%s"\n\n[[slices]]\nartifact = "org.example:cart:%s"\n'
ROUTES = [("GET", "/cart/count", "public")]
# As the product logs it, on several lines.
FAILED = """Schema migration failed (transient) for 'database': no connection — retrying in 5s (1/3)
Schema migration failed (permanent) for 'database': Schema migration FAILED for datasource 'x'.

Cause: syntax error at or near (attempt 1/3).
Classification: PERMANENT — automatic retry will not help.
"""
QUICK = {"min_healthy_time": 0.6, "revert_after": 0.4, "healthy_deadline": 5.0}


@contextlib.contextmanager
def members(folder, order='"local", "builtin"', **switches):
    """``order``: of an earlier release, if ``builtin`` stands first."""
    with SimCluster(3, **switches) as cluster:
        cluster.disks = LocalDisks(folder, cluster.ids)
        start(cluster, cluster.disks, order)
        yield cluster


def release(cluster, folder, version, resources=(), **options):
    """Build and release a version of the blueprint and its only slice."""
    slice_jar(folder / ("cart-%s.jar" % version), "org.example:cart:" + version, resources, ROUTES)
    file = folder / "shop.toml"
    file.write_text(SHOP % (version, version))
    given = {"src": str(file), "check_path": "/cart/count", **QUICK, **options}
    return run(deploy, cluster, getattr(cluster, "disks", None), folder=str(folder), **given)


def failure(cluster, folder, version, *args, **options):
    with pytest.raises(AetherError) as error:
        release(cluster, folder, version, *args, **options)
    return error.value
