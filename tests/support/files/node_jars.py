# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""JARs that say what those of the product say about their release, and have nothing else."""

from __future__ import annotations

import zipfile

POM = "META-INF/maven/org.pragmatica-lite.aether/node/pom.properties"


def node_jar(
    path, pom="", manifest="", main="org.pragmatica.aether.Main", compression=zipfile.ZIP_DEFLATED
):
    """``pom``, ``manifest``: the version in each. Returns the path as a text."""
    lines = ["Manifest-Version: 1.0"]
    lines += ["Main-Class: " + main] if main else []
    lines += ["Implementation-Version: " + manifest] if manifest else []
    path.parent.mkdir(parents=True, exist_ok=True)
    with zipfile.ZipFile(path, "w", compression) as jar:
        jar.writestr("META-INF/MANIFEST.MF", "\r\n".join([*lines, "", ""]))
        if pom:
            jar.writestr(POM, "artifactId=node\nversion=%s\n" % pom)
    return str(path)
