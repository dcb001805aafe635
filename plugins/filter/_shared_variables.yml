# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _shared_variables
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the variables that a host has lost by leaving the cluster's group
  description:
    - Those that have one value on all hosts of the cluster, including the settings of the connection.
      Facts and addresses are left out.
