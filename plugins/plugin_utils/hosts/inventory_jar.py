# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The JAR that the inventory names: whether it can be used, and which changes need it.

Most changes start nodes with the build that the members have (operations/members/plan/steps.py).
They continue without the JAR, because a colleague's controller may lack it.
"""

from __future__ import annotations

import fcntl
import os
import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

from ansible import constants as C
from ansible.errors import AnsibleError

from ...module_utils.basics.checksums import checksum_of
from ...module_utils.basics.errors import Data, with_code
from ...module_utils.basics.limits import JAR_SIZE
from ...module_utils.basics.release import refusal
from ...module_utils.host.jars.archive import UnfitJar, verify
from ...module_utils.host.jars.node_jar import april_refusal, lacks_main_class, of_jar
from ..inventory.variables import HostVariables, Variables, value_of
from ..run_state import HostResults

VARIABLES = ("aether_jar", "aether_jar_url", "aether_jar_sha256")
# Values of aether_change that keep the build of the members, if there are any.
KEEPING_BUILD = ("add", "remove", "replace", "restart", "start")
MISMATCH = "did not match"  # what get_url says of a file with another checksum
NO_MAIN_CLASS = (
    "The JAR '{}' has no Main-Class, so it cannot start a node. It is the library that Aether's"
    " makers publish for Maven. Use aether-node.jar, which also has the node's dependencies."
)


@cache
def read_jar(path: str, url: str, sha256: str) -> Data:
    """``sha256`` of the JAR that the inventory names, and its ``size``, 0 for a download.

    ``problem``: why it cannot be used.
    """
    wanted = found = sha256.lower()
    size, problem = 0, ""
    if path:
        try:
            file = Path(path).expanduser()
            size = file.stat().st_size
            if size <= JAR_SIZE.most:
                found = checksum_of(file, "sha256")
            problem = _why_it_cannot_start(path)
        except OSError as error:
            problem = (
                f"The JAR '{path}' cannot be read on the controller ({error.strerror}). Set"
                " aether_jar to the path of aether-node.jar there, or aether_jar_url and"
                " aether_jar_sha256."
            )
    if url and (path or not re.fullmatch(r"[0-9a-f]{64}", wanted)):
        problem = (
            "Set either aether_jar (a path on the controller), or aether_jar_url with"
            " aether_jar_sha256 (64 hexadecimal digits)."
        )
    elif wanted and wanted != found:
        problem = (
            f"The sha256 of {path} is {found}, but aether_jar_sha256 is {sha256}. Use the right"
            " file, or correct the checksum."
        )
    return {"sha256": found, "size": size, "problem": problem}


def jar_of(variables: HostVariables) -> Data:
    return read_jar(*(value_of(name, variables) for name in VARIABLES))


def jar_problem(variables: HostVariables) -> str:
    """Say why a host's JAR cannot be used. That of a URL is only known after the download."""
    if value_of("aether_release", variables):
        return ""
    download = HostResults(variables).jar_download if value_of("aether_jar_url", variables) else {}
    return str(jar_of(variables)["problem"] or _download_problem(download))


def release_of_inventory(variables: Variables, looks: Iterable[Mapping[str, Any]]) -> Data:
    """Return the fields of the Release that the inventory names. Empty if that is unknown."""
    named, url = value_of("aether_release", variables), value_of("aether_jar_url", variables)
    name = (named or value_of("aether_jar_sha256", variables))[:12].lower()
    on_hosts = filter(None, ((seen.get("jar_releases") or {}).get(name) for seen in looks))
    path = value_of("aether_jar", variables)
    if url:  # where role aether_install keeps it
        path = "%s/aether-node-%s.jar" % (value_of("aether_download_dir", variables), name)
    return dict(next(on_hosts, None) or ({} if named else _release_of(os.path.expanduser(path))))


@cache
def _release_of(path: str) -> Data:
    release = of_jar(path)
    return release._asdict() if release else {}


