#!/usr/bin/env bash
# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A switchover over ssh and curl: cluster_switchover.sh SECONDS ROUTE SOURCE,... TARGET,...
# SECONDS: aether_observe_seconds. The target has as many members as the source, on empty hosts.
. "$(dirname "$0")/common.sh"

observe_seconds=$1
route=$2
read -ra sources <<<"${3//,/ }"
read -ra targets <<<"${4//,/ }"
source=${sources[0]}
target=${targets[0]}

# The units, the configuration, the keeper and the slices' JARs of a member of the source.
fetch_files() {
  on "$source" 'cd / && tar -c etc/aether etc/aether-keeper etc/systemd/system/aether*.service \
    opt/aether/booting.py opt/aether-keeper var/lib/aether/repository' >"$scratch/files.tar"
}

renaming() { # renaming HOST: a program for sed that turns these files into those of HOST
  local n
  for n in "${!sources[@]}"; do
    echo "s/\b${sources[n]}\b/${targets[n]}/g"
    echo "s/\b$(address "${sources[n]}")\b/$(address "${targets[n]}")/g"
  done
  echo "s/\(Aether node \|booting.py \|--node-id=\|\"member\": \"\)$target\b/\1$1/"
}

note() { on "$1" "echo '{\"phase\": \"$2\"}' > /opt/aether/standby.json"; } # note HOST PHASE

install_node() {
  on "$1" 'useradd --system --home-dir /var/lib/aether aether &&
    install -d -o aether -g aether /var/lib/aether && tar -xC /' <"$scratch/files.tar"
  on "$1" 'mkdir /opt/aether/current && cat > /opt/aether/current/aether-node.jar' <"$JAR"
  renaming "$1" | on "$1" 'sed -i -f - /etc/systemd/system/aether.service \
    /etc/aether-keeper/keeper.json && systemctl enable --quiet aether aether-keeper'
  note "$1" standby
}

sees() { shows "$1" /api/status ".cluster.nodeCount == $2"; }
has_formed() { # has_formed HOST COUNT: it has a leader, and so many members on duty
  shows "$1" /api/status '.leader != "none"' \
    && shows "$1" /api/nodes/lifecycle "map(select(.state == \"ON_DUTY\")) | length == $2"
}
start_keeper() { on "$1" 'systemctl start aether-keeper'; }

form() { # one node after the other (docs/product.md 2)
  local host count=0 majority=$((${#targets[@]} / 2 + 1))
  for host in "${targets[@]}"; do
    count=$((count + 1))
    if [ $count -gt $majority ]; then
      restart_until has_formed "$host" $count
      continue
    fi
    on "$host" 'systemctl start aether'
    wait_for sees "$host" $count
    # The first writes may hang until one more node runs.
    [ $count -lt $majority ] || within 6 has_formed "$host" $count || true
  done
}

copy_entries() { # copy_entries FROM TO FILTER: posts each body that the filter makes
  local body
  ask "$source" "$1" | jq -c "to_entries[] | $3" | while read -r body; do
    post "$target" "$2" "$body"
  done
}

copy_state() {
  local id toml='"id = \"\(.id)\"",
    (.slices[] | "[[slices]]", "artifact = \"\(.artifact)\"", "instances = \(.instances)")'
  copy_entries /api/thresholds /api/thresholds '{metric: .key} + .value'
  copy_entries /api/logging/levels /api/logging/levels '{logger: .key, level: .value}'
  copy_entries /api/config/overrides /api/config 'select(.key | test("^scaling-cooldown/") | not)'
  for id in $(ask "$source" /api/blueprints | jq -r '.blueprints[].id'); do
    post "$target" /api/blueprint "$(ask "$source" "/api/blueprint/$id" | jq -r "$toml")"
  done
}

state_of() {
  local path
  for path in blueprints thresholds logging/levels; do ask "$1" "/api/$path"; done | jq -S .
}

is_fit() { # every instance is active, and the application answers
  shows "$1" /api/slices '.slices // [] | length > 0
    and all(.targetInstances == (.instances | map(select(.state == "ACTIVE")) | length))' \
    && curl -sf -m 3 -o /dev/null "http://$(address "$1"):8070$route"
}

prove() {
  wait_for is_fit "$1"
  [ "$(state_of "$1")" = "$(state_of "$source")" ] || die "$1 lacks the state of $source"
  wait_for balancer_has "$1" down
}

move() { note "$1" "$2"; wait_for balancer_has "$1" "$3"; }

observe() {
  local host
  sleep "$observe_seconds" &
  while kill -0 $! 2>/dev/null; do
    for host in "${targets[@]}"; do
      within 4 is_fit "$host" || die "$host has turned bad"
    done
    sleep 0.5
  done
}

stop() { note "$1" stopped; on "$1" 'systemctl disable --quiet --now aether'; }

on_each "${sources[*]} ${targets[*]}" lock
fetch_files
on_each "${targets[*]}" install_node
form
on_each "${targets[*]}" start_keeper
copy_state
on_each "${targets[*]}" prove
on_each "${targets[*]}" move promoted up
on_each "${sources[*]}" move kept down
observe
on_each "${targets[*]}" note active
on_each "${sources[*]}" stop
on_each "${sources[*]} ${targets[*]}" unlock
