# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pack the simulated node as ``aether-node.jar``: a runnable JAR for Java 25 that is a Python archive as well.

``api``: which node it is, ``v1`` or ``runbook``; ``release``: a word put into it, so that a test can have two releases
with different checksums. A release such as ``rc4`` packs simrc4 instead, with switches after a plus: ``rc4+time_factor=0.1``.
"""

from __future__ import annotations

import hashlib
import re
import shutil
import subprocess
import tempfile
import zipfile
from pathlib import Path
from typing import Callable

HERE = Path(__file__).resolve().parent
STAMP = (2026, 1, 1, 0, 0, 0)  # the same bytes from the same sources
MAIN = "import sys\n\nfrom simnode.__main__ import main\n\nsys.exit(main(sys.argv[1:], %r))\n"
MANIFEST = "Manifest-Version: 1.0\nMain-Class: Launcher\nCreated-By: pragmatica.aether sandbox\n%s\n"
POM = "META-INF/maven/org.pragmatica-lite.aether/node/pom.properties"  # shows that it is a node of Aether
RC4_MAIN = "import sys\n\nfrom simrc4.process import main\n\nsys.exit(main(sys.argv[1:], %r))\n"
LATER_RELEASE = re.compile(r"(rc\d+|\d+\.\d+\.\d+(?:-rc\d+)?)(?:\+(.*))?")
FOR_TESTS_ONLY = ("testing.py", "world.py", "witness.py")


def rc4_switches(release: str) -> dict:
    """What goes into the JAR of a release after April; empty for any other word. Raises ValueError for a wrong switch."""
    match = LATER_RELEASE.fullmatch(release)
    if not match:
        return {}
    from simrc4.switches import Switches

    switches = dict(word.split("=", 1) for word in (match[2] or "").split(",") if "=" in word)
    Switches().update(switches)
    return {"build_version": "1.0.0-" + match[1] if match[1].startswith("rc") else match[1], **switches}


def sources(release: str) -> list:
    packages = ("simnode", "simrc4") if rc4_switches(release) else ("simnode",)
    return sorted(path for package in packages for path in HERE.glob(package + "/*.py") if path.name not in FOR_TESTS_ONLY)


def sources_digest(release: str = "", api: str = "v1") -> str:
    """Changes when a source does; ``release`` and ``api`` tell builds of the same sources apart."""
    digest = hashlib.sha256(("%s %s" % (api, release)).encode())
    for path in sorted([*sources(release), *HERE.glob("launcher/**/*.java"), Path(__file__)]):
        digest.update(path.read_bytes())
    return digest.hexdigest()


def java_sources(switches: dict) -> list:
    """Return the launcher, and for rc4 its main class and the types that the adapter needs."""
    from simrc4.switches import Switches

    folders = ["launcher"]
    if switches:
        folders.append("launcher/rc4")
    if switches and Switches().update(switches).has_admission_hook:
        folders.append("launcher/hook")
    return [path for folder in folders for path in HERE.glob(folder + "/*.java")]


def compiled_classes(
    folder: Path, compile_java: Callable[[Path, Path], None], switches: dict
) -> dict:
    """Compile the Java sources in ``folder``. Return each class by its path in the JAR."""
    source = folder / "source"
    output = folder / "classes"
    source.mkdir()
    output.mkdir()
    for path in java_sources(switches):
        shutil.copy(path, source)
    compile_java(source, output)
    classes = sorted(output.rglob("*.class"))
    return {str(path.relative_to(output)): path.read_bytes() for path in classes}


def build_jar(out: Path, compile_java: Callable[[Path, Path], None], release: str = "", api: str = "v1") -> Path:
    """Write the JAR to ``out``. ``compile_java(source folder, output folder)`` runs javac."""
    with tempfile.TemporaryDirectory() as folder:
        switches = rc4_switches(release)
        classes = compiled_classes(Path(folder), compile_java, switches)
        manifest = MANIFEST % ("Implementation-Version: %s\n" % switches["build_version"] if switches else "")
        main = RC4_MAIN % switches if switches else MAIN % api
        entries = {"META-INF/MANIFEST.MF": manifest.encode(), "__main__.py": main.encode(), "release.txt": release.encode()}
        entries.update({POM: b"version=%s\n" % switches["build_version"].encode()} if switches else {})
        entries.update(classes)
        entries.update({str(path.relative_to(HERE)): path.read_bytes() for path in sources(release)})
        out.parent.mkdir(parents=True, exist_ok=True)
        part = out.with_suffix(".part")
        with zipfile.ZipFile(part, "w", zipfile.ZIP_DEFLATED) as jar:
            for name, data in entries.items():
                jar.writestr(zipfile.ZipInfo(name, STAMP), data)
        part.replace(out)
    return out


def javac(command: list) -> Callable[[Path, Path], None]:
    """A compiler from a javac on this machine."""

    def compile_java(source: Path, output: Path) -> None:
        subprocess.run([*command, "--release", "25", "-d", str(output), *map(str, source.glob("*.java"))], check=True)

    return compile_java
