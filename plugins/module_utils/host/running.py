# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What really runs on this host, and which files decide that. Runs on the host.

The result is compared with the inventory in operations/members/comparison.py.
"""

from __future__ import annotations

import hashlib
import os
import re
from base64 import b64decode
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..basics.errors import Data, with_code
from .machine import read_text
from .service import SECRET_ARGUMENT, Unit, opened
from .shared_file import own_lines

# Every release has begun its units and configurations with these words.
MARK = "# Managed by the collection pragmatica.aether."
UNIT = "/etc/systemd/system/%s.service"
# Of two drop-ins with one name, that in the earlier folder counts (systemd.unit).
UNIT_FOLDERS = (
    "/etc/systemd/system.control",
    "/run/systemd/system.control",
    "/etc/systemd/system",
    "/run/systemd/system",
    "/usr/local/lib/systemd/system",
    "/usr/lib/systemd/system",
)
NOT_OURS = (
    "the collection has not written %s. The play adopt takes over a cluster that was installed by"
    " hand. If no node needs such a file, move it away."
)
FENCE = "replaced.conf"  # the collection's only drop-in
USED_IDS = "used-ids"  # in the node's folder: each id that may start only once, and has
SETTING = re.compile(r"^[ \t]*(\w+)[ \t]*=[ \t]*(.*?)[ \t]*$", re.M)
WORD = re.compile(r"""(?:"(?:\\.|[^"\\])*"|'[^']*'|\S)+""")
VARIABLE = re.compile(r"""["']?([A-Za-z_]\w*)=""")
SECRET = re.compile(r"(?:^|\0)AETHER_CLUSTER_SECRET=([^\0]+)")
ENVIRONMENT_FILES = ("aether.env", "secrets.env")


def what_runs(given: Mapping[str, Any], unit: Unit) -> Data:
    """These results of aether_host_info. ``given``: its options. ``unit``: from systemd."""
    service, folder, pid = given["service"], given["config_dir"], unit["MainPID"]
    toml, shared = folder + "/aether.toml", [folder + "/" + name for name in ENVIRONMENT_FILES]
    line = read_text("/proc/%s/cmdline" % pid)
    command = line.rstrip("\0").split("\0") if line else []
    settings = drop_ins(service)
    used = [UNIT % service, toml, *shared, *(one["path"] for one in settings if one["environment"])]
    texts = {toml: read_text(toml), **{path: own_lines(read_text(path)) for path in shared}}
    return {
        "foreign": foreign(UNIT % service, unit["FragmentPath"], toml),
        "command": without_secrets(command),
        "running_jar": running_jar(pid, command),
        "last_id": "".join(read_text(given["data_dir"] + "/" + USED_IDS).split()[-1:]),
        "drop_ins": settings,
        "digests": {path: digest(text) for path, text in texts.items()},
        "secret_digest": secret_digest(pid),
        # The unit writes this file when the node starts.
        "changed_since_start": newer(used, given["data_dir"] + "/.running") if command else [],
    }


def secret_digest(pid: str) -> str:
    """Of the cluster secret that the process runs with. Empty without one."""
    found = SECRET.search(read_text("/proc/%s/environ" % pid))
    return digest(found[1]) if found else ""


def is_foreign(path: str) -> bool:
    """Whether there is a file that the collection has not written.

    An empty file has nothing to lose. A file that cannot be read may be anybody's.
    """
    if not os.path.isfile(path) or not os.path.getsize(path):
        return False
    return not any(line.startswith(MARK) for line in read_text(path).splitlines())


def foreign(own_unit: str, loaded_unit: str, toml: str) -> list[str]:
    """The unit and the configuration, if others have written them.

    ``loaded_unit``: where systemd has found the service, such as in /usr/lib. A unit of the
    collection would hide that one.
    """
    units = [path for path in [own_unit if os.path.exists(own_unit) else loaded_unit] if path]
    found = [path for path in units if is_foreign(path)]
    text = read_text(own_unit)
    is_unused = text and not found and "--config=" not in text  # with the runbook's API
    return found + ([toml] if is_foreign(toml) and not is_unused else [])


def overwritten(files: Iterable[Mapping[str, Any]]) -> list[str]:
    """Foreign files where these, of aether_service, have a unit or configuration of ours."""
    ours = [file["path"] for file in files if text_of(file).startswith(MARK)]
    return [path for path in ours if is_foreign(path)]


def text_of(file: Mapping[str, Any]) -> str:
    return file.get("content") or b64decode(file.get("secret_content") or "").decode("utf-8")


def refuse_foreign(module: Any, paths: Sequence[str]) -> None:
    """Let the module fail if there are any."""
    if paths:
        text = "No changes were made on this host: " + NOT_OURS % " and ".join(paths)
        module.fail_json(msg=with_code(text, "not_ours"), foreign=paths)


def drop_ins(service: str, folders: Sequence[str] = UNIT_FOLDERS) -> list[Data]:
    """The drop-ins of the service, as they are on the disk: they count from the next start."""
    parts = service.split("-")
    beginnings = ["-".join(parts[:count]) + "-" for count in range(len(parts) - 1, 0, -1)]
    own = [name + ".service.d" for name in (service, *beginnings)]
    places = [Path(folder, name) for folder in folders for name in own]
    places += [Path(folder, "service.d") for folder in folders]
    by_name: dict[str, Path] = {}
    for place in places:
        for path in place.glob("*.conf"):
            by_name.setdefault(path.name, path)
    return [_drop_in(str(path)) for name, path in sorted(by_name.items()) if name != FENCE]


def _drop_in(path: str) -> Data:
    """What it sets. Values may be secrets, so only those of User and Group are told."""
    lines = [line for line in read_text(path).splitlines() if line.lstrip()[:1] not in ("#", ";")]
    settings = SETTING.findall("\n".join(lines).replace("\\\n", " "))
    words = [
        word for key, value in settings if key == "Environment" for word in WORD.findall(value)
    ]
    names = [found[1] for found in map(VARIABLE.match, words) if found]
    for key, value in settings:
        if key == "EnvironmentFile" and value:
            names += [name for name, _value in SETTING.findall(read_text(value.lstrip("-")))]
    last = dict(settings)
    return {
        "path": path,
        "sets": sorted(last),
        "environment": sorted(set(names)),
        "user": last.get("User", ""),
        "group": last.get("Group", ""),
    }


def running_jar(pid: str, command: Sequence[str]) -> str:
    """The JAR that the process has open. The link in its command may lead elsewhere by now."""
    if "-jar" not in command[:-1]:
        return ""
    name = os.path.basename(command[command.index("-jar") + 1])
    targets = (target.replace(" (deleted)", "") for _path, target in opened(pid))
    return next((target for target in targets if os.path.basename(target) == name), "")


def newer(paths: Iterable[str], than: str) -> list[str]:
    """Those that were written after the file ``than``."""
    found = []
    for path in paths:
        with suppress(OSError):
            if os.path.getmtime(path) > os.path.getmtime(than):
                found.append(path)
    return found


def without_secrets(command: Iterable[str]) -> list[str]:
    return [SECRET_ARGUMENT.sub(r"\1***", word) for word in command]


def digest(text: str) -> str:
    return hashlib.sha256(text.encode("utf-8")).hexdigest()
