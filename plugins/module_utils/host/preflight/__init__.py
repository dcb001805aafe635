# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks whether hosts are ready for a node: ports, clocks, the network and databases.

Begin with preflight.py, which judges what the other files have measured.
"""
