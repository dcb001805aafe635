# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _jar_checksum
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  version_added: 0.1.0
  short_description: Private - the sha256 of the JAR that the hosts get
  description:
    - The checksum of the JAR identifies a build of Aether, because two builds may have one version.
    - Fails if a file on the controller has another checksum than the wanted one, or if there are both a file and a URL.
  positional: url, sha256
  options:
    _input:
      description: Path of the JAR on the controller. Empty with a URL.
      type: path
      required: true
    url:
      description: Where the controller downloads the JAR.
      type: str
      default: ""
    sha256:
      description: The wanted checksum. Required with a URL.
      type: str
      default: ""
