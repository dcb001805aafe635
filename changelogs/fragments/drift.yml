# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - status, site and every change of members compare what runs on the hosts with the inventory - command line, drop-ins, addresses in peer lists, release,
    configuration and JARs. Without ssh or root, status says that it has not compared them.
  - site copies the JARs of slices to hosts that lack them, with the new module aether_slice_jars.
bugfixes:
  - No play overwrites a unit or aether.toml that the collection has not written. The refusal names the play adopt.
  - No member is restarted if the JAR of a slice that runs is nowhere, or if a drop-in would replace its command line.
  - status does not count on a member that a peer list has at a former address.
  - upgrade restarts a member that runs another release than its link names.
