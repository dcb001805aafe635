# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs scratch nodes on a host: they reach nothing but each other, and leave nothing behind.

One transient unit holds a network with nothing but loopback, and a folder in memory. It ends when
this process does, also by SIGKILL. Then systemd stops the nodes and removes the folder.

Nothing here knows a release of Aether: a node is files, a command, and a port that answers.

systemd confines them, because no list of settings could name all that a later release connects to.
In their own network they also keep their real ports.
"""

from __future__ import annotations

import ctypes
import os
import re
import shlex
import shutil
import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from http.client import HTTPException
from pathlib import Path
from typing import Any, TypeVar

from ..api.loopback import send
from ..api.redaction import scrubbed
from ..basics.errors import AetherError, Data
from ..basics.options import with_defaults
from ..basics.waiting import wait_for
from .installed.running import text_of
from .installed.service import HEAD, secrets
from .installed.written_files import FILE
from .system.liveness import reacts
from .system.machine import read_text
from .system.runtimes import old_systemd
from .system.shared_file import with_lines
from .system.systemd import read_environment, read_options
from .system.unit import property_of

# ``name``, ``command``, ``user``, ``group``; ``properties``: more lines of its systemd service.
# ``port``: where it answers; ``probe_path``: what to request there without a key; ``tls``.
# ``folders``: those of the host in whose place it finds empty ones, and may write.
# ``files``: with the options FILE. It gets copies, which its command and properties then name.
Node = Mapping[str, Any]
T = TypeVar("T")

CLONE_NEWNET = 0x40000000
# systemd forgets a transient unit that has ended, and its exit code.
SCRIPT = 'trap : TERM\n%s\necho "Ended with exit code $?"\n'
ENDED = re.compile(r"Ended with exit code (\d+)\n\Z")
LINES_SHOWN = 4
PROBE_TIMEOUT = 10.0  # seconds
# Folders that systemd makes for a service, as a drop-in may ask.
MANAGED = {
    "LogsDirectory": "/var/log/",
    "CacheDirectory": "/var/cache/",
    "StateDirectory": "/var/lib/",
}
CONFINED = (
    "ProtectSystem=strict",
    "PrivateTmp=true",
    "KillSignal=SIGKILL",
    "OOMScoreAdjust=1000",  # if memory is short, the kernel ends this node and not the member
)


class Scratch:
    """Use it in a ``with``. ``name``: of the unit and its folder. ``seconds``: it ends after them.

    Raises AetherError (``no_scratch``) if systemd cannot run a unit that way.
    """

    def __init__(self, module: Any, name: str, seconds: float):
        self.module, self.name, self.seconds = module, name, seconds
        self.unit, self.folder, self.network = name + ".service", Path("/run", name), ""
        self.starts: Counter[str] = Counter()
        self.secrets: set[str] = set()

    def __enter__(self) -> Scratch:
        self.remove()  # that of an interrupted run may still be there
        own = ["PrivateNetwork=true", "RuntimeDirectory=" + self.name]
        waiting = ["tail", "--pid=%d" % os.getpid(), "--sleep-interval=0.2", "-f", "/dev/null"]
        self._run(self.unit, [*own, "RuntimeMaxSec=%d" % self.seconds], waiting)
        self.network = "/proc/%s/ns/net" % property_of(self.module, self.unit, "MainPID")
        # Where systemd cannot make a network, it runs the unit in that of the host.
        if not os.path.exists(self.network) or os.path.samefile(self.network, "/proc/self/ns/net"):
            self.remove()
            raise AetherError("no_scratch", "systemd cannot give a unit a network of its own here.")
        return self

    def __exit__(self, *unused: object) -> None:
        self.remove()

    def remove(self) -> None:
        self.module.run_command(["systemctl", "stop", self.unit])

    def run_command(self, command: Sequence[str]) -> tuple[int, str, str]:
        """Run a program on the host. Return its exit code, its output and its errors."""
        code, output, errors = self.module.run_command(command)
        return code, output, errors

    def start(self, node: Node) -> None:
        """Start a node. It may start again later."""
        home = self.folder / node["name"]
        self.starts[node["name"]] += 1
        (home / "output").unlink(missing_ok=True)
        copies = {file["path"]: self._copy(file, home) for file in node["files"]}
        script = home / "start.sh"
        command = shlex.join(with_copies(node["command"], copies))
        _create(script, SCRIPT % command, "0400", node["user"], node["group"])
        properties = [
            *with_copies(node["properties"], copies),
            *CONFINED,
            *("BindPaths=%s:%s" % (_empty_like(f, home), f) for f in self._folders(node)),
            "User=" + node["user"],
            "Group=" + node["group"],
            "NetworkNamespacePath=" + self.network,
            "BindsTo=" + self.unit,
            "After=" + self.unit,
            "StandardOutput=append:%s/output" % home,
        ]
        self._run(self._unit_of(node), properties, ["/bin/sh", str(script)])

    def data_of(self, node: Node) -> Path:
        """Return where this host has the files that the node sees in its first folder."""
        return _stand_in(node["folders"][0], self.folder / node["name"])

    @contextmanager
    def new_data(self, node: Node) -> Iterator[Path]:
        """Give an empty folder in the place of ``data_of``, to fill it for the node's next start.

        The node's user gets the files only afterwards, so root follows no link of that user.
        """
        folder = self.data_of(node)
        with suppress(FileNotFoundError):
            shutil.rmtree(folder)
        folder.mkdir(parents=True)
        yield folder
        for path in sorted(folder.rglob("*"), reverse=True):
            shutil.chown(path, node["user"], node["group"])

    def stop(self, node: Node, patience: float) -> None:
        """With SIGTERM, and with SIGKILL after ``patience`` seconds. With 0, only that."""
        unit = self._unit_of(node)
        if patience:
            self.module.run_command(["systemctl", "kill", "--signal=SIGTERM", unit])
            wait_for(lambda: not self._runs(node), patience)
        self.module.run_command(["systemctl", "stop", unit])

    def outcome(self, node: Node, deadline: float, settle: float) -> Data:
        """How the node is ``settle`` seconds after its first answer, or when it has ended.

        ``deadline``: by time.monotonic. A node that has not answered until then, has not.
        """
        answered = False

        def is_decided() -> bool:
            nonlocal answered
            runs = self._runs(node)
            answered = runs and bool(self.inside(lambda: reacts(node["port"])))
            return answered or not runs

        wait_for(is_decided, deadline - time.monotonic())
        time.sleep(settle if answered else 0)
        status = self.inside(lambda: probe(node)) if answered and node["probe_path"] else None
        running = self._runs(node)
        output = (self.folder / node["name"] / "output").read_bytes().decode("utf-8", "replace")
        ended = ENDED.search(output)
        output = ENDED.sub("", output)
        lines = output[:HEAD].splitlines()
        if len(output) > HEAD:  # a part of a line may have a part of a secret, which is not hidden
            lines = lines[:-1] + output[HEAD:][-HEAD:].splitlines()[1:]
        return {
            "name": node["name"],
            "running": running and not ended,
            "answered": answered,
            "probe_status": status,
            "exit_code": int(ended[1]) if ended else None,
            "lines": scrubbed(lines, self.secrets),
        }

    def inside(self, ask: Callable[[], T]) -> T:
        """What ``ask`` returns in the network of the nodes."""

        def entered() -> T:
            with open(self.network, "rb") as network:
                if ctypes.CDLL(None, use_errno=True).setns(network.fileno(), CLONE_NEWNET):
                    text = "The network of the scratch nodes cannot be entered: %s."
                    raise AetherError("no_scratch", text % os.strerror(ctypes.get_errno()))
            return ask()

        with ThreadPoolExecutor(1) as thread:  # only that thread changes its network
            return thread.submit(entered).result()

    def _copy(self, file: Mapping[str, Any], home: Path) -> str:
        """Write the file as _aether_service would, but below ``home``. Returns where."""
        file = with_defaults(FILE, **file)
        content, copy = text_of(file), home / "files" / file["path"].lstrip("/")
        if file["shared"]:
            content = with_lines(read_text(file["path"]), content)
        self.secrets |= secrets(content, read_environment(content), read_options(content))
        _create(copy, content, file["mode"], file["owner"], file["group"])
        return str(copy)

    def _folders(self, node: Node) -> list[str]:
        """Those that the node names, and those in which the host's own node may write."""
        service = self.module.params["service"]
        writable = property_of(self.module, service, "ReadWritePaths").split()
        for setting, above in MANAGED.items():
            writable += [
                above + name for name in property_of(self.module, service, setting).split()
            ]
        named = {*node["folders"], *(path.lstrip("-+") for path in writable)}
        return sorted(filter(os.path.isdir, named))

    def _unit_of(self, node: Node) -> str:
        """One for each start: systemd frees the name of a unit some time after its end."""
        return "%s-%s-%d.service" % (self.name, node["name"], self.starts[node["name"]])

    def _runs(self, node: Node) -> bool:
        return property_of(self.module, self._unit_of(node), "ActiveState") == "active"

    def _run(self, unit: str, properties: Sequence[str], command: Sequence[str]) -> None:
        words = ["systemd-run", "--quiet", "--collect", "--service-type=exec", "--unit=" + unit]
        words += ["--property=" + line for line in properties]
        code, out, err = self.module.run_command([*words, *command], expand_user_and_vars=False)
        if code != 0:
            text = "systemd cannot start %s: %s" % (unit, (err or out).strip())
            raise AetherError("no_scratch", old_systemd(self.module.run_command) or text)


