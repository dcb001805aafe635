# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pure decisions about applications: blueprints, counts, routes, migrations and predictions.

Nothing here asks a member. Begin with slice_plan.py.
"""
