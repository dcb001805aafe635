# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _wrong_old_host
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - why a host is not the old host of a member that is replaced
  description:
    - Compares the node on a host with the member to replace and with the other members of the cluster, before the node is stopped.
