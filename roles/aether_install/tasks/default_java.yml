# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A newer package would become the Java of all programs, unless an alternative is chosen by hand.
# The node gets the full path of its Java. Red Hat's program has --list in place of --get-selections.
- name: List the host's alternatives
  ansible.builtin.shell: update-alternatives --get-selections || update-alternatives --list
  environment: {LC_ALL: C}
  register: aether__alternatives
  check_mode: false
  changed_when: false
  failed_when: false  # a system without alternatives

- name: Keep the present Java as the default of other programs
  ansible.builtin.command:
    argv: [update-alternatives, --set, "{{ aether__link[0] }}", "{{ aether__link[1] }}"]
  loop: "{{ aether__alternatives.stdout | regex_findall(aether__automatic, multiline=true) }}"
  loop_control: {loop_var: aether__link}
  vars:
    aether__automatic: '^(java|javac|jar|keytool|\S+(?=.*/jvm/))\s+auto\s+(/.*)$'
  changed_when: true
