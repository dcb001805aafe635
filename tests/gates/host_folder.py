# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a module as if a folder were its host, and the user were root there.

The module's process sees /etc, /opt, /run and /var in that folder. It starts no program: the test
answers each command (host_services.py).
"""

from __future__ import annotations

import builtins
import glob
import grp
import importlib
import io
import json
import os
import pwd
import re
import runpy
import shlex
import socket
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

from ansible.module_utils import basic

FOLDER_VARIABLE = "LOCAL_HOSTS_FOLDER"
PORT_VARIABLE = "LOCAL_HOSTS_PORT"
OF_HOST = re.compile(r"/(etc|opt|run|var|srv|usr/lib/systemd|proc/net|proc/\d+)(/|$)|/proc$")
WITH_ONE_PATH = (
    *("access", "chmod", "listdir", "listxattr", "lstat", "mkdir", "open", "remove", "rmdir"),
    *("scandir", "stat", "statvfs", "unlink", "utime", "getxattr", "setxattr"),
)
WITH_TWO_PATHS = ("link", "rename", "replace", "symlink")
ONLY_FOR_ROOT = ("chown", "fchown", "lchown", "setegid", "seteuid", "setgroups", "initgroups")
FILE_EVENTS = ("open", "os.chmod", "os.mkdir", "os.remove", "os.rename", "os.rmdir", "os.utime")


def ask_test(method, *arguments):
    """Call a method of the test's LocalHosts."""
    with socket.create_connection(("127.0.0.1", int(os.environ[PORT_VARIABLE]))) as connection:
        connection.sendall(json.dumps([method, *arguments]).encode() + b"\n")
        return json.loads(connection.makefile().readline())


def run_module(host, name, arguments):
    """Return the result of the module with this Python name. It runs in a child process."""
    with tempfile.TemporaryFile("w+") as output:
        child = os.fork()
        if not child:
            try:
                sys.stdout = output
                _run_here(host, name, arguments)
            except Exception:
                json.dump({"failed": True, "msg": traceback.format_exc()}, output)
            finally:
                output.flush()
                os._exit(0)
        os.waitpid(child, 0)
        output.seek(0)
        return json.load(output)


def _run_here(host, name, arguments):
    module = importlib.import_module(name)
    basic._ANSIBLE_ARGS = json.dumps({"ANSIBLE_MODULE_ARGS": arguments}).encode()
    basic._ANSIBLE_PROFILE = "legacy"
    basic.AnsibleModule.log = _do_nothing
    _pass_commands_to_test(host)
    _pretend_to_be_root()
    HostFolder(os.path.join(os.environ[FOLDER_VARIABLE], host)).enter()
    if hasattr(module, "main"):
        module.main()
    else:
        runpy.run_module(name, run_name="__main__")


def _do_nothing(*_arguments, **_options):
    pass


def _pass_commands_to_test(host):
    def run_command(_module, command, encoding="utf-8", **_options):
        words = shlex.split(command) if isinstance(command, str) else command
        code, *streams = ask_test("answer_command", host, [os.fsdecode(word) for word in words])
        return code, *(stream if encoding else stream.encode() for stream in streams)

    def run(command, text=False, encoding=None, **_options):
        return subprocess.CompletedProcess(command, *run_command(None, command, text or encoding))

    basic.AnsibleModule.run_command = run_command
    subprocess.run = run


def _pretend_to_be_root():
    user = pwd.struct_passwd(("root", "x", os.getuid(), os.getgid(), "", "/var/root", "/bin/sh"))
    group = grp.struct_group(("root", "x", os.getgid(), []))
    pwd.getpwnam = {"root": user}.__getitem__
    grp.getgrnam = {"root": group}.__getitem__
    pwd.getpwuid = lambda _number: user
    grp.getgrgid = lambda _number: group
    os.geteuid = lambda: 0
    for name in ONLY_FOR_ROOT:
        setattr(os, name, _do_nothing)


class HostFolder:
    def __init__(self, root):
        self.root = root
        clone = str(Path(__file__).resolve().parents[2])
        self.shared = (os.path.dirname(root), clone, sys.prefix, sys.base_prefix)

    def enter(self):
        for name in WITH_ONE_PATH:
            setattr(os, name, self._redirected(getattr(os, name), paths=1))
        for name in WITH_TWO_PATHS:
            setattr(os, name, self._redirected(getattr(os, name), paths=2))
        builtins.open = io.open = self._redirected(io.open, paths=1)
        read_link = self._redirected(os.readlink, paths=1)
        os.readlink = lambda path: self._as_seen(read_link(path))
        Path.glob = _glob  # its own has bound os.scandir already
        sys.addaudithook(self._protect_machine)

    def _redirected(self, function, paths):
        def call(*arguments, **options):
            return function(*map(self._on_disk, arguments[:paths]), *arguments[paths:], **options)

        return call

    def _is_of_host(self, path):
        text = "" if isinstance(path, int) else os.fsdecode(path)
        return OF_HOST.match(text) and not text.startswith(self.shared)

    def _on_disk(self, path):
        return self._root_for(path) + os.fspath(path) if self._is_of_host(path) else path

    def _as_seen(self, path):
        return path.removeprefix(self._root_for(path))

    def _root_for(self, path):
        return os.fsencode(self.root) if isinstance(path, bytes) else self.root

    def _protect_machine(self, event, arguments):
        """The tests may run as root, and a module may use a function that is not redirected."""
        if event == "subprocess.Popen" or (event in FILE_EVENTS and self._is_of_host(arguments[0])):
            raise RuntimeError(f"{__file__} does not redirect {event} of {arguments[0]}")


def _glob(folder, pattern, **_options):
    return map(Path, glob.glob(f"{glob.escape(str(folder))}/{pattern}", recursive=True))
