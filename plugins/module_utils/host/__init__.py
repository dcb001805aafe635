# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What runs on a node's host, and what the controller must know about a host's files.

Each file here is the work of one module, and puts together what the folders provide. Begin with
inspection.py, which each playbook runs first.
"""
