# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the variables
  ansible.builtin.import_tasks: settings.yml

- name: Verify the JAR and look at the host
  ansible.builtin.import_tasks: look.yml

# The play may ignore a host that has failed or is unreachable.
- name: Change a host that lacks something
  ansible.builtin.include_tasks: change.yml
  when:
    - aether__host is reachable and aether__host is success
    - aether__installs or aether__missing_files is truthy or aether__host.lacks_git
