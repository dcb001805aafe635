# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How root reads and writes files in the folders of other users."""

from __future__ import annotations

import os
import pwd
import shutil
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from functools import partial
from pathlib import Path
from typing import BinaryIO

from ...basics.checksums import BLOCK, checksum_of
from ...basics.files import replacing


def as_user(name: str) -> AbstractContextManager[None]:
    """Act with this user's rights, so that no link of theirs leads to a file of root.

    An empty name changes nothing. Raises OSError.
    """
    try:
        user = pwd.getpwnam(name) if name else None
    except KeyError:
        raise OSError("the user %s does not exist" % name) from None
    if user is None or user.pw_uid == os.geteuid():
        return nullcontext()
    return as_ids(user.pw_uid, user.pw_gid)


@contextmanager
def as_ids(user: int, group: int) -> Iterator[None]:
    own_user, own_group, own_groups = os.geteuid(), os.getegid(), os.getgroups()
    try:
        os.initgroups(pwd.getpwuid(user).pw_name, group)
    except KeyError:  # a user without a name
        os.setgroups([])
    try:
        os.setegid(group)
        os.seteuid(user)
        yield
    finally:
        os.seteuid(own_user)
        os.setegid(own_group)
        os.setgroups(own_groups)


def write_whole(source: BinaryIO, target: Path, mode: int, sha1: str = "") -> None:
    """Afterwards ``target`` is complete and on the disk, or as it was. Raises OSError."""
    with replacing(target, concurrent=True) as file:
        shutil.copyfileobj(source, file, BLOCK)
        file.flush()
        os.fchmod(file.fileno(), mode)
        if sha1 and checksum_of(file.name, "sha1") != sha1:
            raise OSError("it did not arrive whole")


def hand_over(source: BinaryIO, target: Path, may_link: bool) -> None:
    """Make an open file readable as ``target`` for the owner of that folder. Raises OSError.

    Ansible transfers files without ``become``. A hard link needs neither time nor space.
    """
    folder = os.open(target.parent, os.O_RDONLY | os.O_DIRECTORY)
    try:
        if may_link and os.fstat(source.fileno()).st_mode & 0o444 == 0o444:
            with suppress(OSError):  # another file system
                os.link("/proc/self/fd/%d" % source.fileno(), target.name, dst_dir_fd=folder)
                return
        with open(target.name, "xb", opener=partial(os.open, mode=0o600, dir_fd=folder)) as file:
            shutil.copyfileobj(source, file, BLOCK)
            if os.geteuid() == 0:
                os.fchown(file.fileno(), os.fstat(folder).st_uid, -1)
    finally:
        os.close(folder)
