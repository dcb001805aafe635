# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the last callers of ``session.slices`` need."""

from ..routes import check_routes
from .held_counts import unheld_counts


class Slices:
    def __init__(self, session):
        self.session = session

    def restoration(self, saved):
        return self

    def hold_counts(self, counts):
        return [], []

    def unheld_counts(self, counts):
        return unheld_counts(self.session, counts)

    def extra_instances(self):
        return {}

    def proven_starts(self, views):
        return set()

    def rounds(self, steps):
        yield steps

    def send(self, step, now, write):
        write()

    def watch(self, look, pending):
        return False

    def finish(self):
        check_routes(self.session)
        return []

    repair_routes = finish
