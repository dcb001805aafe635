#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_filter
short_description: Private - read or change the packet filter of one host
description:
  - The private module C(_aether_firewall) runs it on the hosts.
options:
  service:
    description: The service of the node.
    type: str
    default: aether
  state:
    description:
      - V(read) changes nothing. V(counted) only finds out whom O(admission) would shut out.
      - V(loaded) writes the files, and loads the table. V(absent) removes both.
      - V(widened) adds O(admission) to a filter that is in order. V(guests) admits its members
        for ten minutes, and writes no file.
    type: str
    choices: [read, counted, loaded, widened, guests, absent]
    default: read
  admission:
    description: The fields of C(Admission) in C(module_utils/host/firewall/admission.py).
    type: dict
    default: {}
attributes:
  check_mode:
    support: none
    description: In check mode, its caller visits no host.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.options import options
from ..module_utils.host.filter_change import FilterChange
from ..module_utils.host.firewall.admission import Admission
from ..module_utils.host.firewall.state import read_filter, remove_filter
from ..module_utils.host.installed.running import refuse_april
from ..module_utils.host.jars.node_jar import releases_of_unit
from ..module_utils.host.system.machine import read_text
from ..module_utils.host.system.unit import UNIT

STATES = ("read", "counted", "loaded", "widened", "guests", "absent")
ARGUMENT_SPEC = options(service="aether", state=STATES, admission={})


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC)
    service = module.params["service"]
    state = module.params["state"]
    admission = Admission(**module.params["admission"])
    if state != "read":
        refuse_april(module, releases_of_unit(read_text(UNIT % service)))
    change = FilterChange(module)
    result = {}
    try:
        if state == "counted":
            result["strangers"] = change.count(admission)
        elif state == "loaded":
            change.load(admission)
        elif state == "widened":
            change.widen(admission)
        elif state == "guests":
            change.admit_guests(admission)
        elif state == "absent":
            remove_filter(module, service)
    except OSError as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=change.has_written, firewall=read_filter(module, service), **result)


if __name__ == "__main__":
    main()
