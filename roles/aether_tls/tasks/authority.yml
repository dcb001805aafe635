# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Creates a private authority on the controller, and the client certificate of the plays. Run this again to renew that certificate.
- name: Validate the option aether_tls_own_ca
  ansible.builtin.assert:
    that: aether_tls_own_ca | length > 0
    fail_msg: "Set aether_tls_own_ca to a folder on the controller that is backed up, such as ~/aether-authority. [no_own_ca]"
    quiet: true

- name: Create the folder of the authority
  ansible.builtin.file:
    path: "{{ aether__authority }}"
    state: directory
    mode: "0700"

- name: Create the authority
  vars:
    ansible_pipelining: true  # otherwise Ansible would write the passphrase to a temporary file
  block:
    - name: Create the key of the authority
      community.crypto.openssl_privatekey:
        path: "{{ aether__authority }}/ca.key"
        type: ECC
        curve: secp256r1
        passphrase: "{{ aether_tls_ca_passphrase | default(omit, true) }}"
        cipher: "{{ 'auto' if aether_tls_ca_passphrase | length > 0 else omit }}"
        mode: "0600"
        regenerate: never  # by default, a wrong passphrase replaces the key

    - name: Create the certificate request of the authority
      community.crypto.openssl_csr_pipe:
        privatekey_path: "{{ aether__authority }}/ca.key"
        privatekey_passphrase: "{{ aether_tls_ca_passphrase | default(omit, true) }}"
        common_name: "{{ aether_tls_ca_name }}"
        use_common_name_for_san: false
        basic_constraints: ["CA:TRUE", "pathlen:0"]
        basic_constraints_critical: true
        key_usage: [keyCertSign, cRLSign]
        key_usage_critical: true
      register: aether__ca_request
      changed_when: false

    - name: Create the certificate of the authority
      community.crypto.x509_certificate:
        path: "{{ aether__authority }}/ca.pem"
        csr_content: "{{ aether__ca_request.csr }}"
        privatekey_path: "{{ aether__authority }}/ca.key"
        privatekey_passphrase: "{{ aether_tls_ca_passphrase | default(omit, true) }}"
        provider: selfsigned
        selfsigned_not_after: "+{{ aether_tls_ca_days }}d"
        mode: "0644"

- name: Create the key and the certificate of the playbooks
  ansible.builtin.import_tasks: certificate.yml
  vars:
    aether__owner: pragmatica.aether
    aether__path: "{{ aether__authority }}/client"

- name: Write the certificate of the playbooks
  ansible.builtin.copy:
    content: "{{ aether__signed.certificate }}"
    dest: "{{ aether__authority }}/client.pem"
    mode: "0644"
  when: aether__signed.certificate is defined
