# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
plugin: amazon.aws.aws_ec2
regions: [eu-central-1]
filters:
  tag:cluster: shop
  # A stopped host is still a member.
  instance-state-name: [pending, running, stopping, stopped]
hostnames: [instance-id]
compose:
  ansible_host: private_ip_address
groups:
  aether_nodes: "true"
