# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A small JAR for the repository of a cluster."""

from __future__ import annotations

import zipfile

NAME = "com.example:greeter:1.0.0"


def jar(folder, text="one", name=""):
    path = folder / ("%s.jar" % (name or text))
    with zipfile.ZipFile(path, "w") as archive:
        archive.writestr(zipfile.ZipInfo("text"), text)
    return path
