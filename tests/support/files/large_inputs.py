# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes deployments that are past one limit each."""

from __future__ import annotations

import zipfile

from ansible_collections.pragmatica.aether.plugins.module_utils.basics import limits

from support.clusters.rc4_members import SHOP
from support.files.slice_jars import blueprint_jar, slice_jar

CART = "org.example:cart:1.0.0"
ROUTES = [("GET", "/cart/count", "public")]
TEXT = SHOP % ("1.0.0", "1.0.0")
LONG_TEXT = TEXT + "#" * limits.BLUEPRINT_SIZE.most


def sparse(path, size):
    """Lengthen a file without using the disk."""
    with path.open("ab") as file:
        file.truncate(size)
    return path


def _blueprint(folder, text=TEXT):
    (folder / "shop.toml").write_text(text)
    return folder / "shop.toml"


def _cart(folder):
    return slice_jar(folder / "cart-1.0.0.jar", CART, (), ROUTES)


def _with_size(path, name, size):
    """Add a file for which the JAR lists this size. A refusal must not unpack it."""
    with zipfile.ZipFile(path, "a") as jar:
        jar.writestr(name, "")
        jar.getinfo(name).file_size = size
    return path


def _slice_with(name, limit):
    def make(folder):
        _with_size(_cart(folder), name, limit.most + 1)
        return _blueprint(folder)

    return limit, make


def _large_jar(folder):
    sparse(_cart(folder), limits.JAR_SIZE.most + 1)
    return _blueprint(folder)


def _long_directory(folder):
    with zipfile.ZipFile(_cart(folder), "a") as jar:
        for number in range(limits.JAR_DIRECTORY.most // 50_000 + 1):
            jar.writestr(f"{number:050000}", "")
    return _blueprint(folder)


def _many_slices(folder):
    tables = (f'[[slices]]\nartifact = "a.b:s{n}:1.0.0"\n' for n in range(limits.SLICES.most))
    return _blueprint(folder, TEXT + "".join(tables))


def _large_migration(folder):
    jar = blueprint_jar(folder / "shop.jar", TEXT)
    return _with_size(jar, "schema/V001__seed.sql", limits.JAR_MIGRATIONS.most + 1)


# Name -> (the limit, a function that writes into a folder and returns the blueprint).
DEPLOYMENTS = {
    "blueprint": (limits.BLUEPRINT_SIZE, lambda f: _blueprint(f, LONG_TEXT)),
    "wrong file": (limits.BLUEPRINT_SIZE, lambda f: sparse(f / "shop.zip", 5 * limits.GIB)),
    "blueprint in a JAR": (limits.BLUEPRINT_SIZE, lambda f: blueprint_jar(f / "a.jar", LONG_TEXT)),
    "slices": (limits.SLICES, _many_slices),
    "instances": (limits.INSTANCES, lambda f: _blueprint(f, TEXT + "instances = 1001\n")),
    "JAR": (limits.JAR_SIZE, _large_jar),
    "unpacked JAR": _slice_with("zeros", limits.JAR_SIZE),
    "files in a JAR": (limits.JAR_DIRECTORY, _long_directory),
    "manifests": _slice_with("META-INF/resources.toml", limits.JAR_MANIFESTS),
    "migrations": (limits.JAR_MIGRATIONS, _large_migration),
}
