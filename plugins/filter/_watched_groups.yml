# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _watched_groups
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the clusters that a host watches
  description:
    - The host's own cluster, and the other side of its blue-green pair, unless another monitoring host watches that.
    - The names of a pair differ in C(blue) and C(green). C(aether_nodes) may stand for C(blue).
