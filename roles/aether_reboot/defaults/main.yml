# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_reboot: always
aether_reboot_timeout: 600
aether_upgrade_packages: false
aether_dnf_releasever: ''
aether_maintenance_tasks: ''
# End of the generated part.
