# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Moves the slices off a member, and makes the room for that.

Begin with drain.py for aether_drain, and with eviction.py for the drain of a graceful step.
"""
