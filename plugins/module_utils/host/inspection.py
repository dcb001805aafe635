# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the ``HostState`` of this host. Changes nothing."""

from __future__ import annotations

import grp
import os
import pwd
import re
import stat
import time
from collections.abc import Mapping, Sequence
from fnmatch import fnmatch
from glob import glob
from pathlib import Path
from typing import Any

from ..api.connection import MINTED
from ..basics.errors import Data
from ..basics.files import read_json
from ..basics.host_state import HostState
from ..basics.options import options
from .config.description import digest
from .config.sections import repositories_in
from .disk import Disk
from .firewall.state import read_filter
from .installed.adapter import compiled_source
from .installed.belonging import has_fresh_ids, node_id_of, peers_of
from .installed.key_files import DERIVED_KEYS, KEY_FILES, KEYS
from .installed.launcher_files import LauncherFiles, has_launcher
from .installed.obstacles import NEEDS, OF_NODE, lacks_git, obstacles_of
from .installed.ownership import RELEASE, known, name_of, shared_folders
from .installed.relocation import configured_ports, left_behind
from .installed.running import what_runs
from .installed.secret_files import secret_files
from .jars.node_jar import installed
from .notes import notes
from .notes.locking import DEFAULT_PATH, holder_of, is_locked
from .notes.maintenance import MARK
from .notes.pending_files import invocation_of, originals
from .notes.standby import read_note
from .states.state_reports import state_reports, survey
from .system import machine
from .system.liveness import hangs, keeper_hangs
from .system.machine import read_text
from .system.process import management_port_in
from .system.runtimes import find_java, find_python
from .system.sockets import lowest_unprivileged_port, ports_of_others
from .system.systemd import read_environment, without_value
from .system.unit import (
    FENCE,
    UNIT,
    is_masked,
    is_own,
    main_process,
    named_in,
    properties,
    starts_at_boot,
)

USER_GROUPS = re.compile(r"^\s*USERGROUPS_ENAB\s+yes\b", re.MULTILINE | re.IGNORECASE)
COMMAND = re.compile(r"^ExecStart=.*", re.M)
STEADY_AFTER = 10.0  # seconds; a keeper that cannot work ends sooner
UNNAMED_PORT = 8080  # of a node whose unit names no management port
OPTIONS = {
    **OF_NODE,
    **NEEDS,
    **options("path", paths=[], lock_path=DEFAULT_PATH),
    **options(cpu_seconds=0.0, wanted_release="", keep_releases=3),
}
MINUTES = 30  # older crashes do not count
# systemd logs this message when it restarts a failed service, and never for a planned start.
RESTART_SCHEDULED = "5eb03494b6584870a536b337290809b3"


def note(*path: str) -> str:
    return read_text("/".join(path)).strip()


def removable(names: Sequence[str], current: str, wanted: str, keep: int) -> list[str]:
    """The oldest of our releases beyond ``keep``, never the current or the wanted one."""
    staying = {wanted, current} - {""}
    others = [name for name in names if name not in staying and fnmatch(name, RELEASE)]
    return others[max(0, keep - len(staying)) :]


def described(module: Any, path: str) -> str:
    """KIND OWNER:GROUP MODE, and the sha256 of a file. The kind of a link is "other"."""
    found = os.lstat(path)
    is_file, is_folder = stat.S_ISREG(found.st_mode), stat.S_ISDIR(found.st_mode)
    kind = "directory" if is_folder else "file" if is_file else "other"
    owner = name_of(found.st_uid, pwd.getpwuid), name_of(found.st_gid, grp.getgrgid)
    line = "%s %s:%s %04o" % (kind, *owner, stat.S_IMODE(found.st_mode))
    return line + " " + module.sha256(path) if is_file else line


def other_nodes(service: str) -> list[str]:
    """List the services of other clusters' nodes that run on this host."""
    units = [path for path in glob(UNIT % "*") if "Description=Aether node " in read_text(path)]
    others = {os.path.basename(path).removesuffix(".service") for path in units} - {service}
    return sorted(filter(invocation_of, others))


