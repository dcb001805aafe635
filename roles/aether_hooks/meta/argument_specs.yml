# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Part of several roles - run a user's file of tasks
    description: Runs a hook or the maintenance tasks, and then their handlers.
    version_added: 0.7.0
    options: {}
