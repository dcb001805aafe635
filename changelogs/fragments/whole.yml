# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - Plays and keepers wait less for a member whose host is down.
  - If the members also use a remote repository, a restore goes on when no host has a JAR.
  - A slice keeps its number of instances when members restart or leave, and when the leader changes.
    Each restart could cost an instance until none was left.
  - deploy warns if a node keeps the former version loaded.
  - Keepers, changes of members and deploy put the released version back when the product's autoscaler
    has started an older one, and status names that.
  - A slice that the autoscaler has scaled is saved with its whole blueprint, and comes back after a
    power cut.
  - A node that loses a connection right after its start is started again. The play took the network
    for blocked.
  - After a power cut, keepers restore the state when all members are connected, and form a cluster
    without a leader anew after 30 seconds. They do not take a state for damaged while they read it.
  - The version of a migration may be above 1000, such as a date.
  - If one member is out of sync when a cluster has formed anew, its keeper restarts it at once. The restore waited 30 seconds for it.
