#!/usr/bin/env bash
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The other side of the benchmarks: the same steps in the same order over ssh and curl, without a look at the cluster before them.
#   byhand.sh MEMBER,... STEP...    STEP: restart=HOST, upgrade=HOST, join=HOST or stop=HOST; MEMBER,...: the peer list that they start with
. "$(dirname "$0")/common.sh"

members=${1//,/ }
shift
peers=''
for member in $members; do peers=${peers:+$peers,}$member:$(address "$member"):8090; done

restart() { # restart HOST [COMMAND]: without the wait that the collection has put before the start
  on "$1" "${2:-true} &&
    sed -i -e 's/--peers=[^ ]*/--peers=$peers/' -e /^ExecStartPre=/d /etc/systemd/system/aether.service &&
    systemctl daemon-reload && systemctl restart aether"
  wait_for in_sync "$1" "$members"
}

upgrade() { # to the release JAR, in a folder of its own
  on "$1" 'install -d /opt/aether/releases/byhand'
  scp "${ssh_options[@]}" "$JAR" "root@$(address "$1"):/opt/aether/releases/byhand/aether-node.jar"
  restart "$1" 'ln -sfn releases/byhand /opt/aether/current'
}

join() {
  on "$1" 'id aether >/dev/null 2>&1 || useradd --system --no-create-home aether
    install -d /opt/aether; install -d -o aether -g aether /var/lib/aether'
  scp "${ssh_options[@]}" "$JAR" "root@$(address "$1"):/opt/aether/aether-node.jar"
  on "$1" 'cat > /etc/systemd/system/aether.service; systemctl daemon-reload; systemctl enable --quiet --now aether' <<UNIT
[Service]
User=aether
WorkingDirectory=/var/lib/aether
Environment=SYNC_RETRY_INTERVAL_MS=300
ExecStart=/usr/bin/java -Xmx128m -jar /opt/aether/aether-node.jar --node-id=$1 --port=8090 --management-port=8080 --peers=$peers
SuccessExitStatus=143
[Install]
WantedBy=multi-user.target
UNIT
  wait_for in_sync "$1" "$members"
}

stop() { on "$1" 'systemctl disable --quiet --now aether'; }

for step in "$@"; do "${step%%=*}" "${step#*=}"; done
