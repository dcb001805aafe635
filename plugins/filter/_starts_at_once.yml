# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _starts_at_once
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - how many nodes start at the same time when the newest plan forms a cluster
  description:
    - A list for the keyword C(serial). The three founders start together, and the others one at a time.
    - Nodes of earlier Aether versions find each other only one after the other.
