# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the modules for applications do: ask, plan, write, wait and roll back.

Begin with deploy.py or blueprint.py. Both plan with planning.py, and write with executor.py.
"""
