# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is true of 1.0.0-alpha and the April candidate, which the manual calls the April builds.

The files here answer the protocols of docs/design.md, and the folders do the work. Begin with
members.py for a change of members, and with slices.py for a change of applications.
"""
