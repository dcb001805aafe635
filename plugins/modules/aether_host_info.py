#!/usr/bin/python
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: aether_host_info
short_description: Part of several roles - gather facts about Aether on a host
version_added: 0.1.0
description:
  - Returns Java, user, directories, versions, service, peer list, the running process, and the load
    of the host. Changes nothing, and needs no library.
options:
  refuse_standby:
    description: Whether to fail if a switchover has left the node without traffic.
    type: bool
    default: false
    version_added: 0.7.0
  refuse_foreign:
    description: Fail if there are RV(foreign) files, or if the node runs an Aether version that the
      collection cannot operate.
    type: bool
    default: false
    version_added: 0.5.0
extends_documentation_fragment:
  - pragmatica.aether.read_only
  - pragmatica.aether.installed_node
  - pragmatica.aether.installed_node.needs
  - pragmatica.aether.installed_node.inspection
author: Contributors to the pragmatica.aether project (!UNKNOWN)
"""

EXAMPLES = r"""
- name: Gather facts about Aether on the host
  pragmatica.aether.aether_host_info:
  register: host
"""

RETURN = r"""
java:
  description: The command of Java for a node. It is another one than O(java) if that is V(java) and
    too old, and the host has a newer one in a usual folder.
  returned: always
  type: str
  version_added: 0.5.0
  sample: /usr/lib/jvm/jre-25/bin/java
python:
  description: The Python for the programs of the collection. It is C(/usr/bin/python3), unless that
    is missing or older than 3.9.
  returned: always
  type: str
  version_added: 0.5.0
java_version:
  description: Major version of that Java, V(0) without Java.
  returned: always
  type: int
user_exists:
  description: Whether the user exists.
  returned: always
  type: bool
makes_group:
  description: Whether C(useradd) would also create a group of the same name, because there is none
    yet and C(/etc/login.defs) says so.
  returned: always
  type: bool
group_exists:
  description: Whether O(group) exists.
  returned: always
  type: bool
default_group:
  description:
    - The group for a node whose inventory names none.
    - It is C(aether), or the own group of an existing user on a host without that group.
  returned: always
  type: str
  sample: aether
shared_folders:
  description: Which of O(config_dir) and O(data_dir) have files of others, and stay as they are.
  returned: always
  type: list
  version_added: 0.6.0
  elements: str
  sample: [data_dir]
left_behind:
  description: What stays behind if the node gets these folders and this user, as sentences.
  returned: always
  type: list
  version_added: 0.6.0
  elements: str
configured_ports:
  description: The ports in the files of the node and its keeper, by the names of their variables.
  returned: always
  type: dict
  version_added: 0.6.0
obstacles:
  description:
    - What would stop the node's files from being written here, or the service from using them, each
      with C(code) and C(message).
    - For example a file in the place of a folder, a read-only file system, or a folder that the
      user cannot enter.
  returned: always
  type: list
  elements: dict
release:
  description: Name of the current Aether build. Empty without one.
  returned: always
  type: str
jar_releases:
  description:
    - Which Aether each installed build is, and the one that C(current) leads to. A JAR without a
      version is left out.
    - Each has a C(name), a C(generation) (V(alpha), V(rc4) or V(none)), and C(is_later), whether it
      is later than 1.0.0-rc4.
  returned: always
  type: dict
  version_added: 0.5.0
  sample: {current: {name: 1.0.0-alpha, generation: alpha, is_later: false}}
releases:
  description: Names of the installed Aether versions, newest first.
  returned: always
  type: list
  elements: str
slice_jars:
  description: By path, C(sha1), C(size) and C(dependencies) of the JARs in the node's repository,
    up to 100 files and 50 MiB.
  returned: always
  type: dict
  version_added: 0.6.0
removable:
  description: Names of Aether builds beyond O(keep_releases).
  returned: always
  type: list
  elements: str
active:
  description: Whether the service runs.
  returned: always
  type: bool
hangs:
  description: Whether the service runs, and its node stays silent for 2 seconds on this host.
  returned: always
  type: bool
  version_added: 0.8.0
