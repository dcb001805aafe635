# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
aether__controller: [localhost, 127.0.0.1, "::1"]
# Ansible renders this for each task of the file, once it knows where that task runs.
aether__delegated_to: "{{ ansible_delegated_vars | default({}) | list }}"
