# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes counts and minimums, without losing a route or a subscription.

Drains, deployments and keepers all move instances through this folder. Begin with route_guard.py.

Decisions:

* Whatever unloads keeps routes and subscriptions (route_guard.py, unloading.py). The guard drains a
  forgotten member, which is quicker than a restart. Its notes are overrides, so keepers and any
  controller find them.
* Room for a step relies on the order of unloads, once two of them have confirmed it
  (unload_order.py). To be safe against any choice of the leader takes extra drains, and each of
  those can fail a request or leave a stale entry. A wrong prediction loses a route until its
  repair. A stop without a drain is no better, so the last resort needs no confirmation.
  scale_slices and aether_drain promise to lose none, so they predict nothing.
* A slice rests for 33 s on a member between two planned changes (repeated_writes.py), because
  Aether may repeat a start or an unload. The leader chooses the member, so a move waits for all
  that it could choose. Their own events tell the time, so no task has to pass it on. The repair of
  a route or a subscription does not wait, because its damage is certain. Nor does a task whose
  best-effort drain was stuck: a wait would prolong the calls to a stale entry, and an overload.
* An inventory's count is also the minimum (held_counts.py), because nothing else stops
  the autoscaler. A comment in the blueprint's kept file tells it from the user's minAvailable, so
  rollbacks and saved states need no second note. Refusals, and the question whether enough
  instances run, go by Slice.own_minimum.
"""
