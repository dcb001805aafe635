# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _download_options
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - a URL apart from its credentials
  description:
    - Gives the C(url), C(username) and C(password) that C(ansible.builtin.get_url) needs.
