# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the last callers of ``session.slice_rules`` need."""

from ...cluster.applications.new_version import lost_messages
from .configured import member_settings


class SliceRules:
    def __init__(self, session):
        self.session = session

    def member_settings(self):
        return member_settings(self.session), {}

    def lost_messages(self, replaced):
        return list(lost_messages(replaced))

    def can_open_routes(self):
        return False

    can_share_routes = can_open_routes
