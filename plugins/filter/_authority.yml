# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _authority
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the certificate of a cluster's CA
  description:
    - It follows from C(aether_cluster_secret). Its signature is new each time, and its first line is not.
