# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """For modules that move instances, or change their counts."""

    DOCUMENTATION = r"""
options: {}
notes:
  - Aether 1.0.0-alpha and the April candidate may repeat the start or the unload of an instance
    after 30 seconds. So before the task moves or scales a slice that has just changed, it waits up
    to 33 seconds, and once more if a repetition comes meanwhile.
  - That wait does not count toward the module's own limits of time, but it does count toward the
    task keyword C(timeout). Leave that keyword out, or allow more than a minute for each change.
"""
