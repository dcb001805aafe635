# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files that the examples in the modules' documentation name."""

from __future__ import annotations

import zipfile

from support.files.slice_jars import blueprint_jar, slice_jar

SHOP = 'id = "org.example:shop:{0}"\n[[slices]]\nartifact = "org.example:cart:{0}"\ninstances = 2\n'
ROUTES = [("GET", "/notes/count", "public")]


def make_files(folder):
    """Two versions of an application, and the JAR of another slice."""
    (folder / "shop.toml").write_text(SHOP.format("1.0.0"), encoding="utf-8")
    for version in ("1.0.0", "1.1.0"):
        artifact = "org.example:cart:" + version
        slice_jar(folder / ("cart-%s.jar" % version), artifact, routes=ROUTES)
    (folder / "target").mkdir()
    jar = folder / "target" / "shop-1.1.0-blueprint.jar"
    blueprint_jar(jar, SHOP.format("1.1.0"), "V001__notes.sql")
    with zipfile.ZipFile(folder / "my-slice-1.0.0.jar", "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\n")
