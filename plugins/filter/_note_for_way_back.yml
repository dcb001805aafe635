# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _note_for_way_back
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - what a host keeps, so that a full restart can be undone
  description:
    - Names the files that the host's step of the newest plan writes, and describes the node that runs there now.
