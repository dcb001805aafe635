# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The folder of a keeper's saved states, as a playbook reads it.

The states themselves belong to saving/. Begin with state_reports.py.
"""
