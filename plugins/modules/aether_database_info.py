#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_database_info
short_description: Test whether a host can use the databases of its node
version_added: 0.2.0
description:
  - Logs in once from the task's host to each PostgreSQL database, as the node would. The task
    changes nothing in the database.
  - Aether itself does not report an unreachable database. You would only see that requests to the
    application fail. The roles of this collection therefore run this check before they change a
    node.
options:
  databases:
    description:
      - The databases to test. By default those in C(aether_config) and C(aether_host_config).
    type: list
    elements: dict
    default: []
    suboptions:
      section:
        description: Section of the configuration, such as C(database) or C(database.stock).
        type: str
        required: true
      async_url:
        description: The address, such as C(postgresql://db.example:5432/shop).
        type: str
        required: true
      username:
        description: The user of the database.
        type: str
        default: ""
      connections:
        description: How many connections all members may open to the server. V(0) is not checked.
        type: int
        default: 0
      user_connections:
        description: How many of them they may open as this user.
        type: int
        default: 0
        version_added: 0.5.0
      database_connections:
        description: How many of them they may open to this database.
        type: int
        default: 0
        version_added: 0.5.0
      host:
        description: Wins over the host in O(databases[].async_url).
        type: str
        default: ""
        version_added: 0.5.0
      port:
        description: Wins over the port in O(databases[].async_url).
        type: int
        default: 0
        version_added: 0.5.0
      database:
        description: Wins over the name in O(databases[].async_url).
        type: str
        default: ""
        version_added: 0.5.0
  passwords:
    description: The passwords of the databases, with the name of each section as the key.
    type: dict
    default: {}
  seconds:
    description: Seconds to wait for all answers.
    type: float
    default: 3
  config_dir:
    description:
      - The folder with the node's present configuration. If the node already uses a database with
        the same user and password, an error for that database is only a warning.
    type: path
  on_errors:
    description:
      - What to do if the host cannot use a database.
      - V(fail) fails the task, V(warn) shows a warning, and V(report) only returns the errors in
        RV(refused).
    type: str
    choices: [fail, warn, report]
    default: fail
seealso:
  - module: pragmatica.aether.aether_application
    description: Show and repair the migrations of the databases.
  - module: pragmatica.aether.aether_deploy
    description: Deploy an application, and migrate its databases.
attributes:
  check_mode:
    support: full
    description: Changes nothing.
  diff_mode:
    support: none
    description: Has no differences to show.
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Test whether the host can use the databases of its node
  pragmatica.aether.aether_database_info:
    on_errors: report
  register: databases

- name: Show why not
  ansible.builtin.debug:
    msg: "{{ databases.refused }}"
"""

RETURN = r"""
refused:
  description: A sentence for each database that this host cannot use, with the reason.
  returned: always
  type: list
  elements: str
short:
  description: A sentence for each server that allows fewer connections than the members may open.
  returned: always
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import with_code
from ..module_utils.basics.options import options, required
from ..module_utils.host.config.sections import Database
from ..module_utils.host.preflight.database_check import check, is_known

DATABASE = {
    **required(section="str", async_url="str"),
    **options(username="", connections=0, user_connections=0, database_connections=0),
    **options(host="", port=0, database=""),
}
ARGUMENT_SPEC = {
    "databases": {"type": "list", "elements": "dict", "default": [], "options": DATABASE},
    # Apart from the databases: the journal gets the other options, quoted in its own way.
    "passwords": {"type": "dict", "default": {}, "no_log": True},
    "config_dir": {"type": "path"},
    **options(seconds=3.0, on_errors=("fail", "warn", "report")),
}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    given, config_dir = module.params, module.params["config_dir"]
    wanted = [
        Database(password=str(given["passwords"].get(one["section"]) or ""), **one)
        for one in given["databases"]
    ]
    refused, short = check(wanted, given["seconds"])
    fatal = [s for one, s in refused.items() if not (config_dir and is_known(one, config_dir))]
    if given["on_errors"] == "fail" and fatal:
        text = "%s No changes were made." % " ".join(fatal)
        module.fail_json(msg=with_code(text, "database"), refused=fatal, short=short)
    if given["on_errors"] != "report":
        for text in refused.values():
            module.warn(with_code(text, "database"))
        for text in short:
            module.warn(with_code(text, "database_connections"))
    module.exit_json(changed=False, refused=list(refused.values()), short=short)


if __name__ == "__main__":
    main()
