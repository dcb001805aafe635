# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The folder on a host in which its node looks for the JARs of slices: a Maven repository.

Each method returns a script for /bin/sh, which runs as root. All that is in the folder belongs to
the node's user, and is read and written as that user.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import dataclass
from posixpath import dirname
from shlex import quote

# A node that an earlier release has started looks in the home of its user. So both are one folder.
STORE = """\
umask 022; cd "${1%/*}" || exit 1
[ -e "$1" ] || [ ! -d .m2/repository ] || ln -s .m2/repository "$1"
mkdir -p "$1" && cd "$1" || exit 1
home=$(getent passwd "$(id -u)" | cut -d: -f6)
m2="${1%/*}/.m2"
[ -e "$m2" ] || [ "$home" != "${1%/*}" ] || { mkdir "$m2" && ln -s "$1" "$m2/repository"; }
mkdir -p "${2%/*}" || exit 1
new="${2%/*}/.new.$$"; trap 'rm -f "$new"' EXIT
cat > "$new" || exit 1
[ "$(sha1sum < "$new")" = "$3  -" ] || { echo "it did not arrive whole" >&2; exit 1; }
sync "$new" 2>/dev/null; mv -f "$new" "$2" && : > "${2%/*}/.copied"
"""
# Until a play has made the folder, the node of an earlier release has only that in its home.
ENTER = '{ cd "$1" || cd "${1%/*}/.m2/repository"; } 2>/dev/null'
# Prints the file of dependencies of each slice as a line of JSON, so that no JAR has to travel.
DEPENDENCIES = """\
import json, os, sys, zipfile
for path in filter(os.path.isfile, sys.argv[1:]):
    try:
        jar = zipfile.ZipFile(path)
        names = [n for n in jar.namelist() if n.startswith("META-INF/dependencies/")]
        texts = [jar.open(name).read(2**20).decode() for name in names]
    except (OSError, ValueError, zipfile.BadZipFile):
        texts = []
    print(json.dumps([path, "\\n[slices]\\n".join(texts)]))
"""
# .copied tells when a JAR was needed last. Others may have put JARs there, too, and a node may
# have loaded any library.
OLD = """\
cd "$1" 2>/dev/null || exit 0; minutes=$2; shift 2
for jar; do touch -c "${jar%/*}/.copied"; done
find . -name .copied -mmin "+$minutes" | while read -r copied; do
  folder=${copied%/*}; name=${folder%/*}; group=${name%/*}
  grep -qsF -e META-INF/slice/ -e META-INF/blueprint.toml "$folder"/*.jar || continue
  echo "$(echo "${group#./}" | tr / .):${name##*/}:${folder##*/} $folder"
done
"""
SPARE = 60  # minutes; what was copied within them may be released next
# Only root can read the saved states.
CLEAN = """\
%s | while read -r artifact folder; do
  grep -rqsF --include=state.json "\\"$artifact\\"" %s || echo "$folder"
done | %s
"""
REMOVE = 'cd "$1" && while read -r folder; do rm -rf "$folder"; done'


def path_of(artifact: str) -> str:
    """Where the JAR of group:artifact:version or group:artifact:version:classifier is."""
    group, *names = artifact.split(":")
    folders = [*group.split("."), *names[:2]]
    return "%s/%s.jar" % ("/".join(folders), "-".join(names))


def checksums_in(output: bytes) -> dict[str, str]:
    """Path -> SHA-1, from what ``JarFolder.checksums`` has printed."""
    return {path: sha1 for sha1, path in map(str.split, output.decode().splitlines())}


def dependencies_in(output: bytes) -> dict[str, str]:
    """Path -> its file of dependencies, from what ``JarFolder.dependencies`` has printed."""
    try:
        return {str(path): str(text) for path, text in map(json.loads, output.splitlines())}
    except (ValueError, TypeError):
        return {}


@dataclass(frozen=True)
class JarFolder:
    """``user``: the node's, empty to stay the same user. ``saved``: the folder of states."""

    path: str
    user: str
    saved: str

    def checksums(self, artifacts: Iterable[str]) -> str:
        """Prints "SHA-1  path" for each JAR that is there. A new host has none, and no user."""
        script = ENTER + ' || exit 0; shift; sha1sum "$@" 2>/dev/null; :'
        if_installed = "[ -d %s ] || exit 0; " % quote(dirname(self.path))
        return if_installed + self._as_user(script, *map(path_of, artifacts))

    def store(self, artifact: str, sha1: str) -> str:
        """Reads the JAR from the standard input. It is there whole, or not at all."""
        return self._as_user(STORE, path_of(artifact), sha1)

    def read(self, artifact: str) -> str:
        """Prints the JAR."""
        return self._as_user(ENTER + ' && cat "$2"', path_of(artifact))

    def dependencies(self, artifacts: Iterable[str]) -> str:
        """Prints what ``dependencies_in`` reads. Nothing on a host without python3."""
        script = ENTER + ' || exit 0; shift; python3 -I -S -c "$@" 2>/dev/null; :'
        return self._as_user(script, DEPENDENCIES, *map(path_of, artifacts))

    def clean(self, needed: Iterable[str], seconds: int = 0) -> str:
        """Removes slices unless they are ``needed``, were within ``seconds``, or are saved."""
        old = self._as_user(OLD, str(SPARE + seconds // 60), *map(path_of, needed))
        return CLEAN % (old, quote(self.saved), self._as_user(REMOVE))

    def _as_user(self, script: str, *words: str) -> str:
        """``$1`` is the folder, then come the words."""
        return as_user(self.user, script, self.path, *words)


def as_user(user: str, script: str, *words: str) -> str:
    """A script for root that runs ``script`` as this user. Empty: as the same one."""
    name, line = quote(user), " ".join(map(quote, (script, "sh", *words)))
    if not user:
        return "sh -c " + line
    return "$([ $(id -un) = %s ] || echo runuser -u %s --) sh -c %s" % (name, name, line)
