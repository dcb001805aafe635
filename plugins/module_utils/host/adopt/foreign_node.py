# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a node that was installed by hand: its process, its unit and its configuration.

What it returns has secrets. plugin_utils/adopt/node_variables.py makes variables of it.
"""

from __future__ import annotations

import grp
import os
import pwd
import re
import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from ...basics.errors import Data
from ...basics.files import read_json
from ..config.description import digest
from ..installed.obstacles import is_seen, may
from ..installed.output_folders import output_folders
from ..installed.ownership import name_of
from ..jars.node_jar import of_jar
from ..notes.notes import RECORD
from ..system import machine
from ..system.machine import read_text
from ..system.process import SHELLS, Process, config_in, jar_in, nodes
from ..system.unit import UNIT, drop_ins, foreign, is_foreign, properties, property_of
from .foreign_unit import ForeignUnit, quoted

# What systemd, a login or a shell gives each process.
AMBIENT = re.compile(
    r"_|COLORTERM|DISPLAY|EDITOR|HOME|HOSTNAME|INVOCATION_ID|JOURNAL_STREAM|LANG|LANGUAGE|LOGNAME"
    r"|MAIL|OLDPWD|PAGER|PATH|PS1|PWD|SHELL|SHLVL|STY|TERM|USER|WINDOW"
    r"|(CACHE|CONFIGURATION|CREDENTIALS|LOGS|RUNTIME|STATE)_DIRECTORY"
    r"|(BASH|DBUS|LC|LS|MEMORY_PRESSURE|MOTD|SUDO|SYSTEMD|XDG)_.*|LESS(OPEN|CLOSE)|TMUX(_PANE)?"
    r"|HIST(CONTROL|FILE|SIZE)|SSH_(AUTH_SOCK|CLIENT|CONNECTION|TTY)"
)
MORE_OPTIONS = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")  # Java reads them before its arguments
TEMPORARY = ("/dev/", "/proc/", "/sys/", "/tmp/", "/var/tmp/")
SLACK = 1.0  # seconds by which the start of a process is uncertain


def problem(sentence: str, name: str = "") -> Data:
    """``name``: what overrides it in aether_adopt_accept. Empty if nothing does."""
    return {"sentence": sentence, "name": name}


class Found(NamedTuple):
    """Has one of these. ``record``: the facts of a node whose step has begun."""

    adopted: bool = False
    node: ForeignNode | None = None
    record: Data | None = None
    why_not: str = ""

    def as_data(self) -> Data:
        """The result of _aether_adopt_info."""
        facts = self.node.facts() if self.node else self.record or {}
        problems = list(self.node.problems()) if self.node else []
        problems += [problem(self.why_not)] if self.why_not else []
        return {"adopted": self.adopted, "node": facts, "problems": problems}


def find_node(module: Any) -> Found:
    """``module``: with the options OF_NODE."""
    given = module.params
    service, running = given["service"], nodes()
    running = [process for process in running if process.service == service] or running
    loaded = properties(module)["FragmentPath"]
    files = foreign(UNIT % service, loaded, given["config_dir"] + "/aether.toml")
    has_own_unit = bool(read_text(UNIT % service)) and not is_foreign(UNIT % service)
    own_jar = given["install_dir"] + "/current/aether-node.jar"
    record = _record(service)
    is_half_done = has_own_unit and [record.get("process")] == [p.identity for p in running]
    runs_own_jar = all(own_jar in p.command for p in running if p.service == service)
    if has_own_unit and runs_own_jar and not (files or is_half_done):
        return Found(adopted=True)
    if record and (is_half_done or not running):
        return Found(record=record)
    if len(running) > 1:
        names = ", ".join(process.service or "process %d" % process.pid for process in running)
        text = "Several nodes run on the host (%s). Set aether_service_name to one of them." % names
    elif not running:
        text = (
            "No node runs on the host, or only in a container. Start it as before. If the host is"
            " new, leave it out of the inventory until adopt has ended, then use add_node."
        )
    elif not jar_in(running[0].command):
        text = "The node was not started with java -jar FILE. Start it that way."
    else:
        return Found(node=ForeignNode(module, running[0]))
    return Found(why_not=text)


def _record(service: str) -> Data:
    """What an earlier run has read. Empty if somebody has changed the node's files since."""
    record = read_json(RECORD % service)
    if "digests" not in record:
        return {}
    digests = record["digests"].items()
    is_stale = any(is_foreign(path) and digest(read_text(path)) != then for path, then in digests)
    return {} if is_stale else record


