# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts without internet access, whose Python is 3.9 and has no library."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.request import Request, urlopen

import pytest
from lab import ROOT, Lab

sys.path.insert(0, str(ROOT / "tests" / "tools"))
from environments import python

THREE = ["n1", "n2", "n3"]
KEY = "key-of-the-operators-4711"
PYTHON = "/opt/python/python"
# A Python that was built elsewhere looks for its own library there.
STARTER = '#!/bin/sh\nLD_LIBRARY_PATH=/opt/python/lib exec /opt/python/bin/python3.9 "$@"\n'
UNUSED = shutil.ignore_patterns("site-packages", "test", "config-3*", "*.opt-?.pyc", "*.a")
SILENT_REPOSITORY = """
systemd-run --unit repository python3 -c \
  'import socket, time; s = socket.create_server(("127.0.0.1", 81)); time.sleep(600)'
rm -f /etc/apt/sources.list.d/* /etc/apt/apt.conf.d/*prox*
echo 'deb [trusted=yes] http://127.0.0.1:81/ ./' > /etc/apt/sources.list
"""


def copy_python(root):
    """Put the interpreter and its standard library into the file system of a host."""
    ask = [python("3.9"), "-c", "import sys; print(sys.base_prefix, end='')"]
    source, target = Path(subprocess.check_output(ask, text=True)), root / "opt/python"
    shutil.copytree(source / "lib/python3.9", target / "lib/python3.9", ignore=UNUSED)
    (target / "bin").mkdir()
    for file in (source / "bin/python3.9", *source.glob("lib/libpython3.9.so.*")):
        shutil.copy2(file, target / file.relative_to(source))
    (target / "python").write_text(STARTER)
    (target / "python").chmod(0o755)


@pytest.fixture(scope="module")
def bare(tmp_path_factory):
    options = {"time_factor": 0.2, "formation": "ok", "secret": "correct horse battery staple"}
    with Lab("f-bare", THREE, tmp_path_factory.mktemp("bare"), online=False, **options) as lab:
        for host in THREE:
            copy_python(lab.pool.path / host / "root")
        lab.variables = {
            "aether_keeper": True,
            "aether_keeper_python": PYTHON,
            "aether_api_key": KEY,
            "aether_api_keys": [{"key": KEY, "name": "operators", "role": "ADMIN"}],
        }
        yield lab


def test_the_wait_for_a_package_ends_and_says_so(bare):
    bare.pool.exec("n1", "sh", "-ec", SILENT_REPOSITORY)
    role = {"include_role": {"name": "pragmatica.aether.aether_install", "tasks_from": "packages"}}
    play = bare.play_of([{**role, "vars": {"aether__packages": ["demo"]}}], "n1")
    result = bare.play(play, THREE, ok=False, aether_package_timeout=3)
    assert "n1 installs demo if needed. The playbook waits at most 3 s." in result.text
    assert "demo: Its package manager has not finished within 3 s" in result.text, result.tail()


def test_keepers_save_and_restore_with_tls_and_a_key(bare):
    def ask(method, path, body=None):
        request = Request(bare.url("n1") + path, body, {"X-API-Key": KEY}, method=method)
        with urlopen(request, timeout=5, context=bare.context) as response:
            return json.load(response)

    bare.pool.fault("cut1", ["n1"], ["n2"], tcp=9186)
    site = bare.play("site", THREE)
    assert "WARNING n1: The keeper port 9186/tcp of n2" in site.text, site.tail()
    assert "is not saved" not in site.text, site.tail()
    bare.pool.heal()
    ask("POST", "/api/logging/levels", b'{"logger": "org.example", "level": "DEBUG"}')
    bare.wait(lambda: bare.has_saved("DEBUG", *THREE), "every host to save the state")
    preflight = bare.play("preflight", THREE)
    assert "9186" not in preflight.text, preflight.tail()

    # A play restores with a module on a host that has the state.
    for host in THREE:
        bare.pool.exec(host, "systemctl", "stop", "aether-keeper", "aether")
    bare.play("site", THREE, ansible_python_interpreter=PYTHON)
    assert ask("GET", "/api/logging/levels") == {"org.example": "DEBUG"}