def refusal_of_april(hosts: Iterable[HostVariables]) -> str:
    """Refuse an inventory that names an April build. Other checks report unusable variables."""
    for variables in hosts:
        with suppress(AnsibleError):
            release = release_of_inventory(variables, [])
            if why := april_refusal("The JAR of the inventory is", release):
                return f"No changes were made. {why}"
    return ""


def is_needed(change: str, inspections: Iterable[Mapping[str, Any]]) -> bool:
    """Tell whether this value of aether_change can start a node with the inventory's JAR."""
    has_members = any(map(_has_build_of_member, inspections))
    return not (change in KEEPING_BUILD and has_members)


def refusal_of_change(change: str, hosts: Iterable[HostVariables]) -> str:
    """Refuse a change that needs the JAR, for the first host whose JAR cannot be used."""
    for variables in hosts:
        if problem := jar_problem(variables):
            sentences = ["No changes were made.", problem]
            if change == "full_restart":
                empty = " ".join(f"-e {name}=" for name in VARIABLES if variables.get(name))
                sentences.append(f"If every host has the build already, add {empty} instead.")
            return with_code(" ".join(sentences), "jar")
    return ""


def jar_checksum(jar: str, url: str = "", sha256: str = "") -> str:
    """The sha256 of the JAR that the inventory names. Raises AnsibleError if it cannot be used."""
    found = read_jar(jar, url, sha256)
    problem = found["problem"] or ("" if jar or url else "Set aether_jar or aether_jar_url.")
    if problem:
        raise AnsibleError(with_code(f"{problem} No changes were made.", "jar"))
    return str(found["sha256"])


def jar_refusal(jar: str) -> str:
    """Why the collection cannot operate a JAR on the controller. Else empty."""
    release = of_jar(os.path.expanduser(jar))
    return refusal("The JAR of the inventory is", release) or _why_it_cannot_start(jar)


def jar_to_check(wants: Data, download: Mapping[str, Any]) -> Data:
    """The JAR with its ``release``. ``download``: as role aether_install has noted it."""
    jar = read_jar(wants["jar"], wants["jar_url"], wants["jar_sha256"])
    jar = {**jar, "has_wrong_checksum": _has_wrong_checksum(wants, jar["sha256"], download)}
    if wants["jar_url"] and (problem := _download_problem(download)):
        return {**jar, "problem": jar["problem"] or problem}
    path = download.get("dest", "") if wants["jar_url"] else wants["jar"]
    release = of_jar(os.path.expanduser(path))
    return {**jar, "release": release._asdict()} if release else jar


def _has_wrong_checksum(wants: Data, of_file: str, download: Mapping[str, Any]) -> bool:
    """Tell whether aether_jar_sha256 is known to be wrong. A missing JAR does not show that."""
    wanted = str(wants["jar_sha256"]).lower()
    if not wanted:
        return False
    is_other_download = bool(wants["jar_url"]) and MISMATCH in download.get("problem", "")
    return wanted != of_file or is_other_download


def _download_problem(download: Mapping[str, Any]) -> str:
    return str(download.get("problem") or _why_it_cannot_start(download.get("dest", "")))


def _why_it_cannot_start(path: str) -> str:
    file = Path(path).expanduser()
    if not os.path.isfile(file):
        return ""
    try:
        _verify_once(file)
    except UnfitJar as error:
        return f"{error} Get aether-node.jar again."
    return NO_MAIN_CLASS.format(path) if lacks_main_class(str(file)) else ""


def _verify_once(file: Path) -> None:
    """Verify a JAR in the first task of a run. That takes a second, and many tasks ask."""
    facts = file.stat()
    name = f"verified-{facts.st_dev}-{facts.st_ino}-{facts.st_size}-{facts.st_ctime_ns}"
    mark = Path(C.DEFAULT_LOCAL_TMP, name)
    with open(f"{mark}.lock", "wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # that task has a process for each host
        if not mark.exists():
            verify(file)
            mark.touch()


def _has_build_of_member(inspection: Mapping[str, Any]) -> bool:
    was_member = inspection.get("has_states") and inspection.get("release")
    return bool(inspection.get("active") or was_member)
