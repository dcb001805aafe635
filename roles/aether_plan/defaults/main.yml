# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_change: start
aether_remove: ''
aether_remove_dead: false
aether_replace: ''
aether_yes: false
aether_allow_data_loss: false
aether_allow_overload: false
aether_release: ''
aether_since: ''
aether_recover: false
# End of the generated part.
