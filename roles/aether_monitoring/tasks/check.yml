# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Refuses wrong options before anything is written. The files are made here, so that a value with a line break is refused, too.
- name: Validate the options
  ansible.builtin.assert:
    that:
      - aether__exporter_files | length > 0
      - aether__rules.wrong | length == 0
    success_msg: >-
      The exporter asks {{ aether__sides | map('extract', groups) | flatten | join(', ') }} of {{ aether_monitoring_cluster }} every
      {{ aether_monitoring_interval }} s.{{ aether__following if aether__sides | length > 1 else '' }}
    fail_msg: "{{ aether__rules.wrong | join(' ') }} No changes were made. [bad_monitoring]"
  vars:
    aether__following: " Alerts follow the traffic between {{ aether__sides | join(' and ') }}."

- name: Read the configuration of Prometheus
  ansible.builtin.slurp:
    src: "{{ aether_monitoring_config_path }}"
  register: aether__prometheus_config
  failed_when: "'not found' not in aether__prometheus_config.msg | default('not found')"

- name: Refuse to overwrite a configuration that this role has not written
  ansible.builtin.assert:
    that: "'Managed by the collection pragmatica.aether' in aether__prometheus_config.content | b64decode"
    fail_msg: >-
      No changes were made. This role has not written {{ aether_monitoring_config_path }}. Move it away, or keep it with
      aether_monitoring_prometheus: files, as the role's README shows. [prometheus_config]
    quiet: true
  when:
    - aether_monitoring_prometheus == 'managed'
    - aether__prometheus_config.content is defined
