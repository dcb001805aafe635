# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
aether__jar: "{{ lookup('pragmatica.aether._variable', 'aether_jar', default='') }}"
aether__jar_url: "{{ lookup('pragmatica.aether._variable', 'aether_jar_url', default='') }}"
aether__jar_sha256: "{{ lookup('pragmatica.aether._variable', 'aether_jar_sha256', default='') }}"
aether__named_release: "{{ lookup('pragmatica.aether._variable', 'aether_release', default='') }}"
aether__brings_jar: "{{ not aether__named_release and (aether__jar or aether__jar_url) | length > 0 }}"
aether__user_group: "{{ lookup('pragmatica.aether._variable', 'aether_user_group', default=aether__host_group) }}"
aether__host_group: "{{ (aether__host | default({})).default_group | default('aether') }}"
# The checksum names the release on the hosts, because two builds may have one version
# (docs/product.md 1).
aether__sha256: "{{ aether__jar | pragmatica.aether._jar_checksum(aether__jar_url, aether__jar_sha256) }}"
aether__downloaded: "{{ aether_download_dir | expanduser | realpath }}/aether-node-{{ aether__wanted_release }}.jar"
aether__local_jar: "{{ aether__downloaded if aether__jar_url else aether__jar | expanduser | realpath }}"
aether__release_dir: "{{ aether_install_dir }}/releases/{{ aether__wanted_release }}"
aether__release_jar: "{{ aether__release_dir }}/aether-node.jar"
aether__release_paths: "{{ aether__all_folders | map(attribute='path') | list + [aether__release_jar] }}"
aether__all_folders:
  - {path: "{{ aether_install_dir }}/releases", directory: true, owner: root, group: root, mode: "0755"}
  - {path: "{{ aether__release_dir }}", directory: true, owner: root, group: root, mode: "0755"}
  - {path: "{{ aether_config_dir }}", directory: true, owner: root, group: "{{ aether__user_group }}", mode: "0750"}
  - {path: "{{ aether_data_dir }}", directory: true, owner: "{{ aether_user }}", group: "{{ aether__user_group }}", mode: "0750"}
# A folder with files of others keeps its owner and mode.
aether__paths_by_option: {config_dir: "{{ aether_config_dir }}", data_dir: "{{ aether_data_dir }}"}
aether__shared_paths: "{{ aether__host.shared_folders | map('extract', aether__paths_by_option) | list }}"
aether__folders: "{{ aether__all_folders | rejectattr('path', 'in', aether__shared_paths) | list }}"
aether__needrestart: /etc/needrestart/conf.d/{{ aether_service_name }}.conf
aether__needrestart_file:
  path: "{{ aether__needrestart }}"
  content: |
    # Managed by the collection pragmatica.aether. Restart nodes with its play rolling_restart.
    $nrconf{override_rc}{'^{{ aether_service_name | regex_escape }}[.]service$'} = 0;
aether__missing_files: "{{ [] if aether__needrestart in aether__host.paths else [aether__needrestart_file] }}"
aether__lacks_folders: "{{ aether__host.paths | pragmatica.aether._lacks_folders(aether__folders) }}"
aether__lacks_jar: "{{ aether__brings_jar and aether__sha256 not in aether__host.paths.values() | join }}"
aether__lacks_account: "{{ not aether__host.user_exists or aether__shared_paths | length > 0 and aether__needs_group }}"
aether__lacks_something: "{{ aether__needs_java or aether__lacks_account or aether__lacks_folders or aether__lacks_jar }}"
aether__needs_install: "{{ aether__lacks_something or aether__host.removable | length > 0 }}"
aether__installs: "{{ aether__brings_jar and aether__needs_install }}"
aether__needs_java: "{{ aether__host.java_version < aether_java_version | int }}"
aether__needs_group: "{{ not (aether__host.group_exists or aether__made_with_user) }}"
# useradd creates the group, too.
aether__made_with_user: "{{ aether__gets_own_group and aether__user_group == aether_user }}"
aether__gets_own_group: "{{ not aether__host.user_exists and aether__host.makes_group }}"
aether__package_is_late: "{{ aether__package_result.timedout is defined }}"
aether__package_timed_out: Its package manager has not finished within {{ aether_package_timeout }} s, and may still run.
aether__package_trouble: "{{ aether__package_timed_out if aether__package_is_late else aether__package_result.msg }}"
