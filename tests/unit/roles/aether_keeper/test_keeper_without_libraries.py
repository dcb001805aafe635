# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The keeper as its unit starts it, on the oldest Python of a host and on the present one."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from base64 import b64decode
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    read_environment,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.saving.blueprint_files import (
    as_note,
    note_of,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.program_files import (
    keeper_files,
)
from simrc4.free_ports import free_ports
from simrc4.world import SECRET
from support.files.stored_states import members, write
from support.hosts.keeper_hosts import SHOP, TOML

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "tools"))
from environments import python

pytestmark = pytest.mark.processes

KEY = "key-of-the-keeper-4711"
# The API shows only the slices. For the rest, the keeper has to read TOML.
BLUEPRINT = TOML + "[config]\nnames = ['a', 'b']\n"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    tls = "[cluster]\ntls = true\n[tls]\nauto_generate = true\n"
    with members(tmp_path_factory.mktemp("members"), toml=tls) as made:
        made.environ = {"AETHER_API_KEYS": f"{KEY}:keeper::ADMIN"}
        made.start_all()
        assert made.url("n1").startswith("https:")
        write(made, "/config", {"key": note_of(SHOP), "value": as_note(BLUEPRINT)})
        write(made, "/blueprints", BLUEPRINT)
        yield made


def install(folder, interpreter, cluster):
    """Write the keeper's files below the folder, and return its command and environment."""
    variables = {
        "aether_cluster_name": "shop",
        "aether_keeper_listen": "127.0.0.1",
        "aether_keeper_port": free_ports()[1],
        "aether_keeper_python": interpreter,
        "aether_keeper_api_key": KEY,
        "aether_cluster_secret": SECRET,
        "aether_tls": True,
    }
    listed = [{"id": n, "endpoint": e} for n, e in zip(cluster.ids, cluster.endpoint_list())]
    written = keeper_files(variables, listed, "n1")
    files = {Path(file["path"]).name: text_of(file) for file in written}
    config = json.loads(files["keeper.json"])
    for name in ("folder", "jars", "jar", "maintenance", "lock", "node_run"):
        config[name] = str(folder / name)
    for name in ("folder", "etc"):
        (folder / name).mkdir()
    (folder / "etc/keeper.json").write_text(json.dumps(config))
    for archive in filter(None, (file.get("archive") for file in written)):
        ZipFile(BytesIO(b64decode(archive))).extractall(folder / "opt")
    program = folder / "opt/aether_keeper.py"
    *command, _program, _config = re.findall("ExecStart=(.*)", files["aether-keeper.service"])[
        0
    ].split()
    return [*command, program, folder / "etc/keeper.json"], read_environment(files["secrets.env"])


@pytest.mark.parametrize("version", ["3.9", "present"])
def test_it_saves_a_whole_blueprint_over_tls_with_a_key(cluster, tmp_path, version):
    command, environment = install(
        tmp_path, sys.executable if version == "present" else python(version), cluster
    )
    assert "-S" in command, "it would see the libraries of this machine"

    def is_saved():
        assert keeper.poll() is None, "the keeper has ended"
        files = tmp_path.glob("folder/shop-*[0-9]/blueprints/*")  # not one that it still writes
        return [file.read_text() for file in files][-1:] == [BLUEPRINT]

    with subprocess.Popen(command, env=environment) as keeper:
        try:
            cluster.until(is_saved, 3000.0)
        finally:
            keeper.kill()
