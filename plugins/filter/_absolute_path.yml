# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _absolute_path
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the absolute path of a file on the controller
  description:
    - Looks in the working directory, and then beside the user's role or playbook and in its C(files).