class ForeignNode:
    """``has_service``: whether systemd runs the process. ``service``: that, or the inventory's."""

    def __init__(self, module: Any, process: Process):
        self.module, self.given, self.process = module, module.params, process
        command = process.command
        place = command.index("-jar")
        self.java, self.options = command[0], command[1:place]
        self.jar, self.arguments = self.absolute(command[place + 1]), command[place + 2 :]
        self.open_jar = process.open_file(self.jar, os.path.realpath(self.jar))[0] or self.jar
        named = config_in(self.arguments)
        self.config = self.absolute(named) if named else ""
        self.has_service = self._is_main_process()
        self.service = process.service if self.has_service else self.given["service"]
        self.unit_path = property_of(module, self.service + ".service", "FragmentPath")
        paths = [self.unit_path] if is_foreign(self.unit_path) else []
        self.unit_files = paths + [one["path"] for one in drop_ins(self.service)]
        self.unit = ForeignUnit(self.service, {path: read_text(path) for path in self.unit_files})

    def absolute(self, path: str) -> str:
        return os.path.normpath(os.path.join(self.process.folder, path))

    def _is_main_process(self) -> bool:
        """What was started by cron or at a login may be in their services, too."""
        process, parent = self.process, self.process.parent
        main = process.service and property_of(self.module, process.service + ".service", "MainPID")
        return main == str(process.pid) or (main == str(parent.pid) and parent.name in SHELLS)

    def facts(self) -> Data:
        user, group = self.process.owner
        release = of_jar(self.open_jar)
        every_option = [*self.more_options(), *self.options]
        texts = [path for path in (*self.unit_files, self.config) if path]
        return {
            "process": self.process.identity,
            "service": self.service,
            "has_service": self.has_service,
            "user": name_of(user, pwd.getpwuid),
            "group": name_of(group, grp.getgrgid),
            "java": self.java_command(),
            "options": self.options,
            "more_options": self.more_options(),
            "arguments": self.arguments,
            "environment": self.environment(),
            "config": self.config,
            "toml": read_text(self.config),
            "relative": {t: self.absolute(t) for t in self.named_files() if not os.path.isabs(t)},
            "folder": self.process.folder,
            "memory_mb": machine.java_memory_mb(self.process.pid, every_option),
            "jar": self.jar,
            "sha256": self.module.sha256(self.open_jar) or "",
            "release": list(release or ()),
            "repository": self.repository(),
            "jars": self.jars(),
            "leaving": self.unit.leaving,
            "digests": {path: digest(read_text(path)) for path in texts},
        }

    def java_command(self) -> str:
        """The inventory's if that is the same program."""
        found = shutil.which(self.java, path=self.process.environment.get("PATH"))
        path = self.absolute(self.java) if "/" in self.java else found or self.java
        named = shutil.which(self.given["java"], path=machine.COMMANDS) or ""
        return (
            str(self.given["java"]) if os.path.realpath(named) == os.path.realpath(path) else path
        )

    def environment(self) -> dict[str, str]:
        """What somebody has set for the node."""
        named = self.unit.variables()
        return {
            name: value
            for name, value in self.process.environment.items()
            if name in named or not AMBIENT.fullmatch(name)
        }

    def more_options(self) -> list[str]:
        environment = self.process.environment
        return [word for name in MORE_OPTIONS for word in environment.get(name, "").split()]

    def repository(self) -> str:
        """The folder of the repository ``local`` (docs/product.md 6)."""
        options = [*self.more_options(), *self.options]
        defined: Mapping[str, str] = dict(word.partition("=")[::2] for word in options)
        home = defined.get("-Duser.home") or _home(self.process.owner[0])
        maven = self.process.environment.get("M2_HOME")
        settings = [home + "/.m2/settings.xml", *([maven + "/conf/settings.xml"] if maven else [])]
        named = (local_repository(read_text(self.absolute(path)), home) for path in settings)
        default = next(filter(None, named), home + "/.m2/repository")
        return self.absolute(defined.get("-Dmaven.repo.local") or default)

    def jars(self) -> list[str]:
        """Paths in its repository, and in the one that it gets."""
        folders = (self.repository(), self.given["data_dir"] + "/repository")
        return sorted({os.path.relpath(jar, one) for one in folders for jar in jars_in(one)})

    def named_files(self) -> list[str]:
        """Values of options, variables and the configuration that are paths of files."""
        values = [option_value(word) for word in self.options]
        values += self.environment().values()
        values += re.findall(r'=\s*"([^"\n]+)"', read_text(self.config))
        return [value for value in dict.fromkeys(values) if os.path.isfile(self.absolute(value))]

    def problems(self) -> Iterator[Data]:
        """Why the node could lose something with the collection's unit."""
        for line in self.unit.lost():
            text = "The collection's unit has nothing in the place of %s. " % quoted(line)
            advice = "Move the line to a drop-in of its own, which stays."
            if line.key in ("ExecStart", "Type", ""):
                advice = "Let the unit start java itself, with Type=simple."
            yield problem(text + advice, line.key)
        for line in self.unit.overruling():
            text = "A drop-in for several services has %s. Move the line to the unit of this one."
            yield problem(text % quoted(line))
        for option in self.options:
            if option.startswith("@"):
                yield problem(
                    "Java has options in the file %s. Put them into the unit." % option[1:]
                )
        yield from self._problems_of_the_process()
        yield from self._problems_of_files()

    def _problems_of_the_process(self) -> Iterator[Data]:
        parent = self.process.parent
        if not self.has_service and parent.pid != 1:
            yield problem(
                "The node is a child of %s (process %d), which may start it again. End that"
                " process and let the node run on, or start the node with systemd."
                % (parent.name, parent.pid)
            )
        for path, read in ((self.config, self.config), (self.jar, self.open_jar)):
            if os.path.exists(read) and os.path.getmtime(read) > self.process.started + SLACK:
                text = (
                    "%s was written after the node started, so it may not be what runs. Restart"
                    " the node as before."
                )
                yield problem(text % path, path)
        if self.config and not os.path.isfile(self.config):
            text = "%s is missing, so the node's configuration is unknown. Restore the file."
            yield problem(text % self.config, self.config)

    def _problems_of_files(self) -> Iterator[Data]:
        for path in [*map(self.absolute, self.named_files()), *sorted(self._output_folders())]:
            if not is_seen(path, self.service):
                text = (
                    "The node uses %s, and the collection's unit hides that folder. Add a drop-in"
                    " with ProtectHome=read-only or PrivateTmp=false, or move the file."
                )
                yield problem(text % path, path)
        user, group = self.given["user"], self.given["group"]
        is_other = name_of(self.process.owner[0], pwd.getpwuid) != user
        for path in map(self.absolute, self.named_files()) if is_other else ():
            if path != self.config and not may(os.R_OK, path, user, group):
                text = "The node uses %s, which its new user %s cannot read. Let that user read it."
                yield problem(text % (path, user), path)
        yield from self._problems_of_output()
        link = self.given["install_dir"] + "/current"
        if os.path.exists(link) and not os.path.islink(link):
            text = "The collection needs %s for a link. Set aether_install_dir to another folder."
            yield problem(text % link)

    def _problems_of_output(self) -> Iterator[Data]:
        """Name the places to which the node could no longer write."""
        allowed = [*TEMPORARY, self.given["data_dir"], *self.unit.opened_folders()]
        writable = [Path(folder).resolve() for folder in allowed]
        folder_by_path = {path: os.path.dirname(path) for path in self.process.written_files()}
        for folder in self._output_folders().difference(folder_by_path.values()):
            folder_by_path[folder] = folder
        for path, folder in sorted(folder_by_path.items()):
            if not any(map(Path(path).resolve().is_relative_to, writable)):
                verb = "may write" if path == folder else "writes"
                yield problem(
                    f"The node {verb} to {path}, which the collection's unit forbids. Add a drop-in"
                    f" with ReadWritePaths={folder}.",
                    path,
                )

    def _output_folders(self) -> set[str]:
        variables = [
            f"{name}={value}"
            for name, value in self.environment().items()
            if not value.startswith("-")  # options, which Java has got one by one
        ]
        lines = read_text(self.config).splitlines()
        settings = [*self.more_options(), *self.options, *variables, *lines]
        return output_folders(settings, self.process.owner[0])


def jars_in(folder: str) -> Iterator[str]:
    """Those that the present user can read."""
    for above, _folders, names in os.walk(folder, followlinks=True):
        for jar in (os.path.join(above, name) for name in names if name.endswith(".jar")):
            if os.path.isfile(jar) and os.access(jar, os.R_OK, effective_ids=True):
                yield jar


def option_value(option: str) -> str:
    """What may be a path in an option of Java."""
    if option.startswith("-javaagent:"):
        return option.partition(":")[2].partition("=")[0]
    return option.partition("=")[2]


def local_repository(settings: str, home: str) -> str:
    """The folder that a settings.xml of Maven names. Empty if it names none."""
    text = re.sub(r"<!--.*?-->", "", settings, flags=re.S)
    found: Sequence[str] = re.findall(r"<localRepository>\s*(.*?)\s*</", text, re.S)
    path = "".join(found[:1]).replace("${user.home}", home)
    return home + path[1:] if path.partition("/")[0] == "~" else path


def _home(user: int) -> str:
    with suppress(KeyError):
        return pwd.getpwuid(user).pw_dir
    return "?"  # as Java has it
