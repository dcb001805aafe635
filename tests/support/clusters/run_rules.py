# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A rule for every task on simulated members: a dry run or a refused one writes nothing."""

from __future__ import annotations


class Writes:
    """Notes what a Members cluster is sent from now on, and what changes in its hosts' JARs."""

    def __init__(self, cluster):
        self._cluster = cluster
        self._known = len(cluster.writes)
        self._jars = self._read_jars()

    def assert_none(self):
        jars = sorted(str(path) for path, _time in self._jars ^ self._read_jars())
        written = [*self._cluster.writes[self._known :], *jars]
        assert not written, f"A run that may change nothing has written {written}"

    def _read_jars(self):
        jars = self._cluster.folder.glob("hosts/*/repository/**/*.jar")
        return {(jar, jar.stat().st_mtime_ns) for jar in jars}
