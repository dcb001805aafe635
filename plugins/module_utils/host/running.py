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
from typing import Any

from ..api.redaction import is_secret_option
from ..basics.errors import Data, with_code
from .machine import read_text
from .notes import RUNNING, USED_IDS
from .process import DELETED, jar_in
from .shared_file import own_lines
from .unit import MARK, UNIT, Unit, drop_ins, foreign, is_foreign, main_process

NOT_OURS = (
    "the collection has not written %s. The play adopt takes over a cluster that was installed by"
    " hand. If no node needs such a file, move it away."
)
SECRET_ARGUMENT = re.compile(r"((?:secret|passw|token|key)[\w.-]*=).+", re.I)
SECRET_OPTIONS = "secrets.options"  # of Java, which reads them with @FILE
# What a process gets at its start. In each, the collection's lines stand between markers.
ENVIRONMENT_FILES = ("aether.env", "secrets.env", SECRET_OPTIONS)


def what_runs(given: Mapping[str, Any], unit: Unit) -> Data:
    """These results of aether_host_info. ``given``: its options. ``unit``: from systemd."""
    service, folder, process = given["service"], given["config_dir"], main_process(unit)
    toml, shared = folder + "/aether.toml", [folder + "/" + name for name in ENVIRONMENT_FILES]
    command, secret = process.command, process.environment.get("AETHER_CLUSTER_SECRET")
    settings = drop_ins(service)
    used = [UNIT % service, toml, *shared, *(one["path"] for one in settings if one["environment"])]
    texts = {toml: read_text(toml), **{path: own_lines(read_text(path)) for path in shared}}
    return {
        "foreign": foreign(UNIT % service, unit["FragmentPath"], toml),
        "command": without_secrets(command),
        "running_jar": process.open_file(jar_in(command))[1].removesuffix(DELETED),
        "last_id": "".join(read_text(given["data_dir"] + "/" + USED_IDS).split()[-1:]),
        "drop_ins": settings,
        "digests": {path: digest(text) for path, text in texts.items()},
        "secret_digest": digest(secret) if secret else "",
        "changed_since_start": newer(used, given["data_dir"] + "/" + RUNNING) if command else [],
    }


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


def newer(paths: Iterable[str], than: str) -> list[str]:
    """Those that were written after the file ``than``."""
    found = []
    for path in paths:
        with suppress(OSError):
            if os.path.getmtime(path) > os.path.getmtime(than):
                found.append(path)
    return found


def without_secrets(command: Iterable[str]) -> list[str]:
    words = (f"{w.partition('=')[0]}=***" if is_secret_option(w) else w for w in command)
    return [SECRET_ARGUMENT.sub(r"\1***", word) for word in words]


def digest(text: str) -> str:
    return hashlib.sha256(text.encode("utf-8")).hexdigest()
