# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compiles the admission adapter against an installed JAR, into the folder of that JAR."""

from __future__ import annotations

import shutil
from pathlib import Path

from ...basics.errors import AetherError
from ..system.machine import read_text
from ..system.runtimes import JAVA_VERSION, Run

FOLDER = "admission"
SOURCE = "OwnHosts.java"
SERVICE = "META-INF/services/org.pragmatica.aether.environment.EnvironmentIntegrationFactory"
COMPILER = "jdk.compiler"

NO_COMPILER = (
    "{java} has no module jdk.compiler, which compiles the admission adapter. Install a JDK of"
    " Java {version} or later, and name its program java in aether_java."
)
DOES_NOT_FIT = "The admission adapter does not compile against {jar}. Use Aether 1.0.0-rc4. {error}"


def compiled_source(release: Path) -> str:
    """Return the source of the adapter that this release has. Empty without one."""
    return read_text(str(release / FOLDER / SOURCE))


def compile_adapter(run: Run, java: str, release: Path, source: str) -> None:
    """Raises AetherError (``no_adapter``). The source is written last, and so marks a whole one."""
    jar = release / "aether-node.jar"
    staged = release / f"{FOLDER}.new"
    shutil.rmtree(staged, ignore_errors=True)
    (staged / SERVICE).parent.mkdir(parents=True)
    (staged / SERVICE).write_text("OwnHosts\n", encoding="utf-8")
    (staged / SOURCE).write_text(source, encoding="utf-8")
    level = str(JAVA_VERSION)
    compiler = [java, "-XX:TieredStopAtLevel=1", "-m", f"{COMPILER}/com.sun.tools.javac.Main"]
    options = ["-proc:none", "-Xlint:-options", "-source", level, "-target", level]
    paths = ["-cp", str(jar), "-d", str(staged), str(staged / SOURCE)]
    try:
        code, output, errors = run([*compiler, *options, *paths])
        if code == 0:
            _move_files(staged, release / FOLDER)
        elif COMPILER not in run([java, "--list-modules"])[1]:
            raise AetherError("no_adapter", NO_COMPILER.format(java=java, version=JAVA_VERSION))
        else:
            first_line = (errors or output).strip().partition("\n")[0]
            raise AetherError("no_adapter", DOES_NOT_FIT.format(jar=jar, error=first_line))
    finally:
        shutil.rmtree(staged)


def _move_files(staged: Path, folder: Path) -> None:
    """A node that starts meanwhile finds each file whole."""
    (folder / SERVICE).parent.mkdir(parents=True, exist_ok=True)
    # OwnHosts$1.class sorts first, so it is in place before the class that loads it.
    classes = sorted(path.name for path in staged.glob("*.class"))
    for name in (*classes, SERVICE, SOURCE):
        (staged / name).replace(folder / name)
