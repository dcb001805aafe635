# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An application as Maven has built it, and further versions of it without a compiler."""

from __future__ import annotations

import copy
import re
import shutil
import subprocess
import tomllib
import zipfile
from dataclasses import dataclass, replace
from pathlib import Path

from client import Ask

BLUEPRINT = "META-INF/blueprint.toml"
MARKET = Path(__file__).with_name("market")
CANNOT_START = "Factory.class"  # the class that makes the instances of a slice


@dataclass(frozen=True)
class Application:
    """``file``: its blueprint, or the JAR of that. ``folders``: of its slices and libraries.

    ``route``: a path that answers a plain GET; empty if it has none. ``asks``: what clients send
    instead, best a request for each slice.
    """

    file: Path
    folders: tuple[Path, ...]
    route: str
    asks: tuple[Ask, ...] = ()

    @property
    def requests(self) -> tuple[Ask, ...]:
        return self.asks or (Ask(self.route),)

    @property
    def blueprint(self) -> dict:
        if self.file.suffix != ".jar":
            return tomllib.loads(self.file.read_text(encoding="utf-8"))
        with zipfile.ZipFile(self.file) as jar:
            return tomllib.loads(jar.read(BLUEPRINT).decode())

    @property
    def name(self) -> str:
        return self.blueprint["id"].split(":")[1]

    @property
    def slices(self) -> dict[str, int]:
        """Artifact -> instances."""
        return {s["artifact"]: s.get("instances", 1) for s in self.blueprint["slices"]}

    def jar_of(self, artifact: str) -> Path:
        group, name, version = artifact.split(":")
        file = "%s-%s.jar" % (name, version)
        places = (Path(file), Path(*group.split("."), name, version, file))
        found = [folder / p for folder in self.folders for p in places if (folder / p).is_file()]
        assert found, "%s is in no folder of --application-jars" % file
        return found[0]

    def version(
        self, major: int, folder: Path, broken: str = "", can_insert: bool = True
    ) -> Application:
        """Write a version with another first digit. ``broken``: a slice that cannot start in it.

        Without ``can_insert``, its slices start, but the database rejects their INSERT statements.
        """
        folder = folder / ("%s-%d" % (self.name, major))
        folder.mkdir(exist_ok=True)
        names = [artifact.rpartition(":")[0] for artifact in (self.blueprint["id"], *self.slices)]
        # Classes name the slices that they call. With one digit for another, they stay valid.
        pattern = re.compile(rb"((?:%s):\^?)\d" % "|".join(map(re.escape, names)).encode())

        def renewed(data: bytes) -> bytes:
            if not can_insert:
                data = data.replace(b"INSERT INTO", b"INSERT ONTO")
            return pattern.sub(rb"\g<1>%d" % major, data)

        def rewrite(source: Path, target: Path, is_broken: bool = False) -> None:
            with zipfile.ZipFile(source) as old, zipfile.ZipFile(target, "w") as new:
                for entry in old.namelist():
                    data = old.read(entry)
                    if entry.endswith("MANIFEST.MF"):
                        data = data.replace(b"\r\n ", b"")  # long lines are folded
                    if not (is_broken and entry.endswith(CANNOT_START)):
                        # With the old date, the same version is the same file each time.
                        new.writestr(copy.copy(old.getinfo(entry)), renewed(data))

        for artifact in self.slices:
            _group, name, version = renewed(artifact.encode()).decode().split(":")
            target = folder / ("%s-%s.jar" % (name, version))
            rewrite(self.jar_of(artifact), target, artifact == broken)
        file = folder / self.file.name
        if file.suffix == ".jar":
            rewrite(self.file, file)
        else:
            file.write_bytes(renewed(self.file.read_bytes()))
        return replace(self, file=file, folders=(folder, *self.folders))


def market(folder: Path) -> Application:
    """Our own application. Maven needs the product's artifacts in its local repository."""
    project = folder / "market"
    slices, library = project / "slices" / "target", project / "money" / "target"
    if not (slices / "blueprint.toml").exists():
        assert shutil.which("mvn"), "this needs Maven 3.9 and Java 25, or --application"
        shutil.copytree(MARKET, project, dirs_exist_ok=True)
        words = ["mvn", "--batch-mode", "--quiet", "package"]
        done = subprocess.run(words, cwd=project, capture_output=True, text=True, check=False)
        assert done.returncode == 0, "Maven cannot build %s: %s" % (MARKET, done.stdout[:2000])
    return Application(slices / "blueprint.toml", (slices, library), "/market/quote")
