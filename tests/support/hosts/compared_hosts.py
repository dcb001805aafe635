# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an inspection finds on a host that has the files of the inventory."""

from __future__ import annotations

import shlex

from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.members.member_step import (
    MemberStep,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import running
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import (
    NodeFiles,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.wanted_node import (
    wanted_node,
)

RELEASE, OLDER = "0123456789ab", "ba9876543210"
UNIT, TOML = "/etc/systemd/system/aether.service", "/etc/aether/aether.toml"


def as_written(name, peers, variables):
    """What _aether_host_info tells of a node that runs with these variables."""
    step = MemberStep.from_data(
        {"node": name, "entries": peers, "repositories": ["local", "builtin"]}
    )
    files = NodeFiles(variables, step)
    line = files.unit().partition("\nExecStart=")[2].partition("\n")[0]
    seen = {
        "peers": peers,
        "has_launcher": True,
        "command": running.without_secrets(shlex.split(line.replace("%%", "%").replace("$$", "$"))),
        "running_jar": "/opt/aether/releases/%s/aether-node.jar" % RELEASE,
        "default_group": "aether",
        "repositories": step.repositories,
        **{name: [] for name in ("foreign", "drop_ins", "changed_since_start")},
    }
    written = wanted_node(variables, name, seen)
    parts = ("digests", "unit_digests", "setting_digests", "permissions")
    return {**seen, **{part: written[part] for part in parts}}


def drop_in(*sets, **more):
    known = {"path": "/run/a.conf", "sets": sets, "environment": [], "user": "", "group": ""}
    return {**known, **more}
