# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requests and answers of the April builds, and of the API that the runbook describes.

No other folder knows a path or a field of these APIs. Begin with api.py.
"""
