# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_hooks/tasks/check_hook_files.yml:
  Gather facts for your tasks:
    succeeds: always
  Check the syntax of your tasks:
    skips: always
    ignores_errors: always
