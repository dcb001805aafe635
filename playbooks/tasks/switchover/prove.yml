# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Scale the slices to aether_slice_instances
  pragmatica.aether.aether_blueprint:
    slice_instances: "{{ lookup('pragmatica.aether._variable', 'aether_slice_instances') }}"
  when:
    - aether__is_first_host and 'build' in aether__switchover.stages
    - aether_slice_instances | default('') is truthy

- name: Pause the scheduled tasks of the new version
  pragmatica.aether._aether_side:
    check: paused
  when: aether__is_first_host and 'deploy' in aether__switchover.stages

- name: Check the members, the routes and the application
  pragmatica.aether._aether_side:
    check: fit
  when: aether__is_first_host
  register: aether__fit

# The next run keeps this target, unless something has changed.
- name: Note what the target was built from
  pragmatica.aether._aether_standby:
    proof: "{{ aether__switchover.proof | combine({'target': aether__fit.state}) }}"
  when: aether__is_first_host and 'build' in aether__switchover.stages

- name: Wait until the load balancer checks every member
  pragmatica.aether._aether_side:
    check: checked
  when: aether__is_first_host and 'open' in aether__switchover.stages
