#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: _aether_host_info
short_description: Private - gather facts about Aether on a host
description:
  - Returns Java, user, directories, versions, service, peer list, the running process, and the load
    of the host. Changes nothing, and needs no library.
  - Fails on a host with an April build of Aether.
options:
  refuse_standby:
    description: Whether to fail if a switchover has left the node without traffic.
    type: bool
    default: false
  refuse_foreign:
    description: Fail if there are C(foreign) files, or if the node runs an Aether version that the
      collection cannot operate.
    type: bool
    default: false
extends_documentation_fragment:
  - pragmatica.aether.installed_node
  - pragmatica.aether.installed_node.process
  - pragmatica.aether.installed_node.needs
  - pragmatica.aether.installed_node.inspection
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = "\n# Private.\n"

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import with_code
from ..module_utils.basics.options import options
from ..module_utils.basics.release import refusal
from ..module_utils.basics.standby import Standby
from ..module_utils.host.inspection import OPTIONS, inspect_host
from ..module_utils.host.installed.running import refuse_april, refuse_foreign
from ..module_utils.host.jars.node_jar import of_jar

ARGUMENT_SPEC = {**OPTIONS, **options(refuse_foreign=False, refuse_standby=False)}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    state = inspect_host(module)
    refuse_april(module, state.jar_releases)
    if module.params["refuse_foreign"]:
        refuse_foreign(module, state.foreign)
        jar = of_jar(module.params["install_dir"] + "/current/aether-node.jar")
        why = refusal("The node runs", jar)
        if why and state.active:
            module.fail_json(msg=with_code(why, "release"), failure={"kind": "release"})
    standby = Standby.from_data(state.standby)
    if module.params["refuse_standby"] and not standby.gets_traffic:
        message = (
            f"No changes were made. {standby.sentence()} Use -e aether_group={standby.other}, or"
            " -e aether_allow_standby=true to change this cluster."
        )
        module.fail_json(msg=with_code(message, "standby"), failure={"kind": "standby"})
    module.exit_json(changed=False, **vars(state))


if __name__ == "__main__":
    main()
