# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _jar_checksum
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - the sha256 of the JAR that the hosts get
  description:
    - The checksum of the JAR identifies a build of Aether, because two builds may have one version.
    - Fails if a file on the controller has another checksum than the wanted one, or if there are both a file and a URL.
