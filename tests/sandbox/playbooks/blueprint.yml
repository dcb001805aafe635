# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Deploys blueprint.toml, with a JAR for each slice in the cluster's repository: a simulated node only looks at its checksum.
# Another blueprint, -e sandbox_blueprint_file=FILE, has its slices in the repository already, or gets one with -e sandbox_slice_jar=FILE.
# The runbook's API has no repository, no whole blueprints and no thresholds: there each slice gets its number of instances.
- name: Deploy the slices
  hosts: aether_nodes[0]
  gather_facts: false
  vars:
    sandbox_file: "{{ sandbox_blueprint_file | default(playbook_dir ~ '/../blueprint.toml') }}"
    sandbox_read: "import json, sys, tomllib; print(json.dumps(tomllib.load(open(sys.argv[1], 'rb'))['slices']))"
    sandbox_slices: "{{ lookup('ansible.builtin.pipe', ansible_playbook_python ~ ' -c ' ~ (sandbox_read | quote) ~ ' ' ~ (sandbox_file | quote)) | from_json }}"
    sandbox_jar: "{{ lookup('ansible.builtin.env', 'TMPDIR') | default('/tmp', true) }}/aether-slice.jar"
  tasks:
    - name: Scale every slice
      pragmatica.aether.aether_blueprint:
        artifact: "{{ item.artifact }}"
        instances: "{{ item.instances | default(1) }}"
        cli: "{{ playbook_dir }}/../node/aether-cli"
      loop: "{{ sandbox_slices }}"
      when: aether_api | default('v1') == 'runbook'

    - name: Apply the blueprint and change a threshold
      when: aether_api | default('v1') != 'runbook'
      block:
        - name: Make a JAR for the slices
          ansible.builtin.command:
            argv: ["{{ ansible_playbook_python }}", -m, zipfile, -c, "{{ sandbox_jar }}", "{{ sandbox_file }}"]
          delegate_to: localhost
          changed_when: false
          when: sandbox_blueprint_file is not defined

        - name: Put the slices' JARs into the cluster's repository
          pragmatica.aether.aether_artifact:
            artifact: "{{ item.artifact }}"
            src: "{{ sandbox_slice_jar | default(sandbox_jar) }}"
          loop: "{{ sandbox_slices }}"
          when: sandbox_blueprint_file is not defined or sandbox_slice_jar is defined
          tags: jars

        - name: Apply the blueprint
          pragmatica.aether.aether_blueprint:
            src: "{{ sandbox_file }}"

        - name: Change a threshold
          pragmatica.aether.aether_threshold:
            metric: cpu.usage
            warning: 0.6
            critical: 0.85
