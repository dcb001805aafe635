# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: command_line
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.2.0
  short_description: For older playbooks - the value of ExecStart for a program and its arguments
  description:
    - Quotes the arguments so that systemd passes them on as they are. Refuses line breaks and other control characters.
  options:
    _input:
      description: The program and its arguments.
      type: list
      elements: str
      required: true
EXAMPLES: |
  line: "ExecStart={{ ['java', '-Dname=a b'] | pragmatica.aether.command_line }}"
RETURN:
  _value:
    description: The command line.
    type: str
