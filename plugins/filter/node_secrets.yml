# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: node_secrets
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.3.0
  short_description: Part of role aether_tls - make the environment file with the secrets of a node
  description:
    - The cluster's secret and the API keys, as Aether reads them. Empty without any.
  positional: api_keys
  options:
    _input:
      description: C(aether_cluster_secret).
      type: str
      required: true
    api_keys:
      description: C(aether_api_keys).
      type: list
      elements: dict
      required: true
EXAMPLES: |
  lines: "{{ aether_cluster_secret | pragmatica.aether.node_secrets(aether_api_keys) }}"
RETURN:
  _value:
    description: The lines of the file.
    type: str
