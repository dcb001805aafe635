# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where a host keeps notes. Units and earlier releases use these names, too."""

from __future__ import annotations

# In the node's folder.
DRAINS = "drains"  # only of an April build
RESTART_SINCE = "restart-since"
RUNNING = ".running"  # the unit writes it when the node starts
USED_IDS = "used-ids"  # each id that may start only once, and has
LAUNCHES = "launches.json"  # what the launcher remembers
ROLLING, RESTARTED = ".rolling", ".restarted"  # only release 0.1.0 wrote these
OF_NODE = (DRAINS, RESTART_SINCE, RUNNING, USED_IDS, LAUNCHES, ROLLING, RESTARTED)

# In aether_install_dir, where only root writes.
UNFINISHED_STEP = "unfinished-step"
MAINTAINED_AT = "maintained-at"  # when the last step began whose patches and reboot succeeded
OF_STEPS = (UNFINISHED_STEP, MAINTAINED_AT)

# In the keeper's folder.
BALANCERS = "balancers.json"  # those that the health check has turned away
COPIED = "copied"
RESTART_NODE = "restart-node"  # if it exists when the keeper ends, the node is restarted
FULL_RESTART = "full-restart"
INTERRUPTED_RUN = FULL_RESTART + "/run.json"  # see saving/restart_journal.py
OF_JOBS = "of-jobs"

# By the name of a service.
FORMER = "/run/%s.former.json"  # the files last replaced; in memory, as they may have secrets
PENDING = "/run/%s.pending.json"  # those that the running node has read, and that were replaced
DROP_INS = "/run/%s.drop-ins.json"  # those that the running node has started with
SOON = "/run/%s.soon"  # only of an April build
IN_MEMORY = (FORMER, PENDING, DROP_INS, "/run/%s.former", SOON)

# The node's runtime folder lasts until the next boot. The launcher writes in it.
RUNTIME = "/run/%s"
BOOTED = "booted"  # the boot's own start of the node is over
STOPPING = "stopping"  # a person stops the node, or has stopped it