def running_keeper(module: Any, service: str) -> dict[str, str]:
    """Describe the files of a keeper that is enabled and answers, so that a play leaves it alone.

    Empty for any other, and while a maintenance mark is left to remove.
    """
    try:
        started = main_process(properties(module, service)).started
    except IndexError:  # it has no process
        return {}
    is_enabled = starts_at_boot(service)
    is_marked = os.path.exists(f"{module.params['install_dir']}/{MARK}")
    if is_marked or not is_enabled or time.time() - started < STEADY_AFTER or keeper_hangs(service):
        return {}
    program = glob(f"/opt/{service}/**/*.py", recursive=True)
    paths = [UNIT % service, *glob(f"/etc/{service}/*"), *program]
    found = {path: described(module, path) for path in paths if os.path.lexists(path)}
    secrets = f"/etc/{service}/secrets.env"
    if secrets in found:  # the controller makes new certificates each time
        lasting = without_value(read_text(secrets), MINTED)
        found[secrets] = f"{found[secrets].rpartition(' ')[0]} {digest(lasting)}"
    return found


def adapters_of(install_dir: str, releases: Sequence[str]) -> dict[str, str]:
    sources = {name: compiled_source(Path(install_dir, "releases", name)) for name in releases}
    return {name: digest(source) for name, source in sources.items() if source}


def _is_disabled(service: str) -> bool:
    return is_own(UNIT % service) and not starts_at_boot(service)


def inspect_host(module: Any) -> HostState:
    """``module``: one with OPTIONS."""
    given = module.params
    service, user, data_dir = given["service"], given["user"], given["data_dir"]
    link = given["install_dir"] + "/current"
    has_release = os.path.exists(link + "/aether-node.jar")
    release = os.path.basename(os.path.realpath(link)) if has_release else ""
    names = machine.releases(given["install_dir"])
    folders = map(os.path.basename, glob(given["install_dir"] + "/releases/*"))
    with_empty = [*dict.fromkeys([*names, *folders])]  # a copy may have been interrupted
    account, default_group = known(pwd.getpwnam, user), "aether"
    if account and not known(grp.getgrnam, default_group):
        default_group = name_of(account.pw_gid, grp.getgrgid)
    text, unit = read_text(UNIT % service), properties(module)
    command, config_dir = "\n".join(COMMAND.findall(text)), named_in(text).get("config_dir")
    has_user_groups = USER_GROUPS.search(read_text("/etc/login.defs"))
    java, java_version = find_java(module.run_command, given["java"], given["java_version"])
    ports = configured_ports(service)
    is_active = unit["ActiveState"] in ("active", "reloading")
    disk = Disk(data_dir + "/repository", user, given["state_dir"], data=data_dir)
    keeper = read_json(f"/etc/{given['keeper_service_name']}/keeper.json")
    if given["keeper"] and isinstance(keeper.get("port"), int):
        ports["aether_keeper_port"] = keeper["port"]
    saved_states = survey(given["state_dir"], keeper.get("cluster")) if given["keeper"] else {}
    running = what_runs(given, unit)
    port = management_port_in(running["command"]) or ports.get("aether_management_port")
    keeper_services = [given["keeper_service_name"]] if given["keeper"] else []
    return HostState(
        java=java,
        java_version=java_version,
        python=find_python(module.run_command),
        lacks_git=lacks_git(given),
        user_exists=bool(account),
        makes_group=bool(has_user_groups and not known(grp.getgrnam, user)),
        release=release,
        default_group=default_group,
        group_exists=bool(known(grp.getgrnam, given["group"])),
        obstacles=obstacles_of({**given, "java": java}),
        shared_folders=shared_folders(given),
        left_behind=list(left_behind(given)),
        configured_ports=ports,
        releases=names,
        jar_releases=installed(given["install_dir"]),
        slice_jars=disk.survey(),
        removable=removable(with_empty, release, given["wanted_release"], given["keep_releases"]),
        active=is_active,
        hangs=is_active and hangs(port or UNNAMED_PORT),
        crashes=recent_crashes(module, unit),
        enabled=unit["UnitFileState"] == "enabled",
        masked=list(filter(is_masked, [service, *keeper_services])),
        keeper_disabled=any(map(_is_disabled, keeper_services)),
        has_secrets=bool(secret_files(service)),
        peers=peers_of(command),
        node_id=node_id_of(command),
        has_launcher=has_launcher(text),
        lacks_adapter=has_fresh_ids(text),
        members=[member.line for member in LauncherFiles(given["install_dir"]).members()],
        adapters=adapters_of(given["install_dir"], names),
        **running,
        credentials=running_credentials(service, config_dir or given["config_dir"]),
        repositories=repositories_in(read_text(given["config_dir"] + "/aether.toml")),
        fenced=os.path.exists(UNIT % service + ".d/" + FENCE),
        stale_lock=stale_lock(given["lock_path"]),
        has_states=os.path.exists(given["state_dir"]),
        saved_states=saved_states,
        state_reports=state_reports(given["state_dir"], unit["InvocationID"] if is_active else ""),
        keeper_collection=str(keeper.get("collection", "")),
        standby=vars(read_note(given["install_dir"])),
        other_nodes=other_nodes(service),
        ports_of_others=ports_of_others(unit),
        firewall=read_filter(module, service, port or UNNAMED_PORT),
        unprivileged_port_start=lowest_unprivileged_port(),
        full_restart=note(given["state_dir"], notes.FULL_RESTART, "name"),
        interrupted_run=read_json(f"{given['state_dir']}/{notes.INTERRUPTED_RUN}"),
        paths={p: described(module, p) for p in given["paths"] if os.path.lexists(p)},
        boot_id=machine.boot_id(),
        machine=machine.describe(int(unit["MainPID"] or 0), data_dir, given["cpu_seconds"]),
        restart_since=note(data_dir, notes.RESTART_SINCE),
        unfinished_step=note(given["install_dir"], notes.UNFINISHED_STEP),
        maintained_at=note(given["install_dir"], notes.MAINTAINED_AT),
    )