crashes:
  description: How often systemd has restarted the node after a crash (C(count)) in the last
    C(minutes), and the C(log_command) that shows why. Empty without a recent crash.
  returned: always
  type: dict
  sample: {count: 4, minutes: 30, log_command: journalctl -u aether --since=-30min}
  version_added: 0.11.0
enabled:
  description: Whether the service starts at boot.
  returned: always
  type: bool
masked:
  description: Which services of the node and its keeper are masked.
  returned: always
  type: list
  elements: str
  version_added: 0.13.0
keeper_disabled:
  description: Whether a keeper is installed, and does not start at boot.
  returned: always
  type: bool
  version_added: 0.13.0
reload_needed:
  description: Whether the unit of the service has changed since systemd read it.
  returned: always
  type: bool
has_secrets:
  description: Whether this host has secrets that the collection has written for its node.
  returned: always
  type: bool
peers:
  description: The peer list in the service's unit, which counts from the next start.
  returned: always
  type: list
  elements: str
node_id:
  description: The id of the node in the service's unit. Empty without a unit.
  returned: always
  type: str
last_id:
  description: The last id that a node of 1.0.0-rc4 has started with on this host. The host never
    starts with it again. Empty without one.
  returned: always
  type: str
  version_added: 0.5.0
  sample: n3-7
foreign:
  description:
    - Paths of the service's unit and of C(aether.toml), if the collection has not written them.
    - Only the playbook C(adopt) replaces such files.
  returned: always
  type: list
  elements: str
  version_added: 0.5.0
  sample: [/etc/systemd/system/aether.service]
command:
  description: The command line of the running process, without secrets. Empty if none runs.
  returned: always
  type: list
  elements: str
  version_added: 0.5.0
running_jar:
  description: The path of the JAR that the running process has open. Empty if none runs.
  returned: always
  type: str
  version_added: 0.5.0
  sample: /opt/aether/releases/9f86d081884c/aether-node.jar
drop_ins:
  description:
    - The drop-ins of the service that others have written, also those for all services.
    - Each has its C(path), the names of the settings that it C(sets), the names of the variables in
      its C(environment), and its C(user) and C(group), which are empty if it sets none.
  returned: always
  type: list
  elements: dict
  version_added: 0.5.0
digests:
  description: By path, the sha256 of C(aether.toml), of the certificate files that it names, and of
    the collection's lines in C(aether.env) and C(secrets.env).
  returned: always
  type: dict
  version_added: 0.5.0
unit_digests:
  description: By name, a checksum of each setting of the unit. Any version may change their form.
  returned: always
  type: dict
  version_added: 0.9.0
setting_digests:
  description: By path and name, a short checksum of each setting of the node's files. Any version
    may change their form.
  returned: always
  type: dict
  version_added: 0.10.0
permissions:
  description: By path, the owner, group and mode of the node's files. Empty for a missing file.
  returned: always
  type: dict
  version_added: 0.9.0
  sample: {/etc/aether/aether.toml: "root:aether 0640"}
changed_since_start:
  description: Paths of the node's unit, drop-ins and configuration that have changed since its
    process started.
  returned: always
  type: list
  elements: str
  version_added: 0.5.0
repositories:
  description: Where the node looks for slices, from its C(aether.toml). Empty without one.
  returned: always
  type: list
  elements: str
  version_added: 0.4.0
  sample: [local, builtin]
secret_digest:
  description: The sha256 of the cluster secret that the node runs with. Empty without one.
  returned: always
  type: str
  version_added: 0.6.0
credentials:
  description:
    - What the running node has started with. C(authorities) and C(chain) are certificates as PEM,
      and C(key_digests) has the sha256 of each API key. Empty if no node runs.
  returned: always
  type: dict
  version_added: 0.9.0
fenced:
  description: Whether the node was replaced by one on another host, so that its service must not
    start.
  returned: always
  type: bool
has_drains:
  description: Whether the host has notes of drains, finished or not.
  returned: always
  type: bool
  version_added: 0.6.0
drains:
  description: The texts of these notes. Any version may change their form.
  returned: always
  type: list
  elements: str
  version_added: 0.8.0
