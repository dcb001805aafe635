# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# plugins/module_utils/cluster/members/member_step.py has the fields, and the order of the parts.
aether__member_step: "{{ aether__built.step | default(undef('Run this without --start-at-task. [no_tasks]')) }}"
aether__node_state: "{{ aether__member_step.state }}"
# Until a task registers the Batch of plugins/plugin_utils/run/batch.py.
aether__batch: "{{ undef('Run this without --start-at-task. [no_tasks]') }}"

# What hooks know.
aether_member: "{{ aether__member_step.node }}"
aether_action: "{{ aether__member_step.hook_action }}"

# Notes on the host for a run that resumes, as in plugins/module_utils/host/notes/notes.py.
aether__restart_note: "{{ aether_data_dir }}/restart-since"
aether__step_note: "{{ aether_install_dir }}/unfinished-step"
aether__maintenance_note: "{{ aether_install_dir }}/maintained-at"
aether__unfinished: {path: "{{ aether__step_note }}", text: "{{ aether__member_step.unfinished_at_start }}"}
aether__first_notes: "{{ [aether__unfinished] if aether__member_step.unfinished_at_start else [] }}"
