# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: _download_problem
  author: Contributors to the pragmatica.aether project (!UNKNOWN)
  short_description: Private - why the download of a URL has failed
  description:
    - Explains the error of C(ansible.builtin.get_url) without any secret of the URL.
