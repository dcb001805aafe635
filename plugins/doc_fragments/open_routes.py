# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The option of the modules that check for open routes, and deploy no blueprint of the user."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  allow_open_routes:
    description:
      - Accept that everybody can use the routes for signed-in users on members with
        C(aether_app_access) set to V(public). It never accepts a route with a role.
      - If you leave it out, it is true when C(aether_deploy_allow) has V(open_route).
    type: bool
    default: false
    version_added: 0.15.0
"""
