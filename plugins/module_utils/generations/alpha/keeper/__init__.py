# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a keeper of the April builds does besides saving the state.

It restarts its own node when that helps, and repairs lost routes, subscriptions and parts of the
state. It restores the counts of a drain that a restart has ended. Begin with upkeep.py, which the
keeper calls in each cycle.
"""
