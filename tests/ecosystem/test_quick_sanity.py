# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks of ansible-test sanity that are quick enough for each change.

test_gates.py runs all of them, on the oldest and the newest core.
"""

from __future__ import annotations

from environments import core, oldest_core, python_for

SLOW = ("ansible-doc", "changelog", "import", "pylint")
CHECKS = {
    "validate-modules": ["--skip-test=" + name for name in SLOW],
    # It takes a process for each file, and the modules import all that hosts get.
    "import": ["--test=import", "plugins/modules/"],
}


def test_the_quick_checks_of_sanity(shipped):
    version = oldest_core()
    words = ["ansible-test", "sanity", "--requirements", "--python", python_for(version)]
    for name, options in CHECKS.items():
        code, text = core(version).run(*words, "--color", "no", *options, cwd=shipped)
        assert code == 0, text[-6000:]
        assert 'Running sanity test "%s"' % name in text
