# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.
aether_doing: "{{ aether__playbook | default(ansible_play_name) }}"

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_lock: true
aether_break_lock: ''
aether_lock_planning_seconds: 120
aether_lock_seconds: 3600
aether_lock_path: /run/aether.lock
# End of the generated part.
