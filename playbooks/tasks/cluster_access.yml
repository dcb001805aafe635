# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Write the files for the cluster's clients
  vars:
    aether__folder: "{{ aether_access_dir | default('~/aether-access', true) | expanduser | realpath }}/{{ aether__cluster }}"
    aether__cluster: "{{ aether_group | default('aether_nodes') }}"
    aether__trust_store: "{{ aether__folder }}/ca.jks"
  block:
    - name: Create the folder
      ansible.builtin.file:
        path: "{{ aether__folder }}"
        state: directory
        mode: "0700"

    - name: Write the certificate of the cluster's CA
      ansible.builtin.include_role:
        name: pragmatica.aether.aether_tls
        tasks_from: trust.yml
        apply: {delegate_to: localhost, run_once: true}
      vars:
        aether_tls_trust_path: "{{ aether__folder }}/ca.pem"

    - name: Write the variables of Aether's CLI
      ansible.builtin.copy:
        dest: "{{ aether__folder }}/cli.env"
        content: "{{ hostvars | pragmatica.aether._cli_environment(groups, aether__cluster, aether__trust_store) }}"
        mode: "0600"
      no_log: true
      register: aether__cli

    - name: Remove the trust store of a previous secret  # noqa: no-handler
      ansible.builtin.file:
        path: "{{ aether__trust_store }}"
        state: absent
      when: aether__cli is changed

    # The store has only a public certificate, so its password protects nothing.
    - name: Make a trust store for Java
      ansible.builtin.command:
        argv: [keytool, -importcert, -noprompt, -storetype, jks, -storepass, changeit, -file, ca.pem, -keystore, ca.jks]
        chdir: "{{ aether__folder }}"
        creates: "{{ aether__trust_store }}"
      register: aether__keytool
      failed_when: aether__keytool.rc | default(0) not in [0, 2]  # 2: the controller has no Java

    - name: Show where the certificate is
      ansible.builtin.debug:
        msg: "The certificate of the CA is {{ aether__folder }}/ca.pem."

    - name: Show how Aether's CLI reaches the cluster
      ansible.builtin.debug:
        msg: (. {{ (aether__folder ~ '/cli.env') | quote }} && aether -c "$AETHER_ENDPOINT" status)
      when: aether__keytool.rc | default(0) == 0

    - name: Show that the controller lacks Java
      ansible.builtin.debug:
        msg: Aether's CLI needs Java. If you use it, install Java, and run this playbook again.
      when: aether__keytool.rc | default(0) == 2
