# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
plugin: hetzner.hcloud.hcloud
label_selector: cluster=shop
group: aether_nodes
hostvars_prefix: hcloud_
hostname: "server-{{ hcloud_id }}"
network: shop  # the private network of the members
connect_with: private_ipv4
