# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user installs the collection as README says, also over an older one, and runs the main job."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from environments import CORES, ROOT, core

sys.path.insert(0, str(ROOT / "tests" / "plays"))

from lab import Lab  # noqa: E402

THREE, FIVE = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4", "n5"]
SOURCES = ("package", "clone", "git")
LINK = re.compile(r"\]\((?!https?:|#)([^)#]+)")


class User:
    """Somebody with an empty home, an empty folder, and ansible-core with the libraries."""

    def __init__(self, folder: Path):
        self.folder, self.programs = folder, core(max(CORES)).path / "bin"
        (folder / "work").mkdir()

    def run(self, program: str, *arguments: str) -> str:
        own = {"HOME": str(self.folder), "PATH": "%s:/usr/sbin:/usr/bin:/sbin:/bin" % self.programs}
        kept = {name: os.environ[name] for name in ("LANG", "SSL_CERT_FILE") if name in os.environ}
        done = subprocess.run(
            [str(self.programs / program), *arguments],
            cwd=self.folder / "work",
            env=dict(kept, **own),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        assert done.returncode == 0, done.stdout
        return done.stdout

    @property
    def installed(self) -> Path:
        return self.folder / ".ansible" / "collections" / "ansible_collections/pragmatica/aether"

    def version(self) -> str:
        about = json.loads((self.installed / "MANIFEST.json").read_text(encoding="utf-8"))
        return str(about["collection_info"]["version"])

    def install_older(self) -> None:
        """A release 0.1.0 with a file that later ones do not have."""
        older = self.folder / "older"
        (older / "plugins").mkdir(parents=True)
        (older / "plugins" / "old.txt").touch()
        (older / "README.md").touch()
        text = (ROOT / "galaxy.yml").read_text(encoding="utf-8")
        text = re.sub(r"(?m)^version: .*", "version: 0.1.0", text)
        (older / "galaxy.yml").write_text(text, encoding="utf-8")
        self.run("ansible-galaxy", "collection", "install", str(older))
        assert self.version() == "0.1.0"

    def install(self, source: str, tarball: Path) -> None:
        places = {"package": str(tarball), "clone": str(ROOT), "git": "git+file://%s" % ROOT}
        self.run("ansible-galaxy", "collection", "install", places[source])


@pytest.mark.parametrize("source", SOURCES)
def test_the_new_release_replaces_an_older_one(source, tarball, tmp_path):
    user = User(tmp_path)
    user.install_older()
    user.install(source, tarball)
    assert user.version() != "0.1.0"
    assert not (user.installed / "plugins" / "old.txt").exists()
    assert "playbook: " in user.run(
        "ansible-playbook", "-i", "localhost,", "pragmatica.aether.site", "--syntax-check"
    )


@pytest.mark.slow
@pytest.mark.parametrize("source", ["package", "git"])
def test_the_main_job(source, tarball, tmp_path):
    user = User(tmp_path)
    user.install_older()
    user.install(source, tarball)
    with Lab("t-install", FIVE, tmp_path) as lab:
        for name, hosts, play in (
            ("three", THREE, "site"),
            ("three", THREE, "status"),
            ("five", FIVE, "add_node"),
        ):
            path = shutil.copy(lab.inventory(hosts), user.folder / "work" / (name + ".json"))
            shown = user.run("ansible-playbook", "-i", path, "pragmatica.aether." + play)
            assert "%d of %d healthy" % (len(hosts), len(hosts)) in shown, shown
            warnings = [line for line in shown.splitlines() if "DeprecationWarning" in line]
            assert [line for line in warnings if "/site-packages/ansible/" not in line] == []


def test_links_in_the_package_lead_somewhere(tarball, tmp_path):
    subprocess.run(["tar", "-xf", tarball, "-C", tmp_path], check=True)
    pages = list(tmp_path.rglob("*.md"))
    links = [
        (page.relative_to(tmp_path), link, (page.parent / link).exists())
        for page in pages
        for link in LINK.findall(re.sub("`[^`]*`", "", page.read_text(encoding="utf-8")))
        if link != "variables.md"  # bin/docs makes it
    ]
    assert len(links) > 80
    assert [(str(page), link) for page, link, exists in links if not exists] == []
