# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Issue a certificate for {{ item }}
  ansible.builtin.command:
    cmd: >-
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -CA ca.pem -CAkey ca.key
      -keyout {{ item }}.key -out {{ item }}.pem -subj /CN={{ item }} -addext basicConstraints=critical,CA:FALSE
      -addext subjectAltName=DNS:localhost,IP:127.0.0.1,IP:{{ hostvars[item].ansible_host | default('127.0.0.1') }}
    chdir: "{{ molecule_ephemeral_directory }}/project/files"
  changed_when: true
