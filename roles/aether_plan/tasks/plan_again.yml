# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A drain erases a member's address. So that member now has to stop or restart before the others do.
- name: Remember the plan that has made room
  ansible.builtin.set_fact:
    aether__first_plan: "{{ aether__plan }}"
    aether__second_plan_at: 0

- name: Plan again with the lowered counts
  block:
    - name: Plan the change again
      ansible.builtin.include_tasks: plan.yml
      vars:
        aether__keeps_room: true
        aether_allow_overload: true  # the first plan has judged the load, before instances moved

    - name: Note that the new plan continues the first one
      ansible.builtin.set_fact:
        aether__second_plan_at: "{{ aether__plan.plan.at }}"
  always:
    - name: Restore the instance counts if the new plan is refused
      pragmatica.aether.aether_drain:
        state: settled
      run_once: true
      when: aether__second_plan_at is falsy
