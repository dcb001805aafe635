# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the inventory wants members to leave the load balancer and be drained."""

from __future__ import annotations

from .variables import Variables, value_of


def is_graceful(variables: Variables) -> bool:
    return bool(value_of("aether_graceful", variables))
