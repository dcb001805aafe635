# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _jar_refusal
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - why the collection cannot operate the Aether version of a JAR
  description:
    - Reads which Aether version a JAR on the controller is. A file that is missing, or shows no version, is not refused.
    - A JAR of the node without C(Main-Class) is refused, because it cannot start.
