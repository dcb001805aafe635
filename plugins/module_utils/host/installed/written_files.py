# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the files of a service and the link to its release, and can put the former ones back."""

from __future__ import annotations

import base64
import grp
import io
import json
import os
import pwd
import shutil
import stat
import zipfile
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from ...api.redaction import without_credentials
from ...basics.errors import with_code
from ...basics.files import read_json, replacing
from ...basics.options import options, required
from ..notes import pending_files
from ..notes.notes import FORMER
from ..system.machine import read_text
from ..system.shared_file import with_lines
from ..system.systemd import without_value
from ..system.writable import why_no_file
from .ownership import change_owner, files_of_node, owner_of
from .program_folder import shared_program_folder, subfolders
from .running import text_of

SNAPSHOT_FORMAT = 1
# The options of a file, for modules.
FILE = {
    **required(path="path"),
    "content": {},
    "secret_content": {"no_log": True},
    **options(owner="root", group="root", mode="0644", shared=False),
}

File = dict[str, Any]


def pack(files: dict[str, str]) -> str:
    """An archive for a file with the option ``archive``. ``files``: content by relative path."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return base64.b64encode(packed.getvalue()).decode("ascii")


def unpacked(files: Iterable[File]) -> Iterator[File]:
    """The files, with those of each archive in its place."""
    for file in files:
        if not file.get("archive"):
            yield file
            continue
        with zipfile.ZipFile(io.BytesIO(base64.b64decode(file["archive"]))) as archive:
            for name in archive.namelist():
                path = os.path.join(file["path"], name)
                content = archive.read(name).decode("utf-8")
                yield dict(file, path=path, content=content, unpacked_in=file["path"])


def outdated_programs(files: Iterable[File]) -> Iterator[str]:
    """Python files that an exclusive archive lacks in its subfolders, compiled ones too."""
    for archive in (file for file in files if file.get("exclusive")):
        packed = {Path(file["path"]) for file in unpacked([archive])}
        for folder in subfolders(Path(archive["path"]), packed):
            for source in sorted(set(folder.rglob("*.py")) - packed):
                yield from map(str, source.parent.glob(f"__pycache__/{source.stem}.*.pyc"))
                yield str(source)


def _archive_diffs(files: Iterable[File], written: Container[str]) -> list[dict[str, str]]:
    """Return one line for each folder of archives: a program has hundreds of files."""
    counts = Counter(file.get("unpacked_in") for file in files if file["path"] in written)
    return [
        _one_line(f"New or changed files in {folder}: {count}")
        for folder, count in counts.items()
        if folder
    ]


def _diff(path: str, old: str, new: str) -> dict[str, str]:
    """Show a file in full, but only name a program: no setting changes its text."""
    if path.endswith(".py"):
        return _one_line(f"New or changed program: {path}")
    header = {"before_header": path, "after_header": path}
    return {**header, "before": without_credentials(old), "after": without_credentials(new)}


def _one_line(text: str) -> dict[str, str]:
    return {"before": "", "after": "", "prepared": f"{text}\n"}


def _former(path: str) -> File | None:
    """``link``, or ``content``, ``mode`` and ``owner`` of a file. None if there is nothing."""
    if os.path.islink(path):
        return {"link": os.readlink(path)}
    if not os.path.exists(path):
        return None
    found = os.stat(path)
    content = Path(path).read_bytes().decode("utf-8", "surrogateescape")  # any bytes stay
    return {"content": content, "mode": found.st_mode & 0o7777, "owner": [*found[4:6]]}


def _has_owners(file: File) -> bool:
    try:
        return bool(pwd.getpwnam(file["owner"]) and grp.getgrnam(file["group"]))
    except KeyError:
        return False


def _is_repository(file: File) -> bool:
    return bool(file["directory"]) and os.path.basename(file["path"]) == "repository"


def _follow_user(repository: File) -> None:
    """If the node gets another user, that one gets the node's files."""
    path = repository["path"]
    user, group = pwd.getpwnam(repository["owner"]).pw_uid, grp.getgrnam(repository["group"]).gr_gid
    if owner_of(path) != user:
        change_owner(files_of_node(os.path.dirname(path)), owner_of(path), user, group)


