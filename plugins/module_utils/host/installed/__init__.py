# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What runs on this host, who owns its files, and how the collection writes them.

Begin with running.py for reading, and with written_files.py for writing.
"""
