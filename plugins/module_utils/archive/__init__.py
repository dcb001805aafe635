# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The archive of entities, streams and durable topics, and how a new cluster gets them.

Begin with follower.py. docs/archive.md has the reasons, and docs/product.md 5 the formats.

1. Each keeper follows the logs of its node into a database (follower.py, store.py).
2. For a new cluster, the best copy of each partition is chosen (choice.py), and put into one file,
   the seed (assembly.py).
3. The launchers of the three founders write the same logs from it (seeding.py).
"""
