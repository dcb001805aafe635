# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who may use the application's port of a node, by the variables of its host."""

from __future__ import annotations

from .variables import Variables, value_of


def has_keys(variables: Variables) -> bool:
    in_environment = "AETHER_API_KEYS" in value_of("aether_extra_env", variables)
    return in_environment or bool(value_of("aether_api_keys", variables))


def allows_open_routes(variables: Variables) -> bool:
    return False


def is_public(variables: Variables) -> bool:
    """Tell whether the node gets aether_app_access: public. Without API keys that has no effect."""
    return value_of("aether_app_access", variables) == "public" and has_keys(variables)
