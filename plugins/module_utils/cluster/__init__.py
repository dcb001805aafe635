# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pure decisions about a Look, which is what each member said at one moment.

Begin with look.py.

Decisions:

* Load is the difference of two readings of counters (counters.py), because Aether's own rates and
  means cover a process's whole life. What cannot be measured is left out.
"""
