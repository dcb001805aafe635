# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A full restart has failed after its first stop. Every way through these tasks fails the play.
- name: Fail without going back
  ansible.builtin.fail:
    msg: >-
      {{ aether__failed }} The nodes stay as they are, and the cluster may be down. Fix that, and run
      the same command again. [not_restarted]
  run_once: true
  when: not lookup('pragmatica.aether._gate', 'rolls_back')

- name: Renew the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: keep.yml

- name: Read what the host ran before
  pragmatica.aether._aether_service:
    service: "{{ aether__service }}"
    former: true
    snapshot: "{{ aether__snapshot }}"
    report: false
  become: true
  check_mode: true
  changed_when: false
  failed_when: false  # the host has no note then, and is left out
  register: aether__former

- name: Fail if the former cluster cannot form
  ansible.builtin.fail: &no_way_back
    msg: >-
      {{ aether__failed }} The rollback is not possible: {{ aether__back.obstacle }}
      {{ aether__back.down }} {{ aether__plan.plan.lost }} The state is saved. Fix that, and run the same command again. [no_way_back]
  run_once: true
  when: aether__back.obstacle | length > 0

- name: Bring back the former files
  become: true
  block:
    - name: Stop the node
      pragmatica.aether._aether_service:
        service: "{{ aether__service }}"
        state: stopped
        enabled: "{{ omit if aether__former.note.enabled | default(false) else false }}"

    - name: Put back the former release and configuration
      pragmatica.aether._aether_service:
        service: "{{ aether__service }}"
        state: stopped
        enabled: "{{ aether__former.note.enabled | default(omit) }}"
        former: true
        snapshot: "{{ aether__snapshot }}"
  rescue:
    - name: Go on without this host
      ansible.builtin.set_fact:
        aether__back_failure: "{{ inventory_hostname }}: {{ ansible_failed_result.msg }}"

- name: Form the former cluster
  ansible.builtin.include_tasks: bootstrap_previous.yml
  when: aether__back.obstacle is falsy

- name: Fail if too few former members have started
  ansible.builtin.fail: *no_way_back
  run_once: true
  when: aether__back.obstacle | length > 0

- name: Restore the state in the former cluster
  ansible.builtin.import_tasks: restore_after_restart.yml
  vars:
    aether__ask: "{{ aether__back.connection }}"
    aether__require: majority
    aether__since: "{{ aether__back.since }}"

- name: Fail without the state
  ansible.builtin.fail:
    msg: >-
      {{ aether__failed }} {{ aether__back.msg }} But they do not serve: {{ aether__unserved.msg }}
      {{ aether__back.down }} {{ aether__plan.plan.lost }} The state is saved. Fix that, and run the same command again. [no_way_back]
  run_once: true
  when: aether__unserved | length > 0

- name: Remove the copy of the state and of the former files
  ansible.builtin.file:
    path: "{{ aether__copy }}"
    state: absent
  become: true

- name: Return the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: free.yml

- name: Fail, because the restart was undone
  ansible.builtin.fail:
    msg: >-
      The full restart failed, and was undone. {{ aether__failed }} {{ aether__back.msg }}
      {{ aether__served.msg if aether__choice.from_members else aether__restored.msg }}
      {{ aether__plan.plan.lost }} The inventory still describes what failed: correct it before you run
      another playbook. [went_back]
  run_once: true
