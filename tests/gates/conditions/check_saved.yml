# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
playbooks/tasks/check_saved.yml:
  Warn if no keeper saves the change:
    runs: {aether__outcome: {changed: true}}
    skips:
      - aether__outcome: {changed: false}
      - ansible_check_mode: true
      - aether_keeper: false
      - aether__stage: copy
    succeeds: always
