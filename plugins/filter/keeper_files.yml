# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: keeper_files
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.3.0
  short_description: Part of role aether_keeper - make the files of a keeper
  description:
    - Program, configuration, secrets and unit, for M(pragmatica.aether.aether_service).
  positional: members, me
  options:
    _input:
      description: The variables of the host, each with its name.
      type: dict
      required: true
    members:
      description: The members, from P(pragmatica.aether.members#filter).
      type: list
      required: true
    me:
      description: The id of the node on this host.
      type: str
      required: true
EXAMPLES: |
  files: "{{ aether__settings | pragmatica.aether.keeper_files(members, 'n1') }}"
RETURN:
  _value:
    description: The files.
    type: list
    elements: dict
