# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The units of the keeper and of the exporter, and what they share with that of a node."""

from __future__ import annotations

from string import Formatter

from ...module_utils.host.configuration import HEAD
from ...module_utils.host.systemd import plain_value
from ..inventory.variables import Variables, value_of

UNIT = "/etc/systemd/system/%s.service"
# No MemoryDenyWriteExecute: it kills the compiler of a JVM. No ProcSubset=pid: a JVM reads
# /proc/meminfo and /proc/cgroups. No filter of @resources: prlimit is how it learns its limits. No
# PrivateUsers: a host that forbids user namespaces could not start the node.
HARDENED = """\
UMask=0077
NoNewPrivileges=true
CapabilityBoundingSet=
ProtectSystem=strict
ProtectHome=true
PrivateTmp=true
PrivateDevices=true
ProtectKernelTunables=true
ProtectKernelModules=true
ProtectControlGroups=true
RestrictSUIDSGID=true
RestrictRealtime=true
LockPersonality=true
RemoveIPC=true
ProtectClock=true
ProtectHostname=true
ProtectKernelLogs=true
ProtectProc=invisible
RestrictNamespaces=true
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
SystemCallArchitectures=native
# What is not in it fails with EPERM instead of killing the service.
SystemCallFilter=@system-service
SystemCallFilter=~@privileged
SystemCallErrorNumber=EPERM
"""
KEEPER = """\
[Unit]
Description=Keeper of the state of an Aether cluster
Wants=network-online.target
After=network-online.target
RequiresMountsFor={aether_keeper_dir}
StartLimitIntervalSec=0

[Service]
Type=exec
# systemd creates the user, which has the name of the service.
DynamicUser=true
{folders}
Environment=PYTHONDONTWRITEBYTECODE=1
EnvironmentFile=-/etc/{aether_keeper_service_name}/secrets.env
ExecStartPre=-+{aether_keeper_python} -BS /opt/{aether_keeper_service_name}/place_jars.py \
/etc/{aether_keeper_service_name}/keeper.json
# With -S it sees no library of the host, so no package can break it.
ExecStart={aether_keeper_python} -S /opt/{aether_keeper_service_name}/aether_keeper.py \
/etc/{aether_keeper_service_name}/keeper.json
# The keeper may not restart the node. It leaves a file with the seconds until the next start,
# and with a second word if the node hangs.
ExecStopPost=+/bin/sh -c "cd \\"$$1\\" && test -s restart-node || exit 0; \
read -r away hangs < restart-node; rm restart-node; \
test -z \\"$$hangs\\" || systemctl kill --signal=KILL \\"$$2\\"; \
systemctl stop \\"$$2\\"; sleep \\"$$away\\"; \
systemctl start --no-block \\"$$2\\"" restart-node {aether_keeper_dir} {aether_service_name}
TimeoutStopSec={restart_limit}
# It also ends when its files have changed, and must start again with the new ones.
Restart=always
RestartSec=1
# Its port stays open meanwhile, for health checks.
FileDescriptorStoreMax=1
NotifyAccess=main
SyslogIdentifier={aether_keeper_service_name}
Nice=10
MemoryMax=512M
TasksMax=64
"""
EXPORTER = """\
[Unit]
Description=Exporter of an Aether cluster for Prometheus
Wants=network-online.target
After=network-online.target

[Service]
Type=exec
User={aether_monitoring_user}
Group={aether_monitoring_user}
Environment=PYTHONDONTWRITEBYTECODE=1
EnvironmentFile=-{aether_monitoring_config_dir}/secrets.env
ExecStart={aether_monitoring_python} {aether_monitoring_dir}/aether_exporter.py \
{aether_monitoring_config_dir}/exporter.json
Restart=on-failure
RestartSec=10
TimeoutStopSec=15
SyslogIdentifier={aether_monitoring_service_name}
MemoryMax=512M
TasksMax=256
"""
BETWEEN_STOP_AND_START = 60  # seconds; a keeper leaves its node stopped for a third of that
INSTALL = "\n[Install]\nWantedBy=multi-user.target\n"


def restart_limit(variables: Variables) -> str:
    """How long the keeper's service may take to restart the node, as systemd reads it.

    systemd waits aether_stop_timeout after SIGTERM, and again after SIGKILL. 0 sets no limit.
    """
    stop_timeout = value_of("aether_stop_timeout", variables)
    return str(2 * stop_timeout + BETWEEN_STOP_AND_START) if stop_timeout else "infinity"


def unit(template: str, variables: Variables, *, at_boot: bool = True, **own: str) -> str:
    """The unit with the variables that ``template`` names.

    ``at_boot``: whether it can be enabled. ``own``: what is no variable, as systemd reads it.
    Raises ValueError for a variable that systemd would change.
    """
    names = {name for _text, name, *_form in Formatter().parse(template) if name} - set(own)
    values = {name: plain_value(value_of(name, variables), name) for name in names}
    return HEAD + template.format(**own, **values) + HARDENED + (INSTALL if at_boot else "")
