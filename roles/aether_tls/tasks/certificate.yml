# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A key stays on its host, and the controller signs the certificate beside it. aether__path: of both, without the ending.
- name: Create the key of {{ aether__owner }}
  community.crypto.openssl_privatekey:
    path: "{{ aether__path }}.key"
    type: ECC
    curve: secp256r1
    regenerate: never  # a node may run with it
    owner: "{{ aether__user | default(omit) }}"
    group: "{{ aether__group | default(omit) }}"
    mode: "{{ '0400' if aether__user is defined else '0600' }}"
  register: aether__new_key

- name: Create the certificate request of {{ aether__owner }}
  community.crypto.openssl_csr_pipe:
    privatekey_path: "{{ aether__path }}.key"
    common_name: "{{ aether__owner }}"
    use_common_name_for_san: false
    subject_alt_name: "{{ aether__names | default(omit) }}"
    extended_key_usage: "{{ ['clientAuth'] + (['serverAuth'] if aether__names is defined else []) }}"
  register: aether__request
  changed_when: false
  when: not ansible_check_mode or aether__new_key is not changed

- name: Read the certificate of {{ aether__owner }}
  ansible.builtin.slurp:
    src: "{{ aether__path }}.pem"
  register: aether__present
  failed_when: false

- name: Sign the certificate of {{ aether__owner }}
  community.crypto.x509_certificate_pipe:
    content: "{{ aether__pem | default(omit, true) }}"
    csr_content: "{{ aether__request.csr }}"
    provider: ownca
    ownca_path: "{{ aether__authority }}/ca.pem"
    ownca_privatekey_path: "{{ aether__authority }}/ca.key"
    ownca_privatekey_passphrase: "{{ aether_tls_ca_passphrase | default(omit, true) }}"
    ownca_not_after: "+{{ aether_tls_days }}d"
    force: "{{ aether__pem | length > 0 and aether__end < aether__soon }}"
  delegate_to: localhost
  vars:
    ansible_become: false  # also if the inventory sets it
    ansible_pipelining: true  # otherwise Ansible would write the passphrase to a temporary file
    aether__pem: "{{ aether__present.content | default('') | b64decode }}"
    aether__end: "{{ (aether__pem | community.crypto.x509_certificate_info).not_after }}"
    aether__soon: "{{ '%Y%m%d%H%M%SZ' | strftime(now().timestamp() + 86400 * aether_tls_renew_days | int, utc=true) }}"
  register: aether__signed
  when: aether__request.csr is defined
