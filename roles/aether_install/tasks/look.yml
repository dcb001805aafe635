# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Changes nothing on the host. Without a JAR in the inventory, the hosts have the release already.
- name: Verify the JAR on the controller
  ansible.builtin.import_tasks: verify.yml
  ignore_errors: false  # whatever your play says: a refused JAR must not be installed
  when: aether__brings_jar

- name: Look at the host
  ansible.builtin.import_tasks: host.yml
  vars: {aether__checks_identity: true}