def url_of(node: Node) -> str:
    """Return the address of the management port."""
    return "%s://127.0.0.1:%d" % ("https" if node["tls"] else "http", node["port"])


def probe(node: Node) -> int | None:
    """The status of a request without a key. None without an answer."""
    try:
        return send(url_of(node), PROBE_TIMEOUT, 0, "GET", node["probe_path"])[0]
    except (OSError, HTTPException):
        return None


def last_words(outcome: Mapping[str, Any]) -> str:
    """The end of the output of a node that has ended or is silent, without stack traces.

    Java names a wrong option there, and no rule knows all its sentences.
    """
    lines = [line for line in outcome["lines"] if line[:1].strip()][-LINES_SHOWN:]
    is_known = outcome["running"] and outcome["answered"]
    return "" if is_known or not lines else "Its output ends with: " + " | ".join(lines)


def with_copies(words: Sequence[str], copies: Mapping[str, str]) -> list[str]:
    """The words, in which the copy of a file stands for it: alone, or after =, =- or @."""

    def copied(word: str) -> str:
        found = re.fullmatch(r"((?:Environment=)?[^=]*=-?|@)?(/.*)", word)
        return (found[1] or "") + copies.get(found[2], found[2]) if found else word

    return [copied(word) for word in words]


def _create(path: Path, text: str, mode: str, owner: str, group: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.touch(0o600)
    path.write_text(text, encoding="utf-8")
    try:
        shutil.chown(path, owner, group)
    except LookupError as error:
        raise AetherError("no_scratch", "The node cannot have its files: %s." % error) from error
    path.chmod(int(mode, 8))


def _stand_in(folder: str, home: Path) -> Path:
    return home / "folders" / folder.lstrip("/")


def _empty_like(folder: str, home: Path) -> Path:
    """A folder with the same owner and the same folders directly in it, without any file."""
    empty = _stand_in(folder, home)
    for name in (".", *(entry.name for entry in os.scandir(folder) if entry.is_dir())):
        found = os.stat(os.path.join(folder, name))
        (empty / name).mkdir(parents=True, exist_ok=True)
        os.chown(empty / name, found.st_uid, found.st_gid)
        os.chmod(empty / name, found.st_mode)
    return empty
