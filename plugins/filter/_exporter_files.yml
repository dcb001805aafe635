# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _exporter_files
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - make the files of the exporter
  description:
    - Program, configuration, secrets and unit, for M(pragmatica.aether._aether_service).
