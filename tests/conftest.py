# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prepares what the tests need, so that pytest works in a fresh clone and without any variable."""

from __future__ import annotations

import gc
import os
import sys
from contextlib import suppress
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

ROOT = Path(__file__).resolve().parent.parent
COLLECTIONS = ROOT / ".dev" / "collections"


def link(place, target):
    place.parent.mkdir(parents=True, exist_ok=True)
    with suppress(FileExistsError):
        place.symlink_to(os.path.relpath(target, place.parent))


def make_importable():
    link(COLLECTIONS / "ansible_collections" / "pragmatica" / "aether", ROOT)
    link(ROOT / ".dev" / "programs" / "aether", ROOT / "plugins" / "module_utils")  # for the type checker
    folders = ("contract", "tree", "plays", "gates", "sandbox", "sandbox/compiled", "sandbox/node", "tools")
    for path in (COLLECTIONS, ROOT / "tests", *(ROOT / "tests" / folder for folder in folders)):
        if str(path) not in sys.path:
            sys.path.insert(0, str(path))
    pytest.register_assert_rewrite("support")


make_importable()  # now, because pytest reads the other conftest.py files before it configures


@pytest.hookimpl(tryfirst=True)
def pytest_cmdline_main(config):
    """A pytest without files uses all cores, unless -n says otherwise."""
    is_whole_run = config.args_source != config.ArgsSource.ARGS and not hasattr(config, "workerinput")
    if is_whole_run and config.option.numprocesses is None:
        config.option.numprocesses = "auto"


@pytest.hookimpl(wrapper=True, optionalhook=True)
def pytest_xdist_auto_num_workers(config):
    """-n auto has one worker more than -n logical, because the gates wait half of their time."""
    cores = yield
    return cores + 1 if config.option.numprocesses == "auto" else cores


def pytest_configure(config):
    import no_filter_here  # noqa: F401
    from compiled_code import keep_compiled_code

    keep_compiled_code()
    gc.set_threshold(50000)  # as in the programs that it starts
    # An editor starts pytest without activating its environment.
    os.environ["PATH"] = os.pathsep.join(dict.fromkeys([os.path.dirname(sys.executable), *os.get_exec_path()]))
    os.environ.setdefault("PYTHONHASHSEED", "0")  # so that each run of a simulated cluster in a worker is the same
    os.environ.setdefault("ANSIBLE_CONFIG", str(ROOT / "ansible.cfg"))
    os.environ.setdefault("ANSIBLE_COLLECTIONS_PATH", str(COLLECTIONS))
    # Ansible loses a local async job where HOME is not the account's home, as in some containers.
    os.environ.setdefault("ANSIBLE_ASYNC_DIR", str(COLLECTIONS.parent / "async"))
    os.environ.setdefault("ANSIBLE_STDOUT_CALLBACK", "ansible.builtin.default")  # tests read its output
    # In a job, the plays write to other places, and warn.
    for name in ("CI", "JENKINS_URL", "TF_BUILD", "KUBERNETES_SERVICE_HOST", "container"):
        os.environ.pop(name, None)
    for plugin in ("quick_tests", "unit_clock", "retries", "without_sandbox"):
        config.pluginmanager.import_plugin(plugin)
    # An example may take long on a busy machine.
    settings.register_profile("patient", settings.default, derandomize=True, deadline=None, suppress_health_check=[HealthCheck.too_slow])
    settings.load_profile("patient")
