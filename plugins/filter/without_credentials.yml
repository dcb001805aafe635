# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: without_credentials
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.2.0
  short_description: Part of role aether_install - hide passwords and tokens in a text
  description:
    - Hides the user and password of a URL, signatures of signed URLs, and settings such as C(password=...).
  options:
    _input:
      description: The text, such as a URL.
      type: str
      required: true
EXAMPLES: |
  msg: "No file at {{ aether_jar_url | pragmatica.aether.without_credentials }}."
RETURN:
  _value:
    description: The text, with C(********) in place of what it hides.
    type: str
