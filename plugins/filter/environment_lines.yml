# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: environment_lines
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.2.0
  short_description: For older playbooks - the lines of an environment file of systemd
  description:
    - Quotes the values. Refuses control characters, and names that systemd would ignore.
  options:
    _input:
      description: Names of environment variables with their values.
      type: dict
      required: true
EXAMPLES: |
  content: "{{ aether_extra_env | pragmatica.aether.environment_lines }}"
RETURN:
  _value:
    description: The lines.
    type: str
