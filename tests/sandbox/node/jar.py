# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Packs the simulated node as aether-node.jar, which is a Python archive as well.

A release is a version such as ``rc4`` or ``1.1.0``. Switches may follow a plus, as in
``rc4+time_factor=0.1``. Any other word there only gives the JAR another checksum.
"""

from __future__ import annotations

import hashlib
import re
import shutil
import tempfile
import zipfile
from collections.abc import Callable
from pathlib import Path

from simrc4.switches import Switches

HERE = Path(__file__).resolve().parent
STAMP = (2026, 1, 1, 0, 0, 0)  # the same bytes from the same sources
MAIN = "import sys\n\nfrom simrc4.process import main\n\nsys.exit(main(sys.argv[1:], %r))\n"
MANIFEST = """\
Manifest-Version: 1.0
Main-Class: Launcher
Created-By: pragmatica.aether sandbox
Implementation-Version: %s

"""
POM = "META-INF/maven/org.pragmatica-lite.aether/node/pom.properties"  # marks a node of Aether
RELEASE = re.compile(r"(rc\d+|\d+\.\d+\.\d+(?:-rc\d+)?)(?:\+(.*))?")
FOR_TESTS_ONLY = ("testing.py", "world.py", "witness.py")

Compiler = Callable[[Path, Path], None]  # runs javac: source folder, output folder


def switches_of(release: str) -> dict[str, str]:
    """Return the switches that go into the JAR. Raises ValueError for a wrong release or switch."""
    match = RELEASE.fullmatch(release)
    if not match:
        raise ValueError(f"'{release}' is no release. Write rc4, or rc4+time_factor=0.1.")
    version, words = match.groups("")
    switches = dict(word.split("=", 1) for word in words.split(",") if "=" in word)
    Switches().update(switches)
    return {"build_version": f"1.0.0-{version}" if version[0] == "r" else version, **switches}


def python_sources() -> list[Path]:
    return sorted(path for path in HERE.glob("simrc4/*.py") if path.name not in FOR_TESTS_ONLY)


def sources_digest(release: str) -> str:
    """Return a digest that changes with the release and with each source."""
    digest = hashlib.sha256(repr((release, switches_of(release))).encode())
    for path in sorted([*python_sources(), *HERE.glob("launcher/**/*.java"), Path(__file__)]):
        digest.update(path.read_bytes())
    return digest.hexdigest()


def java_sources(switches: dict[str, str]) -> list[Path]:
    """Return the launcher, the main class, and the types that the adapter needs."""
    folders = ["launcher", "launcher/rc4"]
    if Switches().update(switches).has_admission_hook:
        folders.append("launcher/hook")
    return [path for folder in folders for path in HERE.glob(folder + "/*.java")]


def compiled_classes(compile_java: Compiler, switches: dict[str, str]) -> dict[str, bytes]:
    """Compile the Java sources. Return each class by its path in the JAR."""
    with tempfile.TemporaryDirectory() as folder:
        source = Path(folder, "source")
        output = Path(folder, "classes")
        source.mkdir()
        output.mkdir()
        for path in java_sources(switches):
            shutil.copy(path, source)
        compile_java(source, output)
        classes = sorted(output.rglob("*.class"))
        return {str(path.relative_to(output)): path.read_bytes() for path in classes}


def build_jar(out: Path, compile_java: Compiler, release: str = "rc4") -> Path:
    switches = switches_of(release)
    entries = {
        "META-INF/MANIFEST.MF": MANIFEST % switches["build_version"],
        "__main__.py": MAIN % switches,
        "release.txt": release,
        POM: f"version={switches['build_version']}\n",
        **compiled_classes(compile_java, switches),
        **{str(path.relative_to(HERE)): path.read_bytes() for path in python_sources()},
    }
    out.parent.mkdir(parents=True, exist_ok=True)
    part = out.with_suffix(".part")
    with zipfile.ZipFile(part, "w", zipfile.ZIP_DEFLATED) as jar:
        for name, content in entries.items():
            jar.writestr(zipfile.ZipInfo(name, STAMP), content)
    part.replace(out)
    return out
