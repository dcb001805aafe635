# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# What the scripts of the benchmarks share. byhand.py sets LOGIN, the ssh user; KEY, its key; JAR,
# the node's JAR; and IP_<host>. Hosts are named like their nodes.
set -euo pipefail

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
ssh_options=(-q -F /dev/null -i "$KEY" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null
  -o ControlMaster=auto -o ControlPath="$scratch/%C" -o ControlPersist=60)

die() { echo "${0##*/}: $*" >&2; exit 1; }

address() { local name=IP_$1; echo "${!name}"; }

on() { # on HOST COMMAND: as root
  local command=$2
  [ "$LOGIN" = root ] || command="sudo sh -c ${command@Q}"
  ssh "${ssh_options[@]}" "$LOGIN@$(address "$1")" "$command"
}

on_each() { # on_each 'HOST...' FUNCTION [ARGUMENT...]: for all hosts at once
  local host job jobs=()
  for host in $1; do "$2" "$host" "${@:3}" & jobs+=($!); done
  for job in "${jobs[@]}"; do wait "$job"; done
}

ask() { curl -sf -m 3 "http://$(address "$1"):8080$2"; }
post() { curl -sSf -m 30 -o /dev/null --data-binary "${3:-}" "http://$(address "$1"):8080$2"; }
shows() { ask "$1" "$2" | jq -e "$3" >/dev/null; } # shows HOST PATH CONDITION

within() { # within SECONDS COMMAND...: repeats it until it succeeds
  local end=$((SECONDS + $1))
  until "${@:2}"; do
    [ $SECONDS -lt $end ] || return 1
    sleep 0.2
  done
}
wait_for() { within 60 "$@" || die "waited 60 s for: $*"; }

is_ready() { ask "$1" /health/ready >/dev/null; }

in_sync() { # in_sync HOST 'MEMBER...': ready, and it shows the blueprints that another member shows
  local other
  for other in $2; do [ "$other" = "$1" ] || break; done
  is_ready "$1" && [ "$(ask "$1" /api/blueprints)" = "$(ask "$other" /api/blueprints)" ]
}

restart_until() { # restart_until CHECK HOST ARGUMENT: a ready node that is out of sync stays so
  for _ in 1 2 3 4; do
    on "$2" 'systemctl restart aether'
    wait_for is_ready "$2"
    if within 4 "$@"; then return; fi
  done
  die "$2 is out of sync after four starts"
}

balancer_has() { # balancer_has HOST up|down: as HAProxy has last told the keeper
  curl -sf -m 3 "http://$(address "$1"):9186/balancers" \
    | jq -e --arg state "$2" 'any(.balancers[]; .state == $state)' >/dev/null
}

# Keepers restart and repair nothing while their host is locked.
lock() { on "$1" "echo '{\"until\": $((EPOCHSECONDS + 300))}' > /run/aether.lock"; }
unlock() { on "$1" 'rm /run/aether.lock'; }
