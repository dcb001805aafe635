# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of the keeper and of the exporter: their program, configuration, secrets and unit."""

from __future__ import annotations

import json
import os
import re
import tomllib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from importlib.util import resolve_name
from pathlib import Path, PurePosixPath
from typing import Any

from ansible.plugins.loader import lookup_loader

from ...module_utils.api.minting import KEEPERS_LIFE, for_a_host
from ...module_utils.basics.errors import Data
from ...module_utils.host.maintenance import MARK
from ...module_utils.host.state_folder import unit_lines
from ...module_utils.host.systemd import plain_value
from ...module_utils.host.written_files import pack
from ..ansible_compat.variables import loader_of
from ..hosts.disks import jar_folder_of
from ..inventory.cluster import Inventory, Member, members
from ..inventory.variables import EMPTY, ROOT, Variables, value_of
from .node_files import secret_file, secrets
from .units import EXPORTER as EXPORTER_UNIT
from .units import KEEPER as KEEPER_UNIT
from .units import UNIT, unit

SHARED = ROOT / "plugins" / "module_utils"
KEEPER = ROOT / "roles" / "aether_keeper" / "files" / "aether_keeper.py"
EXPORTER = ROOT / "roles" / "aether_monitoring" / "files" / "aether_exporter.py"
IMPORT = re.compile(r"^ *from ([\w.]+) import (\([^)]*\)|.*)", re.M)
JSON: Any = {"indent": 4, "sort_keys": True}
MINTED = "AETHER_MINTED_CERTIFICATES"
CERTIFICATES = {"ca_path": "ca.pem", "client_cert": "client.pem", "client_key": "client.key"}


def program_files(program: Path) -> dict[str, str]:
    """The folder of the program, and what it imports of module_utils, as ``aether``.

    No more than that: ansible-core searches each character of a module's options for secrets.
    """
    own = {str(path.relative_to(program.parent)): path for path in program.parent.rglob("*.py")}
    files = {"aether/%s" % path.relative_to(SHARED): path for path in SHARED.rglob("*.py")} | own
    texts: dict[str, str] = {}
    waiting = [*own, *(name for name in files if name.endswith("/__init__.py"))]
    for name in waiting:  # grows by what each file imports
        if name in files and name not in texts:
            texts[name] = files[name].read_text(encoding="utf-8")
            waiting += _imported(name, texts[name])
    return dict(sorted(texts.items()))


def _imported(name: str, text: str) -> Iterator[str]:
    """Paths of the files that a file may import. ``name``: its own path."""
    folder = ".".join(PurePosixPath(name).parts[:-1])
    for module, names in IMPORT.findall(text):
        package = resolve_name(module, folder).replace(".", "/")
        yield "%s.py" % package
        yield from ("%s/%s.py" % (package, n) for n in re.findall(r"\w+", names))


def toml_reader() -> dict[str, str]:
    """The controller's tomllib, which is pure Python, for hosts with Python 3.9 or 3.10."""
    sources = sorted(Path(tomllib.__file__).parent.glob("*.py"))
    return {f"tomli/{path.name}": path.read_text(encoding="utf-8") for path in sources}


def options_of(cluster: Sequence[Member], api: str) -> Data:
    """How the program reaches the members. ``cluster``: the members, from the inventory."""
    return {
        "endpoints": [member["endpoint"] for member in cluster],
        "members": [member["id"] for member in cluster],
        "api": api,
    }


