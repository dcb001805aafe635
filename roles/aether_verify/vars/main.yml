# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# plugins/plugin_utils/run/run_end.py has the fields. Decide nothing here: add a field.
aether__run_end: "{{ aether__ending.run_end }}"
