# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pure decisions about the members: who may start or stop, in which order, and why not.

Begin with planner.py, which turns a ``Want`` into the steps of a ``Plan`` (plan.py).
stop_check.py is the gate before each stop, and launch_rules.py has the rules of the launcher.
"""
