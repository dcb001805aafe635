# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Carries out one member's step: the load balancer, the gate, the drain, the start, the waits.

Begin with node_change.py. Its requests to Aether are in member_process.py and resizing.py.
"""
