# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
roles/aether_step/tasks/main.yml:
  Carry out the host's step:
    runs: {aether__batch.is_serial: null}
    skips: {aether__batch.is_serial: true}
    heeds_errors: always
  Carry out the host's step, and end the run after the last one:
    runs: {aether__batch.is_serial: true}
    skips: {aether__batch.is_serial: null}
