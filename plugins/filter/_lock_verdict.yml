# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _lock_verdict
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - decide from the hosts' answers if this run has the cluster's lock
  description:
    - A run has the lock if a majority of all hosts shows this run in their answer to M(pragmatica.aether._aether_lock), and no host shows another one.