class WrittenFiles:
    """``module``: with the options of _aether_service. ``changed``: the paths that differed."""

    def __init__(self, module: Any):
        self.module, self.given, self.is_real = module, module.params, not module.check_mode
        self.former = FORMER % module.params["service"]
        self.changed: list[str] = []
        self.diffs: list[dict[str, str]] = []
        self.replaced: dict[str, File | None] = {}

    def write_all(self) -> None:
        files = list(unpacked(self.given["files"]))
        for file in files:
            self.refuse_obstacle(file)
        for archive in (file for file in self.given["files"] if file.get("exclusive")):
            self.refuse_shared_folder(archive)
        for path in outdated_programs(self.given["files"]):
            self.replace(path, None)  # first, so that a run that is interrupted comes back
        for file in files:
            (self.make_directory if file["directory"] else self.write)(file)
        if self.module._diff:
            self.diffs += _archive_diffs(files, self.replaced)
        if self.given["state"] != "stopped":
            self.remove_all()
        folder, release = self.given["install_dir"], self.given["release"]
        link, target = folder + "/current", "%s/releases/%s" % (folder, release)
        if release and os.path.realpath(link) != os.path.realpath(target):
            self.replace(link, {"link": target})
        if self.given.get("for_next_start"):
            if self.is_real:
                pending_files.remember(self.given["service"], self.replaced)
            return
        self.include_pending()
        if self.changed:
            self.keep(self.replaced)

    def include_pending(self) -> None:
        """Files that were written for the next start are part of its change, and of a rollback."""
        service = self.given["service"]
        state = self.given["state"]
        originals = pending_files.originals(service)
        may_wait = originals and state != "restarted"
        if may_wait and (state == "stopped" or pending_files.invocation_of(service)):
            return
        self.replaced.update(originals)
        self.changed += [path for path in originals if path not in self.changed]
        if self.is_real:
            pending_files.forget(service)

    def refuse_obstacle(self, file: File) -> None:
        """Else a service would be left with some of its new files."""
        if file["directory"] or file["shared"] or read_text(file["path"]) == text_of(file):
            return
        why = why_no_file(file["path"])
        if why:
            self.module.fail_json(msg=with_code(why + " No file was written.", "path"))

    def refuse_shared_folder(self, archive: File) -> None:
        paths = {Path(file["path"]) for file in unpacked([archive])}
        why = shared_program_folder(Path(archive["path"]), paths, self.given["service"])
        if why:
            self.module.fail_json(msg=with_code(why + " No file was written.", "shared_folder"))

    def keep(self, replaced: dict[str, File | None]) -> None:
        if self.is_real:
            with replacing(self.former, durable=False) as file:
                file.write(json.dumps(replaced).encode())

    def put_back(self) -> None:
        for path, former in read_json(self.former).items():
            self.replace(path, former)
        self.keep({})

    def take_snapshot(self, snapshot: Mapping[str, Any]) -> None:
        """Keep the files as they are on the disk, where they outlast a reboot and further calls."""
        path, files = snapshot["file"], {name: _former(name) for name in snapshot["paths"]}
        files.update(pending_files.originals(self.given["service"]))
        kept = {"format": SNAPSHOT_FORMAT, "id": snapshot["id"], "note": snapshot["note"]}
        self.changed.append(path)
        if self.is_real:
            os.makedirs(os.path.dirname(path), 0o700, exist_ok=True)
            with replacing(path) as file:
                file.write(json.dumps({**kept, "files": files}).encode())

    def put_back_snapshot(self, snapshot: Mapping[str, Any]) -> Any:
        """Returns its note. Ends the module if the file is missing, damaged, or of another id."""
        kept = read_json(snapshot["file"])
        if (kept.get("format"), kept.get("id")) != (SNAPSHOT_FORMAT, snapshot["id"]):
            text = "%(file)s does not have the previous files of %(id)s." % snapshot
            self.module.fail_json(msg=with_code(text, "no_way_back"))
        for path, former in kept["files"].items():
            self.replace(path, former)
        self.keep({})
        return kept["note"]

    def remove_all(self) -> None:
        """Files can come back, directories cannot."""
        for path in self.given["absent"]:
            if os.path.islink(path) or not os.path.isdir(path):
                self.replace(path, None)
                continue
            self.changed.append(path)
            if self.is_real:
                shutil.rmtree(path)

    def replace(self, path: str, new: File | None) -> None:
        """Put ``new`` in the place of a file or link, and keep that. For both see _former."""
        former = _former(path)
        if former == new:
            return
        self.changed.append(path)
        self.replaced[path] = former
        if not self.is_real:
            return
        if new is None:
            os.unlink(path)
            return
        os.makedirs(os.path.dirname(path), exist_ok=True)  # the folder of a unit's drop-ins
        if "link" in new:  # a node that starts meanwhile finds one release or the other
            Path(path + ".new").unlink(missing_ok=True)
            os.symlink(new["link"], path + ".new")
            os.rename(path + ".new", path)
            return
        with replacing(path, durable=False) as file:
            file.write(new["content"].encode("utf-8", "surrogateescape"))
            os.fchmod(file.fileno(), new.get("mode", 0o600))
            os.fchown(file.fileno(), *new.get("owner", (-1, -1)))

    def make_directory(self, file: File) -> None:
        path = file["path"]
        if not os.path.isdir(path):
            self.changed.append(path)
            if not self.is_real:
                return
            if os.path.islink(path):  # to a folder that somebody has removed
                os.unlink(path)
            os.makedirs(path)
        elif _is_repository(file) and self.is_real and _has_owners(file):
            _follow_user(file)
        if not os.path.islink(path):
            self.set_attributes(file)

    def write(self, file: File) -> None:
        path, secret = file["path"], file["secret_content"]
        content, old = text_of(file), read_text(path)
        if file["shared"]:
            content = with_lines(old, content)
            if not content:
                self.replace(path, None)
                return
        ignored = file.get("random_variable")
        differs = without_value(old, ignored) != without_value(content, ignored)
        if file.get("named_by_first_line"):
            differs = old.partition("\n")[0] != content.partition("\n")[0]
        may_replace = file.get("force", True)
        if (differs and may_replace) or not os.path.exists(path):
            if self.module._diff and secret is None and "unpacked_in" not in file:
                self.diffs.append(_diff(path, old, content))
            self.replace(path, {"content": content})
        self.set_attributes(file)

    def set_attributes(self, file: File) -> None:
        """Owner, group and mode. Everybody may enter the folder of a file that everybody may read.

        On a host with a strict umask an earlier release, or the administrator, has made it without.
        """
        path, folder = file["path"], os.path.dirname(file["path"])
        if not os.path.exists(path):
            return  # in check mode
        if not self.is_real and not _has_owners(file):  # the play creates them
            self.changed += [path] if path not in self.changed else []
            return
        wanted = self.module.load_file_common_arguments(file)
        if self.module.set_fs_attributes_if_different(wanted, False) and path not in self.changed:
            self.changed.append(path)
        opens = os.path.isfile(path) and os.stat(path).st_mode & stat.S_IROTH
        opens = opens and not (file["secret_content"] or folder.startswith("/etc/systemd/"))
        if opens and self.module.set_mode_if_different(folder, "go+rx", False):
            self.changed.append(folder)
