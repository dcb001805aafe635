# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Facts about the last start of a node, on its host: process, ports, journal and JAR."""

from __future__ import annotations

import os
import re
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ...api.redaction import (
    SHORTEST,
    is_secret_option,
    is_secret_setting,
    scrubbed,
    secret_values,
)
from ...basics.errors import Data
from ...basics.waiting import SOON, wait_until
from ..config.sections import settings_in
from ..system.liveness import reacts
from ..system.machine import cores, read_text
from ..system.process import Process, config_in, jar_in, management_port_in, processes
from ..system.sockets import listening
from ..system.systemd import read_environment, read_options
from ..system.unit import Unit, UnitFiles, main_process, properties
from .key_files import with_key_files
from .running import SECRET_OPTIONS

HEAD = 128 * 1024  # bytes
TAIL = 200  # lines
KILLED = ("2", "3")  # ExecMainCode of a process that a signal ended
KEY_TABLE = re.compile(r"^\s*\[\s*app-http\.api-keys\.\s*[\"']?([^\"'\]\n]+)", re.M)
SECRET_VALUE = re.compile(r"^\s*(?:cluster_secret|[\w.-]*password)\s*=\s*[\"']?([^\"'\n]+)", re.M)
SHORTEST_SECRET = 4  # shorter texts occur in ordinary words


def ended(unit: Unit) -> bool:
    is_waiting = unit["SubState"].startswith("auto-restart")
    return unit["ActiveState"] in ("inactive", "failed") or is_waiting


def exit_code(unit: Unit) -> int | None:
    """The process's exit code, as a shell shows it. None if it runs or never ran."""
    if not ended(unit) or unit["ExecMainCode"] in ("", "0"):
        return None
    return int(unit["ExecMainStatus"]) + (128 if unit["ExecMainCode"] in KILLED else 0)


def use_of(protocol: str, port: int, unit: Unit) -> Data:
    """The process that uses a port: ``process``, ``pid`` and its ``unit``.

    ``state``: free, service if it belongs to the service of the node, or other.
    """
    links = {link for link, number in listening(protocol) if number == port}
    main = main_process(unit)
    candidates = [main, *processes()] if links else []
    holder = next((p for p in candidates if links & {link for _at, link in p.opened()}), Process(0))
    units = holder.units
    is_own = holder.pid and (holder == main or unit.get("Id") in units)
    return {
        "state": "free" if not links else "service" if is_own else "other",
        "process": holder.name,
        "pid": holder.pid,
        "unit": units[-1] if units else "",
    }


def _management_port(module: Any, unit: Unit) -> int:
    """After a rollback, the node has its previous port instead of the inventory's."""
    return management_port_in(command_of(unit)) or int(module.params["management_port"])


def wait(module: Any, timeout: float, settle: float) -> dict[str, str]:
    """The properties of the service ``settle`` seconds after it has reacted.

    Or as soon as it has ended, or ``timeout`` is over.
    """

    def is_decided() -> bool:
        unit = properties(module)
        if ended(unit):
            return True
        port = _management_port(module, unit)
        has_reacted = use_of("tcp", port, unit)["state"] == "service" and reacts(port) is not False
        time.sleep(settle if has_reacted else 0)
        return has_reacted

    if timeout > 0:
        # Each poll runs systemctl and reads all sockets, which slows the starting node.
        wait_until(lambda: (is_decided(), ""), timeout, longest_pause=SOON)
    return properties(module)


def journal(module: Any, invocation: str) -> list[str]:
    """The lines of this start. Of a long journal, those in the middle are left out."""
    if not invocation:
        return []
    command = "journalctl --no-pager --quiet --output cat _SYSTEMD_INVOCATION_ID=%s " % invocation
    run = {"use_unsafe_shell": True, "errors": "replace"}
    head = module.run_command(command + "| head -c %d" % HEAD, **run)[1]
    if len(head.encode()) < HEAD:
        return head.splitlines()
    tail = module.run_command(command + "--lines %d" % TAIL, **run)[1]
    return head.splitlines()[:-1] + tail.splitlines()


def command_of(unit: Unit) -> list[str]:
    """The arguments of the running process, else those of the unit."""
    found = re.search(r"argv\[\]=(.*?) ; ignore_errors", unit["ExecStart"])
    return main_process(unit).command or (found[1].split() if found else [])


def jar_of(module: Any, unit: Unit, command: list[str]) -> tuple[str, str]:
    """(path, sha256) of the JAR that runs, each empty if unknown."""
    named = jar_in(command)
    if not named:
        return "", ""
    path, target = main_process(unit).open_file(named)
    return target or os.path.realpath(named), module.sha256(path or named) or ""


def secrets(text: str, environment: Mapping[str, str], options: Iterable[str] = ()) -> set[str]:
    """All secrets in an aether.toml, an environment and options of Java."""
    found = KEY_TABLE.findall(text) + SECRET_VALUE.findall(text)
    found += [key.split(":")[0] for key in environment.get("AETHER_API_KEYS", "").split(";")]
    found += [v for name, v in environment.items() if re.search("SECRET|PASSWORD|TOKEN", name)]
    settings = [*environment.items(), *settings_in(text).items()]
    found += _secret_settings((name, str(value)) for name, value in settings)
    in_environment = [word for value in environment.values() for word in value.split()]
    for option in filter(is_secret_option, [*options, *in_environment]):
        name, _equals, value = option.partition("=")
        found += _secret_settings([(name.removeprefix("-D"), value)])
        found += [option] if len(value) < SHORTEST else []
    return {s.strip() for s in found if len(s.strip()) >= SHORTEST_SECRET and s[:2] != "${"}


def _secret_settings(settings: Iterable[tuple[str, str]]) -> list[str]:
    """A short value is left out: it may be a word of a line by which the start is judged."""
    found: list[str] = []
    for name, value in settings:
        if name != "PWD" and is_secret_setting(name, value):
            found += list(secret_values("", value)) or [value]
    return [secret for secret in found if len(secret) >= SHORTEST]


def secrets_of_node(unit: Unit) -> set[str]:
    """Those of the node's process. If it has ended, those of the files that it starts with."""
    command = command_of(unit)
    files = UnitFiles({"": read_text(unit["FragmentPath"])})
    lines = [*files.values("Environment"), *map(read_text, files.environment_files())]
    written = with_key_files(read_environment("\n".join(lines)))
    found = secrets(read_text(config_in(command)), written, [*command, *_in_files(command)])
    return found | secrets("", with_key_files(main_process(unit).environment))


def _in_files(command: Sequence[str]) -> list[str]:
    paths = [word[1:] for word in command if word[:1] == "@" and word.endswith(SECRET_OPTIONS)]
    return read_options("\n".join(map(read_text, paths)))


def last_start(module: Any, timeout: float, settle: float) -> Data:
    """What module _aether_service returns as ``start``.

    Waits up to ``timeout`` seconds until the node answers on its management port or has ended, and
    ``settle`` seconds after that. The journal comes without the secrets of the node.
    """
    unit = wait(module, timeout, settle)
    command, running = command_of(unit), not ended(unit)
    is_listening = use_of("tcp", _management_port(module, unit), unit)["state"] == "service"
    jar, digest = jar_of(module, unit, command)
    lines = journal(module, unit["InvocationID"])
    return {
        "running": running,
        "exit_code": exit_code(unit),
        "listening": running and is_listening,
        "lines": scrubbed(lines, secrets_of_node(unit)),
        "load": os.getloadavg()[0],
        "cores": cores(),
        "jar": jar,
        "sha256": digest,
        "config": config_in(command),
    }