standby:
  description: >-
    Where the node stands in a switchover. C(phase) is V(active), V(standby), V(promoted), V(kept)
    or V(stopped), and C(other) is the group of the other cluster.
  returned: always
  type: dict
  version_added: 0.7.0
other_nodes:
  description: The services of other clusters' nodes that run on the host.
  returned: always
  type: list
  elements: str
  version_added: 0.7.0
has_states:
  description: Whether O(state_dir) exists. A keeper makes it when it first starts.
  returned: always
  type: bool
  sample: true
saved_states:
  description: The C(newest) state in O(state_dir) and its C(format), and the states that keepers
    have C(passed_over). Empty without any. Any version may change their form.
  returned: always
  type: dict
  version_added: 0.9.0
state_reports:
  description: For each cluster name, a JSON text about its saved states in O(state_dir). The
    playbooks choose a state by it. Any version may change its form.
  returned: always
  type: dict
  version_added: 0.12.0
interrupted_run:
  description: The C(playbook) of an unfinished full restart, and its C(options). Empty without
    one. Any version may change its form.
  returned: always
  type: dict
  version_added: 0.12.0
keeper_collection:
  description: The collection version that has installed the keeper. Empty before 0.9.0.
  returned: always
  type: str
  version_added: 0.9.0
boot_id:
  description: A text that is equal for two hosts only if they are the same running system.
  returned: always
  type: str
  version_added: 0.9.0
unfinished_step:
  description: What an earlier run has left of the member's step, such as V(reboot after-hook).
  returned: always
  type: str
  version_added: 0.7.0
stale_lock:
  description: The run that has died with the cluster's lock, until that expires. It has the keys of
    C(holder) of M(pragmatica.aether.aether_lock). Empty without such a lock.
  returned: always
  type: dict
  version_added: 0.9.0
maintained_at:
  description: When the last successful maintenance by C(rolling_reboot) began. Empty without one.
  returned: always
  type: str
  version_added: 0.7.0
restart_since:
  description: When the last rolling restart began that C(aether_window) has ended before its last
    member. Empty without one.
  returned: always
  type: str
  version_added: 0.2.0
  sample: "2026-01-31T22:00:00Z"
full_restart:
  description: Name of the state that an unfinished full restart has saved. Empty if it has not
    stopped the node of this host.
  returned: always
  type: str
  sample: aether-20261129T024500Z
paths:
  description:
    - For each path in O(paths) that exists, its kind, owner, group and mode, and for files the
      sha256.
    - For example C(directory root:aether 0750), or C(file root:root 0644 9f86d081…).
  returned: always
  type: dict

ports_of_others:
  description: The ports on which other processes than the node listen, for C(tcp) and C(udp).
  returned: always
  type: dict
  sample: {tcp: [22, 9186], udp: []}
  version_added: 0.14.0
firewall:
  description: The state of the packet filter, and the addresses of the host. Any version may change
    its form.
  returned: always
  type: dict
  version_added: 0.15.0
unprivileged_port_start:
  description: The lowest port that the node's user may open.
  returned: always
  type: int
  version_added: 0.14.0
machine:
  description: C(cores); C(memory_mb) and C(available_mb); C(load), the load average of the last
    minute; C(disk_mb), the free space at O(data_dir);
    C(cpu), the used part of the processors, null if O(cpu_seconds) is 0.
    Cores, memory and C(cpu) respect the limits of the node's cgroups. C(cpu_limit) is such a
    limit in cores, or null.
  returned: always
  type: dict
  sample: {cores: 4, memory_mb: 7964, available_mb: 5120, load: 1.25, disk_mb: 20480, cpu: 0.12}
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.basics.errors import with_code
from ..module_utils.basics.options import options
from ..module_utils.basics.release import refusal
from ..module_utils.basics.standby import Standby
from ..module_utils.host.inspection import OPTIONS, inspect_host
from ..module_utils.host.installed.running import refuse_foreign
from ..module_utils.host.jars.node_jar import of_jar

ARGUMENT_SPEC = {**OPTIONS, **options(refuse_foreign=False, refuse_standby=False)}


def main() -> None:
    module = AnsibleModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    state = inspect_host(module)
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
