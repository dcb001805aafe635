# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_preflight/tasks/verdict.yml:
  Show the findings:
    runs:
      - aether__ready.ready: true
        aether_preflight_stop: false
      - aether__ready.ready: false
        aether_preflight_stop: true
    skips: {aether__ready.ready: false}
    fails: {aether__ready.ready: false}
    succeeds: {aether__ready.ready: true}
