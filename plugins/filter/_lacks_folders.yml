# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _lacks_folders
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - whether a host lacks a folder, or has it with another owner or mode
  description:
    - If it does not, no task has to visit the host for its folders.
