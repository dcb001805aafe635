# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies blueprints on the April builds, and restores saved ones.

The plan comes from operations/applications. This folder adds what only these builds need: a
stand-in for the previous version, and retries of lost races. Begin with rollout.py.
"""
