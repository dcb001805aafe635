# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node's configuration: how it is made, read and checked.

Begin with configuration.py. node.py has what every node gets, and startup.py judges a start.
"""
