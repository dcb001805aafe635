# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes counts and minimums, without losing a route or a subscription.

Drains, deployments and keepers all move instances through this folder. Begin with owner.py, which
tells the algorithm.

Decisions:

* Whatever unloads keeps routes and subscriptions (owner.py, unloading.py). The owner drains a
  forgotten member, which is quicker than a restart. It notes extra instances as overrides, so
  keepers and any controller find them.
* A count or minimum that is lowered for a drain is a debt (debts.py). Its note is on the hosts,
  because it must outlast a cluster that takes no writes. Whatever ends the drain pays it.
* One function applies a blueprint again (applying.py). With an OPERATOR key it uploads the file,
  so that a pipeline needs no ADMIN key to change members or counts.
* Room for a step relies on the order of unloads, once two of them have confirmed it
  (unload_order.py). To be safe against any choice of the leader takes extra drains, and each of
  those can fail a request or leave a stale entry. A wrong prediction loses a route until its
  repair. A stop without a drain is no better, so the last resort needs no confirmation.
  scale_slices and aether_drain promise to lose none, so they predict nothing.
* A slice rests on a member between two planned changes (repeated_writes.py), because Aether may
  repeat a start or an unload. The leader chooses the member, so a move waits for all that it could
  choose. Their own events and clocks tell the age, so no task has to pass it on. The repair of a
  route or a subscription does not wait, because its damage is certain. Nor does a step whose
  best-effort drain was stuck: a wait would prolong the calls to a stale entry, and an overload.
* A minimum falls together with its count, one instance at a time. That costs a blueprint for each
  unload, but the autoscaler would use a minimum that falls before a wait.
* A slice with one instance may have to run only once. aether_drain and scale_slices refuse to
  double it without consent. A change of members has to continue, so it starts the second instance
  and says so.
* A count is also the minimum (held_counts.py), because nothing else stops the
  autoscaler. A comment in the blueprint's kept file tells it from the user's minAvailable, so
  rollbacks and saved states need no second note. Refusals, and the question whether enough
  instances run, go by Slice.own_minimum. Another comment keeps the user's count, down to which a
  removal lowers one that was raised since.
"""
