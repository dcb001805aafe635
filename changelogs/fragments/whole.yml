# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - Plays and keepers wait less for a member whose host is down. They try to connect once in each look, and do not ask it for its events.
  - If the members also use a remote repository, a restore goes on when no host has a JAR.
  - The collection passes ansible-test sanity, and Galaxy shows a description of each role.
  - If two hosts have the same node id, preflight says that once, not three times.
  - A slice with an instance on each member keeps its number when members restart or leave, also if busy processors make the autoscaler change it meanwhile.
  - A slice that was scaled down has no instance too many after the leader has changed.
  - aether_node - a member that comes back without a connection to another one gets one more start.
  - deploy - keeps a good version when some members still show one of its active instances as loaded.
  - deploy, migrations - the version of a migration may be above 1000, such as a date.
  - deploy - keeps a good version when the members still show an instance of the former one that no node runs, and does not wait for that entry.
  - Changes of members start missing instances also when an old entry seems to be on its way. Before, each restart could cost an instance until none was left.
  - An old entry of a deleted slice does not count as a wanted instance.
  - A keeper does not report a saved state as damaged while it reads it.
  - Keepers, changes of members and deploy put the released version back when the product's autoscaler has started an older one, and status names that.
  - A change of members does not end with an error because of an old entry, when all instances run.
  - A slice that the autoscaler has scaled above the number in its blueprint comes back after a power cut, also from a state that an earlier release
    has saved. Before, the product refused its saved blueprint.
  - A node that loses a connection right after its start stays stopped until every member has noticed that, and starts again. Before, the
    play took the network for blocked, and failed.
  - A saved state keeps the whole file of a blueprint whose slice the autoscaler has scaled down. Before, it had only its slices.
  - deploy does not wait in vain for an instance that runs, while the members show different old entries of it.
  - deploy says that a version runs already only when every instance does.
  - After a power cut, the keepers restore the state when all members are connected to each other. Before, an instance could hang while it loaded.
  - deploy waits until no node has the former version loaded, and warns if one keeps it.
  - If a cluster gets no leader after a power cut, the keepers form it anew 30 seconds after the last start, not after two and a half minutes.
    Its first node does not connect to a member that is still stopping.
