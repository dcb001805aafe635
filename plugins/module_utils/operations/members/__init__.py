# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The operations that plan, check and change members.

Begin with plan/plan_info.py, which plans a change, and step/node.py, which carries out one step."""
