# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# aether__answer: what the user must type.
- name: Let the user confirm the plan
  when: lookup('pragmatica.aether._gate', 'needs_confirmation')
  run_once: true
  block:
    - name: Ask for a confirmation
      ansible.builtin.pause:
        prompt: To confirm this plan, type {{ aether__answer }}
      register: aether__typed
      when: aether__inventory.job.can_ask | default(true)

    - name: Refuse without a confirmation
      ansible.builtin.assert:
        that: aether__typed.user_input | default('') == aether__answer
        fail_msg: "No changes were made: '{{ aether__answer }}' was not typed. Without a terminal, confirm with -e aether_yes=true. [not_confirmed]"
        quiet: true
