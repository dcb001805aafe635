# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Tasks as users have them: the examples that releases had in the documentation of their modules, in an order for one cluster, with shorter times.
# test_playbook.py runs them. No task is ever changed here. A new release adds its new examples.
- name: Look at the cluster
  pragmatica.aether.aether_info:
  register: aether

- name: Show the cluster
  ansible.builtin.debug:
    msg: "{{ aether.table }}"

- name: Find busy nodes
  pragmatica.aether.aether_info:
    query: metrics[?cpu > `0.7`].node

- name: Wait until the cluster is complete and has no alerts
  pragmatica.aether.aether_info:
    wait_for:
      - settled && complete
      - length(alerts.active) == `0`
    timeout: 120

- name: Check that the cluster has a majority
  pragmatica.aether.aether_quorum_check:

- name: Check that the cluster survives losing n2
  pragmatica.aether.aether_quorum_check:
    without: [n2]

- name: Decide by the reason of a failure
  pragmatica.aether.aether_quorum_check:
    without: [n2, n3]
  ignore_errors: true

- name: Wait until every member is healthy
  pragmatica.aether.aether_quorum_check:
    require: complete
    timeout: 60
    stable_for: 0.1

- name: Wait until n3 is a member in sync
  pragmatica.aether.aether_node:
    name: n3

- name: Upload the JAR of a slice
  pragmatica.aether.aether_artifact:
    artifact: org.example:my-slice:1.0.0
    src: my-slice-1.0.0.jar

- name: Release an application
  pragmatica.aether.aether_deploy:
    src: shop.toml
    check_path: /notes/count
    min_healthy_time: 0.1
    healthy_deadline: 6000  # the clock of these hosts leaps, while a request takes real time

- name: Apply a blueprint from a file
  pragmatica.aether.aether_blueprint:
    src: shop.toml

- name: Apply a blueprint from data
  pragmatica.aether.aether_blueprint:
    id: org.example:backoffice:1.0.0
    slices:
      - artifact: org.example:invoices:1.0.0
        instances: 3
        min_available: 2
      - artifact: org.example:reports:1.0.0
    rollback_on_failure: true

- name: Scale one slice
  pragmatica.aether.aether_blueprint:
    artifact: org.example:invoices:1.0.0
    instances: 3  # the example had 2, which only the April builds allow

- name: Only check a blueprint
  pragmatica.aether.aether_blueprint:
    src: shop.toml
    validate_only: true

- name: Delete a blueprint and its slices
  pragmatica.aether.aether_blueprint:
    id: org.example:backoffice:1.0.0
    state: absent

- name: Drain n3 for maintenance
  pragmatica.aether.aether_drain:
    name: n3
    make_room: true

- name: Put n3 back on duty
  pragmatica.aether.aether_drain:
    name: n3
    state: active

- name: Finish or undo interrupted drains
  pragmatica.aether.aether_drain:
    state: settled

- name: Change the greeting of a slice, and log more of the API
  pragmatica.aether.aether_settings:
    config:
      app.greet.text: Good evening
    logging:
      org.pragmatica.aether.api: DEBUG

- name: List the settings of the cluster
  pragmatica.aether.aether_settings:
  register: found

- name: Remove both again
  pragmatica.aether.aether_settings:
    config:
      app.greet.text: null
    logging:
      org.pragmatica.aether.api: null

- name: Warn at the heap usage that the runbook names
  pragmatica.aether.aether_threshold:
    metric: heap.usage

- name: Warn earlier about busy processors
  pragmatica.aether.aether_threshold:
    metric: cpu.usage
    warning: 0.6
    critical: 0.8

- name: Remove a threshold
  pragmatica.aether.aether_threshold:
    metric: queue.length
    state: absent

- name: Save the state
  pragmatica.aether.aether_state:
    state: saved
    path: states/before-the-upgrade
    blueprint_files: [shop.toml]

- name: Restore the state
  pragmatica.aether.aether_state:
    state: restored
    path: states/before-the-upgrade

- name: Release what Maven has built, with migrations of the databases
  pragmatica.aether.aether_deploy:
    src: target/shop-1.1.0-blueprint.jar
    jars: [~/.m2/repository]
    allow: [no_section]
    check_path: /notes/count
    min_healthy_time: 0.1
    healthy_deadline: 6000  # the clock of these hosts leaps, while a request takes real time

- name: Measure the load
  pragmatica.aether.aether_capacity_info:
    window: 0.1
  register: capacity

- name: Show the advice
  ansible.builtin.debug:
    msg: "{{ capacity.table }}"

- name: Test whether the host can use the databases of its node
  pragmatica.aether.aether_database_info:
    on_errors: report
  register: databases

- name: Show why not
  ansible.builtin.debug:
    msg: "{{ databases.refused }}"

- name: Take the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock

- name: Renew the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: keep.yml

- name: Return the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock
    tasks_from: free.yml

- name: Use the filters
  ansible.builtin.debug:
    msg:
      members: "{{ hostvars | pragmatica.aether.members(groups['aether_nodes']) }}"
      planned: "{{ hostvars | default({}) | pragmatica.aether.planned }}"
