# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    ``bin/test real`` has scenarios for lost routes and for random plays. Its client asks several
    slices (``--application-requests``), and goes on for a minute after a play (``--linger``).
