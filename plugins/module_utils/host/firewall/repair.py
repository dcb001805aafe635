# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The script that loads, checks and repairs a node's table, and the timer that runs it.

Each version of nft prints a table in its own way. So the script notes what nft prints right after
a load, and compares with that. It is a shell script, because Python would take longer to start.
"""

from __future__ import annotations

from ..system.unit import MARK

SCRIPT = "/etc/%s-firewall.sh"
TIMER = "%s-firewall.timer"
TIMER_FILE = f"/etc/systemd/system/{TIMER}"
LOADED = "/run/%s-firewall.loaded"  # the script's note, and its lock
GUEST_TIME = "10m"  # as nft prints it

SCRIPT_TEXT = r"""{mark}
# load: load the rules. repair: load them if the table has changed, and keep the guests.
# check: fail if the table or the rules have changed since they were loaded.
set -eu
export LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
nft={nft} table={table} rules={rules} loaded={loaded}
# A new host that a playbook checks. The kernel removes such an element by itself.
guest='[0-9a-f.:]+ timeout {guest_time} '

list_table() {{
  "$nft" "$@" list table inet "$table" 2>/dev/null | tr -s ', \t\n' ' '
}}

list_without_guests() {{
  list_table --stateless | sed -E "s/$guest//g; s/elements = [{{] [}}] //g"
}}

is_table_unchanged() {{
  listed=$(list_without_guests)
  test -n "$listed" && test "$listed" = "$(sed 1d "$loaded")"
}}

lock() {{
  umask 077
  exec 9>>"$loaded"
  flock 9
}}

load() {{
  "$nft" -f "$rules"
  {{ cksum <"$rules"; list_without_guests; }} >"$loaded"
}}

admit_again() {{
  while read -r address times; do
    case $address in
      '') continue ;;
      *:*) members=members_ip6 ;;
      *) members=members_ip ;;
    esac
    # A member must not become a guest, whose place expires.
    "$nft" get element inet "$table" "$members" "{{ $address }}" >/dev/null 2>&1 ||
      "$nft" add element inet "$table" "$members" "{{ $address $times }}" || true
  done
}}

case $1 in
  check)
    is_table_unchanged && test "$(cksum <"$rules")" = "$(sed 1q "$loaded")"
    ;;
  load)
    lock
    load
    ;;
  repair)
    lock
    is_table_unchanged && exit
    guests=$(list_table | grep -Eo "${{guest}}expires [0-9a-z]+" || true)
    test ! -s "$loaded" || echo "The table $table is missing or was changed. Loading $rules."
    load
    echo "$guests" | admit_again
    ;;
esac
"""
TIMER_TEXT = """\
{mark}
[Unit]
Description=Repair of the packet filter of {service}.service

[Timer]
OnActiveSec=30
OnUnitInactiveSec=30
AccuracySec=5
"""


def repair_files(service: str, nft: str, table: str, rules: str) -> dict[str, str]:
    """Return the text of the script and of the timer by their paths. ``rules``: a path, too."""
    script = SCRIPT_TEXT.format(
        mark=MARK, nft=nft, table=table, rules=rules, loaded=LOADED % service, guest_time=GUEST_TIME
    )
    timer = TIMER_TEXT.format(mark=MARK, service=service)
    return {SCRIPT % service: script, TIMER_FILE % service: timer}
