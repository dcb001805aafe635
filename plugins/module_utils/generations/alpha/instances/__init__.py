# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes counts and minimums, without losing a route or a subscription.

Drains, deployments and keepers all move instances through this folder. Begin with route_guard.py.
"""
