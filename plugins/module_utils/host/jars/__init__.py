# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The JARs of the node and of slices, and the folder in which the node finds them.

Begin with jar_folder.py. archive.py opens the JARs, and search.py finds the user's.

Decisions:

* JARs of slices are on the hosts' disks, because the cluster's own repository loses them
  (docs/product.md 10). Two nodes never share that folder.
"""
