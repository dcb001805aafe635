# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs an operation as Ansible does: in its action plugin, or as a module."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from importlib import import_module
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import pytest
from ansible.module_utils.common.parameters import PASS_VARS
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.pragmatica.aether.plugins.module_utils.api.redaction import scrubbed
from simrc4.world import SECRET

from support.hosts.modules import call

ROOT = Path(__file__).resolve().parents[3]
PLUGINS = "ansible_collections.pragmatica.aether.plugins."
# Before ansible-core 2.21, every result has the module's arguments.
WITH_INVOCATION = {"_ansible_inject_invocation": True} if "inject_invocation" in PASS_VARS else {}


def module(name, /, check_mode=False, environ=None, stub=None, **options):
    """Run a module as a program of its own, and return its exit code and its answer.

    ``stub``: a folder that its imports come from first.
    """
    given = json.dumps(
        {"ANSIBLE_MODULE_ARGS": dict(options, _ansible_check_mode=check_mode, **WITH_INVOCATION)}
    )
    path = [str(stub)] if stub else []
    done = subprocess.run(
        [sys.executable, "-m", PLUGINS + "modules." + name],
        input=given,
        capture_output=True,
        text=True,
        env=dict(
            os.environ,
            PYTHONPATH=os.pathsep.join([*path, str(ROOT / ".dev" / "collections")]),
            **(environ or {}),
        ),
    )
    assert len(done.stdout.strip().splitlines()) == 1, (done.stdout, done.stderr)
    return done.returncode, as_shown(json.loads(done.stdout))


def as_shown(answer):
    """Since ansible-core 2.22 a module names its secrets, and the controller hides them."""
    return scrubbed(answer, answer.pop("_ansible_new_secrets", []))


def shipped(name, /, environ=None, **options):
    """The same as ``module``, without a program of its own."""
    with mock.patch.dict(os.environ, environ or {}):
        code, answer = call(name, **WITH_INVOCATION, **options)
    return code, as_shown(answer)


def action(
    module_name,
    /,
    check_mode=False,
    environ=None,
    transport="ssh",
    delegate_to=None,
    async_val=0,
    **options,
):
    """The action plugin of a task, with a connection of this transport."""
    task = SimpleNamespace(
        action="pragmatica.aether." + module_name,
        args=options,
        async_val=async_val,
        check_mode=check_mode,
        environment=[environ or {}],
        delegate_to=delegate_to,
        run_once=False,
    )
    connection = SimpleNamespace(
        transport=transport,
        become=object(),
        _shell=SimpleNamespace(tmpdir="/nowhere", env_prefix=lambda **_environment: ""),
        option_definitions={},
    )
    made = import_module(PLUGINS + "action." + module_name).ActionModule(
        task, connection, None, None, Templar(loader=DataLoader())
    )
    made.shipped = []
    made._execute_module = lambda _module, **how: made.shipped.append(how) or {"changed": False}
    return made


def inside(name, /, **options):
    """(exit code, answer) of the same on the controller."""
    made = action(name, **options)
    answer = made.run(task_vars={})
    assert made.shipped == []
    return int(answer.get("failed", False)), answer


WAYS = pytest.mark.parametrize("through", [shipped, inside])


def told(cluster):
    return {
        "endpoints": cluster.endpoint_list(),
        "cluster_secret": SECRET,
        "connect_timeout": 0.5,
        "read_timeout": 0.7,
    }
