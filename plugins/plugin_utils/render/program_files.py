# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The programs of the keeper and of the exporter, and the other files of the keeper."""

from __future__ import annotations

import json
import tomllib
from base64 import b64encode
from collections.abc import Mapping, Sequence
from pathlib import Path, PurePosixPath
from typing import Any

from ...module_utils.api.connection import MINTED
from ...module_utils.api.minting import for_a_host, keeper_identity
from ...module_utils.archive.exchange import IDENTITY
from ...module_utils.basics.errors import Data
from ...module_utils.host.installed.written_files import pack
from ...module_utils.host.notes.maintenance import MARK
from ...module_utils.host.states.state_folder import checked_folder
from ...module_utils.host.system.systemd import PLAIN
from ..collection_version import collection_version
from ..hosts.disks import jar_folder_of
from ..inventory.cluster import Member
from ..inventory.paths import ROOT
from ..inventory.variables import Variables, value_of
from .node_files import secret_file, secrets
from .program import program_files
from .units import UNIT, unit

KEEPER = ROOT / "roles" / "aether_keeper" / "files" / "aether_keeper.py"
EXPORTER = ROOT / "roles" / "aether_monitoring" / "files" / "aether_exporter.py"
JSON: Any = {"indent": 4, "sort_keys": True}


def toml_reader() -> dict[str, str]:
    """The controller's tomllib, which is pure Python, for hosts with Python 3.9 or 3.10."""
    sources = sorted(Path(tomllib.__file__).parent.glob("*.py"))
    return {f"tomli/{path.name}": path.read_text(encoding="utf-8") for path in sources}


def options_of(cluster: Sequence[Member]) -> Data:
    """How the program reaches the members. ``cluster``: the members, from the inventory."""
    return {
        "endpoints": [member["endpoint"] for member in cluster],
        "members": [member["id"] for member in cluster],
    }


def keeper_files(
    variables: Variables,
    cluster: Sequence[Member],
    me: str,
    former_ports: Mapping[str, int] | None = None,
    plain_members: Sequence[str] = (),
) -> list[Data]:
    """``variables``: those of the host. ``me``: the id of its node.

    ``former_ports``: of members that have yet to restart with another management port.
    ``plain_members``: those that have yet to restart with TLS.
    """
    connection = options_of(cluster)
    if former_ports:
        connection["former_ports"] = dict(former_ports)
    if plain_members:
        connection["plain_members"] = list(plain_members)

    def of(name: str) -> Any:
        return value_of("aether_" + name, variables)

    service, node = of("keeper_service_name"), of("service_name")
    folder, copy, program = of("keeper_dir"), of("state_copy"), "/opt/" + service
    # Only the host can tell a folder with a blank from a command, which may have a password.
    hidden_copy = "" if PLAIN.fullmatch(copy) else copy
    config = {
        "member": me,
        "collection": collection_version(),
        "cluster": of("cluster_name"),
        "folder": folder,
        "copy": "" if hidden_copy else copy,
        "jars": jar_folder_of(variables),
        "data": of("data_dir"),
        "user": of("user"),
        "restore": of("restore") == "auto",
        "versions": of("keeper_versions"),
        "jar": of("install_dir") + "/current/aether-node.jar",
        "maintenance": "%s/%s" % (of("install_dir"), MARK),
        "lock": of("lock_path"),
        "service": node,
        "node_run": "/run/systemd/units/invocation:%s.service" % node,
        "listen": of("keeper_listen"),
        "port": of("keeper_port"),
        "options": connection,
    }
    # Also with a key of its own and without aether_tls, because plain ports turn into HTTPS.
    secret = of("cluster_secret")
    own_secrets = secrets(
        AETHER_API_KEY=of("keeper_api_key"),
        AETHER_CLUSTER_SECRET=secret,
        AETHER_STATE_COPY=" ".join(hidden_copy.splitlines()),
        **{MINTED: for_a_host(secret) if secret else ""},
        **{IDENTITY: b64encode(keeper_identity(secret).encode()).decode() if secret else ""},
    )
    needed = [config["jars"], config["data"], of("install_dir"), folder, program, "/etc/" + service]
    needs_config_dir = any(PurePosixPath(path).is_relative_to(of("config_dir")) for path in needed)
    unit_text = unit(
        "aether_keeper/templates/keeper.service.j2",
        variables,
        state_folder=checked_folder(folder),
        copy_path=config["copy"] if copy.startswith("/") else "",
        needs_copy_link=hidden_copy.startswith("/"),
        needs_config_dir=needs_config_dir,
    )
    return [
        {"path": program, "archive": pack(program_files(KEEPER)), "exclusive": True},
        # Else controllers with different Pythons would replace it in turn.
        {"path": program, "archive": pack(toml_reader()), "force": False},
        {"path": "/etc/%s/keeper.json" % service, "content": json.dumps(config, **JSON)},
        {**secret_file(f"/etc/{service}/secrets.env", own_secrets), "random_variable": MINTED},
        {"path": UNIT % service, "content": unit_text},
    ]