def keeper_files(variables: Variables, cluster: Sequence[Member], me: str) -> list[Data]:
    """``variables``: those of the host. ``me``: the id of its node."""

    def of(name: str) -> Any:
        return value_of("aether_" + name, variables)

    service, node = of("keeper_service_name"), of("service_name")
    folder, copy, program = of("keeper_dir"), of("state_copy"), "/opt/" + service
    copy_command = copy if " " in copy else ""  # its arguments may have a password
    config = {
        "member": me,
        "cluster": of("cluster_name"),
        "folder": folder,
        "copy": "" if copy_command else copy,
        "jars": jar_folder_of(variables),
        "user": of("user"),
        "restore": of("restore") == "auto",
        "versions": of("keeper_versions"),
        "jar": of("install_dir") + "/current/aether-node.jar",
        "maintenance": "%s/%s" % (of("install_dir"), MARK),
        "lock": of("lock_path"),
        "node_run": "/run/systemd/units/invocation:%s.service" % node,
        "start_environment": "/run/%s/start.env" % node,
        "listen": of("keeper_listen"),
        "port": of("keeper_port"),
        "options": options_of(cluster, of("api")),
    }
    uses_tls = any("https:" in member["endpoint"] for member in cluster)
    # Without a key of its own, the keeper may need the one that follows from the secret.
    secret = of("cluster_secret") if of("tls") or not of("keeper_api_key") else ""
    own_secrets = secrets(
        AETHER_API_KEY=of("keeper_api_key"),
        AETHER_CLUSTER_SECRET=secret,
        AETHER_STATE_COPY=" ".join(copy_command.splitlines()),
        **{MINTED: for_a_host(secret, KEEPERS_LIFE) if secret and uses_tls else ""},
    )
    prepare = "%s -I %s/keeper/make_folder.py" % (of("keeper_python"), program)
    folders = unit_lines(folder, service, prepare)
    if copy.startswith("/"):
        folders += "\nReadWritePaths=-%s" % plain_value(copy.split()[0], "aether_state_copy")
    if of("user_group"):  # to read the JARs
        folders += "\nSupplementaryGroups=%s" % plain_value(of("user_group"), "aether_user_group")
    needed = [config["jars"], of("install_dir"), folder, program, "/etc/" + service]
    if not any(PurePosixPath(path).is_relative_to(of("config_dir")) for path in needed):
        folders += "\nInaccessiblePaths=-%s" % plain_value(of("config_dir"), "aether_config_dir")
    return [
        {"path": program, "archive": pack(program_files(KEEPER) | toml_reader())},
        {"path": "/etc/%s/keeper.json" % service, "content": json.dumps(config, **JSON)},
        {**secret_file(f"/etc/{service}/secrets.env", own_secrets), "random_variable": MINTED},
        {"path": UNIT % service, "content": unit(KEEPER_UNIT, variables, folders=folders)},
    ]


def exporter_files(
    variables: Variables,
    hostvars: Any,
    groups: Mapping[str, Sequence[str]],
    group: str,
    certificates: Sequence[str] | None = None,
) -> list[Data]:
    """``group``: that of the cluster. What ``variables`` lack is as for the plays.

    ``certificates``: the texts of aether_monitoring_ca_path, aether_monitoring_client_cert and
    aether_monitoring_client_key, without those that are not set. By default they are read here.
    """
    inventory = Inventory({"hostvars": hostvars, "groups": groups, "aether_group": group})
    cluster, node = members(hostvars, inventory.hosts), inventory.nodes[0]
    keeper_port = value_of("aether_keeper_port", node) if value_of("aether_keeper", node) else 0
    defaults: Data = {"api": "auto", "api_key": os.environ.get("AETHER_API_KEY", "")}
    defaults.update(inventory.access(), keeper_port=keeper_port)

    def of(name: str) -> Any:
        value = value_of("aether_monitoring_" + name, variables)
        return defaults.get(name, value) if value in EMPTY else value

    folder, owner = of("config_dir"), {"owner": of("user"), "group": of("user")}
    paths = {o: "%s/%s" % (folder, name) if of(o) else "" for o, name in CERTIFICATES.items()}
    if certificates is None:
        certificates = texts_of(filter(None, map(of, CERTIFICATES)), hostvars)
    options = {**options_of(cluster, of("api")), **paths, "retired": inventory.retired()}
    config = {name: of(name) for name in ("cluster", "listen", "port", "keeper_port", "timeout")}
    written = filter(None, paths.values())
    python = of("venv") + "/bin/python" if of("venv") else of("python")
    text = unit(EXPORTER_UNIT, {**variables, "aether_monitoring_python": python})
    return [
        {"path": of("dir"), "archive": pack(program_files(EXPORTER))},
        {
            "path": folder + "/exporter.json",
            "content": json.dumps({**config, "options": options}, **JSON),
        },
        {"path": UNIT % of("service_name"), "content": text},
        secret_file(
            folder + "/secrets.env",
            secrets(AETHER_API_KEY=of("api_key"), AETHER_CLUSTER_SECRET=of("cluster_secret")),
        ),
        *({**secret_file(path, text), **owner} for path, text in zip(written, certificates)),
    ]


def texts_of(paths: Iterable[str], hostvars: Any) -> list[str]:
    """Those of files on the controller. Files of ansible-vault are decrypted in memory.

    A path is relative to the working folder, as for the other plays, or to the playbook.
    """
    paths = [os.path.realpath(path) if os.path.isfile(path) else path for path in paths]
    lookup = lookup_loader.get("ansible.builtin.file", loader=loader_of(hostvars))
    return list(lookup.run(paths, {}, rstrip=False))
