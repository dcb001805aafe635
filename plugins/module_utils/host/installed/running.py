# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What really runs on this host, and which files decide that. Runs on the host.

The result is compared with the inventory in operations/members/plan/comparison.py.
"""

from __future__ import annotations

import os
import re
from base64 import b64decode
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from ...api.redaction import is_secret_option
from ...basics.errors import Data, with_code
from ...basics.files import read_json
from ..config.description import digest, permissions_of, setting_digests, unit_digests
from ..config.sections import settings_in
from ..jars.node_jar import april_refusal
from ..notes.notes import LAUNCHES, RUNNING, USED_IDS
from ..notes.pending_files import originals
from ..system.machine import read_text
from ..system.process import DELETED, jar_in
from ..system.shared_file import own_lines
from ..system.unit import MARK, UNIT, Unit, UnitFiles, drop_ins, foreign, is_foreign, main_process
from .drop_in_changes import changed_since_note, read_at_start
from .key_files import KEY_FILES, SECRET, with_key_files

NOT_OURS = (
    "the collection has not written %s. It operates only nodes that it has installed. If no node"
    " needs such a file, move it away."
)
SECRET_ARGUMENT = re.compile(r"((?:secret|passw|token|key)[\w.-]*=).+", re.I)
SECRET_OPTIONS = "secrets.options"  # of Java, which reads them with @FILE
# What a process gets at its start. In each, the collection's lines stand between markers.
ENVIRONMENT_FILES = ("aether.env", "secrets.env", SECRET_OPTIONS)
NOTE_ID = "note-id.sh"  # in aether_install_dir; a unit without a launcher runs it


def what_runs(given: Mapping[str, Any], unit: Unit) -> Data:
    """These results of _aether_host_info. ``given``: its options. ``unit``: from systemd."""
    service, folder, process = given["service"], given["config_dir"], main_process(unit)
    toml, shared = folder + "/aether.toml", [folder + "/" + name for name in ENVIRONMENT_FILES]
    command = process.command
    secret = with_key_files(process.environment).get(SECRET)
    settings = drop_ins(service)
    unit_text = read_text(UNIT % service)
    texts = {toml: read_text(toml), **{path: own_lines(read_text(path)) for path in shared}}
    key_files = [f"{folder}/{name}" for name in KEY_FILES.values()]
    texts.update({path: read_text(path) for path in key_files if path in unit_text})
    program = f"{given['install_dir']}/{NOTE_ID}"
    files = [UNIT % service, *texts, *([program] if program in unit_text else [])]
    changed = _changed_since_start(given, files, settings) if command else []
    replaced = _replaced_texts(service, shared) if command else {}
    at_start = {UNIT % service: unit_text, **texts, **replaced}
    if _has_removed_secrets(process.environment, unit_text, settings):
        changed = list(dict.fromkeys([*changed, f"{folder}/secrets.env"]))
    has_tls = settings_in(texts[toml]).get("cluster.tls")
    return {
        "foreign": foreign(UNIT % service, unit["FragmentPath"], toml),
        "command": without_secrets(command),
        "running_jar": process.open_file(jar_in(command))[1].removesuffix(DELETED),
        "last_id": "".join(read_text(given["data_dir"] + "/" + USED_IDS).split()[-1:]),
        "has_had_seat": bool(read_json(given["data_dir"] + "/" + LAUNCHES).get("has_had_seat")),
        "drop_ins": settings,
        "digests": {path: digest(text) for path, text in texts.items()},
        "secret_digest": digest(secret) if secret else "",
        "is_plain": None if has_tls is None else not has_tls,
        "unit_digests": unit_digests(unit_text),
        "setting_digests": {path: setting_digests(path, text) for path, text in at_start.items()},
        "permissions": {
            path: permissions_of(path, given["user"], given["group"]) for path in files
        },
        "changed_since_start": changed,
    }


def _changed_since_start(
    given: Mapping[str, Any], files: Sequence[str], settings: Sequence[Data]
) -> list[str]:
    start_mark = f"{given['data_dir']}/{RUNNING}"
    paths = read_at_start(settings)
    changed_drop_ins = changed_since_note(given["service"], paths)
    if changed_drop_ins is None:
        changed_drop_ins = newer(paths, start_mark)
    return [*newer(files, start_mark), *changed_drop_ins]


def _replaced_texts(service: str, shared: Sequence[str]) -> dict[str, str]:
    """Return what the process has read from those files that role aether_tls has replaced."""
    replaced = originals(service)
    return {
        path: own_lines((replaced[path] or {}).get("content", ""))
        for path in shared
        if path in replaced
    }


def _has_removed_secrets(in_process: Iterable[str], unit: str, settings: Sequence[Data]) -> bool:
    """Whether the process has a secret that no file sets any more. A removed file has no date."""
    in_drop_ins = [name for drop_in in settings for name in drop_in["environment"]]
    in_files = {*UnitFiles({"": unit}).variables(), *in_drop_ins}
    return bool(set(KEY_FILES).intersection(in_process) - in_files)


def overwritten(files: Iterable[Mapping[str, Any]]) -> list[str]:
    """Foreign files where these, of _aether_service, have a unit or configuration of ours."""
    ours = [file["path"] for file in files if text_of(file).startswith(MARK)]
    return [path for path in ours if is_foreign(path)]


def text_of(file: Mapping[str, Any]) -> str:
    return file.get("content") or b64decode(file.get("secret_content") or "").decode("utf-8")


def refuse_foreign(module: Any, paths: Sequence[str]) -> None:
    """Let the module fail if there are any."""
    if paths:
        text = "No changes were made on this host: " + NOT_OURS % " and ".join(paths)
        module.fail_json(msg=with_code(text, "not_ours"), foreign=paths)


def refuse_april(module: Any, releases: Mapping[str, Data]) -> None:
    """Let the module fail if the current one of these installed releases is an April build."""
    if why := april_refusal("No changes were made. This host has", releases.get("current")):
        module.fail_json(msg=why, failure={"kind": "release"})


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
