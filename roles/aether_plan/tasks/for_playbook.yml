# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For playbooks/change_members.yml, whose play has all hosts in one batch.
- name: Verify the JAR
  ansible.builtin.import_tasks: verify_jar.yml

- name: Take the cluster's lock, and look at the hosts
  ansible.builtin.import_role:
    name: pragmatica.aether.aether_lock
    tasks_from: take_and_inspect.yml
  vars:
    aether__cpu_seconds: "{{ aether__seconds_of_load }}"

- name: Plan the change
  ansible.builtin.import_tasks: plan.yml

- name: Prepare the cluster
  ansible.builtin.import_tasks: prepare_cluster.yml

- name: Prepare the hosts
  ansible.builtin.import_tasks: prepare_host.yml

- name: Close the ports to strangers
  ansible.builtin.import_tasks: firewall.yml
