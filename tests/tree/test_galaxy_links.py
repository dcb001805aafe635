# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The READMEs in the package of a release have links that work on Galaxy. No address is asked."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
import tarfile
from pathlib import Path

import pytest
import yaml
from support.files.python_tools import ROOT

REPOSITORY = "https://git.example.org/team/aether"
TARGET = re.compile(r"\]\(([^)]+)\)")
GALAXY = yaml.safe_load((ROOT / "galaxy.yml").read_text())
TAG = f"v{GALAXY['version']}"


@pytest.fixture
def checkout(tmp_path):
    folder = tmp_path / "checkout"
    shutil.copytree(ROOT, folder, ignore=shutil.ignore_patterns(".*", "__pycache__"))
    (folder / "galaxy.yml").write_text(yaml.dump({**GALAXY, "repository": f"{REPOSITORY}.git"}))
    return folder


def build_as_the_release_does(checkout):
    workflow = yaml.safe_load((ROOT / ".github/workflows/release.yml").read_text())
    steps = {step.get("name"): step for step in workflow["jobs"]["publish"]["steps"]}
    lines = steps["Build the collection"]["run"].splitlines()
    script = "\n".join(line for line in lines if "pip install" not in line)
    environment = {
        "PATH": os.pathsep.join([str(Path(sys.executable).parent), os.defpath]),
        "HOME": str(checkout.parent),
        "RUNNER_TEMP": str(checkout.parent),
    }
    command = ["bash", "-ec", script]
    return subprocess.run(
        command, cwd=checkout, env=environment, capture_output=True, text=True, check=False
    )


@pytest.mark.lengthy
def test_each_link_leads_to_its_file_at_the_tag(checkout):
    done = build_as_the_release_does(checkout)
    assert done.returncode == 0, done.stderr
    (package,) = checkout.parent.glob("dist/*.tar.gz")
    pages = [ROOT / "README.md", *ROOT.glob("roles/*/README.md")]
    with tarfile.open(package) as archive:
        texts = {p: archive.extractfile(str(p.relative_to(ROOT))).read().decode() for p in pages}
    views = set()
    for page, packed in texts.items():
        original = page.read_text()
        assert TARGET.sub("", packed) == TARGET.sub("", original)
        for before, after in zip(TARGET.findall(original), TARGET.findall(packed), strict=True):
            if before.startswith("https://"):
                assert after == before
                continue
            assert after.startswith(f"{REPOSITORY}/"), page
            view, tag, path = after.removeprefix(f"{REPOSITORY}/").split("/", 2)
            place = f"{page}{before}" if before.startswith("#") else page.parent / before
            assert (tag, str(ROOT / path)) == (TAG, os.path.normpath(place))
            views.add(view)
    assert views == {"blob", "raw", "tree"}
    assert f"({REPOSITORY}/raw/{TAG}/docs/site/terminal.svg)" in texts[pages[0]]


def test_a_link_without_a_target_stops_the_release(checkout):
    (checkout / "README.md").write_text("[Gone](docs/gone.md)\n")
    done = build_as_the_release_does(checkout)
    assert done.returncode != 0
    assert "links to docs/gone.md, which the repository lacks" in done.stderr
