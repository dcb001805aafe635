# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs only on the controller, so that a play can refuse a wrong JAR before it changes a host.
- name: Verify the JAR, and remember the wanted release
  ansible.builtin.set_fact:
    aether__wanted_release: "{{ aether__sha256[:12] }}"

- name: Download the JAR, or refuse its version
  ansible.builtin.include_tasks: download_or_refuse.yml
  when: aether__jar_url is truthy or aether__local_jar | pragmatica.aether._jar_refusal is truthy
