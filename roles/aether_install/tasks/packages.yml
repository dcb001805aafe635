# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Every role installs packages here. aether__packages: their names on Debian.
- name: Find the package manager and the distribution of the host
  ansible.builtin.setup:
    gather_subset: ["!all", "!min", pkg_mgr, distribution]

- name: Check that Ansible can use zypper
  ansible.builtin.assert:
    that: "'community.general' | pragmatica.aether._installed_collection"
    fail_msg: >-
      To install packages on SUSE, Ansible needs the collection community.general on the controller. Install it with: ansible-galaxy collection install
      community.general [no_collection]
    quiet: true
  when: ansible_facts.pkg_mgr == 'zypper'

# An image that was built just now has an empty list, which looks new.
- name: Look for the list of packages
  ansible.builtin.find:
    paths: /var/lib/apt/lists
    patterns: ["*Release"]
  register: aether__lists
  when: ansible_facts.pkg_mgr == 'apt'

- name: Announce the wait for the packages
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} installs {{ aether__packages | join(', ') }} if needed. The playbook waits at most {{ aether_package_timeout }} s."

# After the timeout the package manager runs on: to kill it could damage the host.
- name: Install {{ aether__packages | join(', ') }}
  ansible.builtin.package:
    name: "{{ aether__packages if aether__apt else aether__renamed }}"
    state: present
    # module_defaults of apt would not apply: Ansible looks for its module in this collection.
    update_cache: "{{ true if aether__apt else omit }}"
    cache_valid_time: "{{ (3600 if aether__lists.matched else 0) if aether__apt else omit }}"
    install_recommends: "{{ false if aether__apt else omit }}"
  timeout: "{{ aether_package_timeout }}"
  register: aether__package_result
  ignore_errors: true  # the next task says what to do
  vars:
    aether__apt: "{{ ansible_facts.pkg_mgr == 'apt' }}"
    aether__vendor: "{{ 'amazon-corretto' if ansible_facts.distribution == 'Amazon' else 'openjdk' }}"
    aether__java: ['openjdk-([0-9]+)-jre', 'java-\1-{{ aether__vendor }}']
    aether__known: "{{ aether__packages | join(' ') | regex_replace(*aether__java) | replace('-venv', '') }}"
    aether__renamed: "{{ aether__known | replace('prometheus-client', 'prometheus_client') | split }}"

- name: Fail if the packages are not installed
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} has not installed {{ aether__packages | join(', ') }}: {{ aether__package_trouble }}
      Check its access to the repositories, or install that yourself. On a slow host, raise aether_package_timeout. [packages]
  when: aether__package_result is failed
