# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: plain_value
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.2.0
  short_description: For older playbooks - check a value for a unit of systemd
  description:
    - Refuses blanks, line breaks and characters that systemd changes.
  positional: name
  options:
    _input:
      description: The value of a variable.
      type: str
      required: true
    name:
      description: The name of the variable, for the message.
      type: str
      required: true
EXAMPLES: |
  line: "User={{ aether_user | pragmatica.aether.plain_value('aether_user') }}"
RETURN:
  _value:
    description: The value as it is.
    type: str
