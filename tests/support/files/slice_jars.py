# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes JARs of slices and blueprints as the product's build makes them, without any class."""

from __future__ import annotations

import zipfile

HEAD = (
    "Manifest-Version: 1.0\r\nEnvelope-Version: dev\r\n"
    "Slice-Artifact: %s\r\nSlice-Class: %s\r\n\r\n"
)
FACTORY = "org.example.CartFactory"
SHARED = "[shared]\norg.pragmatica-lite:core:^1.0.0-rc1\n"


def slice_jar(
    path, artifact, resources=(), routes=(), calls=(), libraries=SHARED, more=(), envelope="dev"
):
    """``resources``: (kind, section). ``routes``: (method, path, security).

    ``more``: lines of the manifest. ``envelope``: the April builds write 7 or 8, and 1.0.0-rc4
    writes 1000. The default is not tied to a release.
    """
    lines = ["#Slice manifest", "slice.factory=" + FACTORY, *more]
    for number, (kind, section) in enumerate(resources):
        lines += [
            "resource.%d.type=%s" % (number, kind),
            "resource.%d.config=%s" % (number, section),
        ]
    for number, route in enumerate(routes):
        values = [value.replace(":", "\\:") for value in route]
        names = ("method", "path", "security")
        lines += ["route.%d.%s=%s" % (number, name, v) for name, v in zip(names, values)]
    path.parent.mkdir(parents=True, exist_ok=True)
    with zipfile.ZipFile(path, "w") as jar:
        head = HEAD.replace("dev", envelope) % (artifact, FACTORY)
        jar.writestr("META-INF/MANIFEST.MF", head)
        jar.writestr("META-INF/slice/Cart.manifest", "\n".join(lines) + "\n")
        jar.writestr("META-INF/dependencies/" + FACTORY, "\n".join([libraries, "[slices]", *calls]))
    return path


def topic_lines(publishes=(), subscribes=()):
    """Return the lines of a manifest, for ``more``. Both arguments list sections."""
    lines = [
        f"publish.topics.count={len(publishes)}",
        f"reactive.count={len(subscribes)}",
    ]
    for number, section in enumerate(publishes):
        lines.append(f"publish.topic.{number}.config={section}")
        lines.append(f"publish.topic.{number}.messageType=org.example.Message")
    for number, section in enumerate(subscribes):
        lines.append(f"reactive.{number}.category=subscription")
        lines.append(f"reactive.{number}.config={section}")
        lines.append(f"reactive.{number}.method=on{number}")
        lines.append(f"reactive.{number}.messageType=org.example.Message")
    return lines


def blueprint_jar(path, text, *migrations):
    with zipfile.ZipFile(path, "w") as jar:
        jar.writestr("META-INF/blueprint.toml", text)
        for name in migrations:
            jar.writestr("schema/" + name, "SELECT 1;")
    return path
