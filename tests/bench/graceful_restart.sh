#!/usr/bin/env bash
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A graceful restart over ssh and curl: graceful_restart.sh DELAY MEMBER...
# DELAY: aether_balancer_delay. The leader comes last.
. "$(dirname "$0")/common.sh"

delay=$1
members=${*:2}

has_state() { shows "$1" "/api/node/lifecycle/$1" ".state == \"$2\""; }

activate() { # a start puts a member on duty, except a leader that returns quickly
  if has_state "$1" DECOMMISSIONED; then post "$1" "/api/node/activate/$1"; fi
  has_state "$1" ON_DUTY
}

restart_gracefully() {
  on "$1" 'touch /opt/aether/maintenance'
  sleep "$delay"
  wait_for balancer_has "$1" down

  post "$1" "/api/node/drain/$1"
  wait_for has_state "$1" DECOMMISSIONED

  restart_until in_sync "$1" "$members"
  wait_for activate "$1"

  on "$1" 'rm /opt/aether/maintenance'
  wait_for balancer_has "$1" up
}

leader=$(ask "$2" /api/status | jq -r .leader)
on_each "$members" lock
for member in $members; do
  [ "$member" = "$leader" ] || restart_gracefully "$member"
done
restart_gracefully "$leader"
on_each "$members" unlock
