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
    instances: 2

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

- name: Repair the routes after another tool has scaled a slice down
  pragmatica.aether.aether_routes:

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

- name: Compare the state of the members
  pragmatica.aether.aether_state_info:
  register: state

- name: Show the state
  ansible.builtin.debug:
    msg: "{{ state.table }}"

- name: Release what Maven has built, with migrations of the databases
  pragmatica.aether.aether_deploy:
    src: target/shop-1.1.0-blueprint.jar
    jars: [~/.m2/repository]
    allow: [no_section]
    check_path: /notes/count
    min_healthy_time: 0.1

- name: Measure the load
  pragmatica.aether.aether_capacity_info:
    window: 0.1
  register: capacity

- name: Show the advice
  ansible.builtin.debug:
    msg: "{{ capacity.table }}"

- name: Check the configuration of a node
  pragmatica.aether.aether_config_check:
    node_id: n1
    peers: [n1:10.0.0.1:8090, n2:10.0.0.2:8090, n3:10.0.0.3:8090]
    heap: 512m
    gc: zgc

- name: Check the inventory
  pragmatica.aether.aether_inventory_check:
    hosts: "{{ ansible_play_hosts_all }}"

- name: Test whether the host can use the databases of its node
  pragmatica.aether.aether_database_info:
    on_errors: report
  register: databases

- name: Show why not
  ansible.builtin.debug:
    msg: "{{ databases.refused }}"

- name: Take the lock on this host
  pragmatica.aether.aether_lock:
    doing: add_node.yml
  register: lock

- name: Return the lock
  pragmatica.aether.aether_lock:
    state: freed

- name: Look at every host
  pragmatica.aether.aether_host_info:
  register: aether__host  # the next task looks for this name

- name: Plan a restart of every member
  pragmatica.aether.aether_plan_info:
    change: restart
  register: restart

- name: Show the plan
  ansible.builtin.debug:
    msg: "{{ restart.plan.summary }}"

- name: Look at each host
  pragmatica.aether.aether_preflight_info:
    cluster_port: 8090
    management_port: 8080
    app_http_port: 8070
  register: aether__look  # the next task looks for this name

- name: Check whether the hosts are ready
  pragmatica.aether.aether_preflight:
    on_errors: report
  register: preflight

- name: Show the findings
  ansible.builtin.debug:
    msg: "{{ preflight.lines }}"

- name: Check that n2 answers on its management port
  pragmatica.aether.aether_reach_info:
    mode: probe
    me: n1
    targets:
      - {host: n2, address: 127.0.0.1, name: management, protocol: tcp, port: 8080, method: connect}

- name: Look at the last start of the node
  pragmatica.aether.aether_service:
  register: service

- name: Show the first lines of its journal
  ansible.builtin.debug:
    msg: "{{ service.start.lines[:5] }}"

- name: Check that the node runs with its configuration
  pragmatica.aether.aether_start_check:
    name: "{{ inventory_hostname }}"
    start: "{{ service.start }}"

- name: Collect journal, configuration and measurements
  pragmatica.aether.aether_support_info:
    node_id: "{{ aether_node_id | default(inventory_hostname) }}"
  register: aether__support  # aether_support_bundle looks for this name

- name: Write a support bundle
  pragmatica.aether.aether_support_bundle:
    directory: bundles
  register: bundle

- name: Show what looks wrong
  ansible.builtin.debug:
    msg: "{{ bundle.findings }}"

- name: Take the cluster's lock
  ansible.builtin.include_role:
    name: pragmatica.aether.aether_lock

- name: May this run change the cluster?
  ansible.builtin.debug:
    msg: "{{ hostvars | pragmatica.aether.lock_verdict(groups['aether_nodes'], ansible_play_batch, aether__lock_first, aether__lock_others) }}"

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
      command_line: "{{ ['java', '-Dname=a b'] | pragmatica.aether.command_line }}"
      environment_lines: "{{ {'B': 'two words', 'A': 1} | pragmatica.aether.environment_lines }}"
      jar_checksum: "{{ aether_jar | pragmatica.aether.jar_checksum }}"
      members: "{{ hostvars | pragmatica.aether.members(groups['aether_nodes']) }}"
      newest_state: "{{ {'n1': ['/var/lib/aether-state/aether-20261217T182016Z-12']} | pragmatica.aether.newest_state }}"
      plain_value: "{{ 'svc' | pragmatica.aether.plain_value('aether_user') }}"
      planned: "{{ hostvars | default({}) | pragmatica.aether.planned }}"
