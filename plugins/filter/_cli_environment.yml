# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _cli_environment
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the variables with which Aether's CLI reaches a cluster
  description:
    - Shell lines with the first member's endpoint, the ADMIN key and the trust store.
