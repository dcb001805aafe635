# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Saved states: what they contain, how keepers store them, and which one is restored.

Begin with state.py.

Decisions:

* One function chooses the saved state (choice.py), from the keepers' answers or from the
  inspection, which reads the same facts from the disks. A state records which states it replaces,
  because a number cannot tell a deletion from an empty start. Playbooks only call _aether_choice
  (see docs/keeper.md).
"""
