#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_lock
short_description: Private - take, renew or release the cluster's lock on one host
description:
  - A file on the host says which run of which controller changes the cluster, what it does, since
    when, and when the lock expires.
  - A run has the lock of the cluster if a majority of the hosts shows this run, and no host shows
    another one. Role P(pragmatica.aether.aether_lock#role) checks that.
  - A run is one C(ansible-playbook) process. If a run on the same controller has died, its lock is
    taken over at once. Other locks are taken over when they have expired, or if O(instead_of) names
    them.
  - While the run holds the lock, a process on the controller touches the file about every 20
    seconds. The keeper of the host resumes its repairs 90 seconds after the last touch.
  - Never reports a change, because the file is removed at the end of the run.
options:
  state:
    description:
      - V(taken) takes the lock if it is free. If another run has it, the task does not fail,
        C(held) is false, and C(holder) describes that run.
      - V(kept) renews the lock, and fails if this run has lost it. If the host has rebooted since
        O(boot), this run gets the lock back unless another one has it.
      - V(freed) releases the lock.
    type: str
    choices: [taken, kept, freed]
    default: taken
  doing:
    description: What the run does, for the message that another run gets. Not needed to renew.
    type: str
    default: ""
  seconds:
    description: Seconds until the lock expires without a renewal. This never shortens a lock that
      the run has already.
    type: float
    default: 900
  instead_of:
    description: Take over the lock of these runs although it has not expired. The names are those
      of C(holder.run).
    type: list
    elements: str
    default: []
  leaving:
    description: Ids of the members that the run removes or replaces. While it holds the lock, their
      stop raises no alert.
    type: list
    elements: str
    default: []
  boot:
    description: C(boot) from when the lock was taken, to recognise a reboot. Any other text for a
      host that was unreachable then.
    type: str
    default: ""
  path:
    description: The file with the lock. Only root may have write access to its directory.
    type: path
    default: /run/aether.lock
  service:
    description: The node's service, for C(node). Set by the action plugin.
    type: str
    default: ""
  run:
    description: Set by the action plugin.
    type: str
    default: ""
  owner:
    description: Set by the action plugin.
    type: str
    default: ""
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import Data
from ..module_utils.basics.options import options
from ..module_utils.host.installed.belonging import has_fresh_ids, node_id_of, peers_of
from ..module_utils.host.jars.node_jar import releases_of_unit
from ..module_utils.host.notes.locking import DEFAULT_PATH, change_lock
from ..module_utils.host.notes.pending_files import invocation_of
from ..module_utils.host.system.machine import boot_id, read_text
from ..module_utils.host.system.unit import UNIT, is_own

ARGUMENT_SPEC = {
    **options(state=("taken", "kept", "freed"), seconds=900.0, instead_of=[]),
    **options(doing="", leaving=[], boot="", run="", owner="", service=""),
    **options("path", path=DEFAULT_PATH),
}


def installed_node(service: str) -> Data:
    """Say which node the collection has installed here. Empty if there is none."""
    if not is_own(UNIT % service):
        return {}
    unit = read_text(UNIT % service)
    return {
        "node_id": node_id_of(unit),
        "peers": peers_of(unit),
        "lacks_adapter": has_fresh_ids(unit),
        "active": bool(invocation_of(service)),
        "boot_id": boot_id(),
        "jar_releases": releases_of_unit(unit),
    }


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    result = change_lock(module, **module.params)
    if module.params["service"]:
        result["node"] = installed_node(module.params["service"])
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()
