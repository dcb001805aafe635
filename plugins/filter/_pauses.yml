# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _pauses
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - whether aether_pause comes before the step of a host
  description:
    - False for the first step, and while a cluster forms.
