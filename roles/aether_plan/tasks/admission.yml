# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Only for 1.0.0-rc4. An adapter that does not fit the JAR shows here, before any node stops.
- name: Compile the admission adapter, and admit the new members
  pragmatica.aether._aether_admission:
    phase: before_steps
  run_once: true