def stale_lock(path: str) -> Data:
    """Describe the run that has died, and whose lock still keeps others out. Else empty."""
    holder = holder_of(read_json(path), time.time())
    is_stale = holder["left"] and not is_locked(path) and os.path.exists(path)
    return holder if is_stale else {}


def recent_crashes(module: Any, unit: Mapping[str, str]) -> Data:
    """Describe the crashes that the journal has. Empty without a recent one.

    NRestarts would not do: each restart by a keeper or a playbook resets it.
    """
    if unit["LoadState"] != "loaded":
        return {}
    since = f"--since=-{MINUTES}min"
    of_unit = ["_PID=1", f"UNIT={unit['Id']}"]
    command = ["journalctl", "--quiet", "--no-pager", "--output=json", since, *of_unit]
    restarts = module.run_command([*command, f"MESSAGE_ID={RESTART_SCHEDULED}"])[1]
    count = restarts.count(RESTART_SCHEDULED)
    if count:  # the launcher gives up the start at the boot instead of waiting
        given_up = ["COMMAND=ExecStartPre", f"EXIT_STATUS={os.EX_TEMPFAIL}"]
        count = max(0, count - module.run_command([*command, *given_up])[1].count("EXIT_STATUS"))
    log_command = f"journalctl -u {unit['Id'].removesuffix('.service')} {since}"
    return {"count": count, "minutes": MINUTES, "log_command": log_command} if count else {}


def running_credentials(service: str, config_dir: str) -> Data:
    """Return the ``key_digests`` of the API keys that the node runs with. Empty if no node runs."""
    if not invocation_of(service):
        return {}
    replaced = originals(service)

    def at_start(name: str) -> str:
        path = f"{config_dir}/{name}"
        return (replaced[path] or {}).get("content", "") if path in replaced else read_text(path)

    keys = at_start(KEY_FILES[KEYS]) or read_environment(at_start("secrets.env")).get(KEYS, "")
    entries = [entry.split(":") for entry in keys.split(";") if entry]
    listed = [key for key, *rest in entries if not rest or rest[0] not in DERIVED_KEYS.values()]
    return {"key_digests": [digest(key) for key in listed]}
