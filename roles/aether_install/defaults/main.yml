# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Described in meta/argument_specs.yml.
aether_user_group: "{{ (aether__host | default({})).default_group | default('aether') }}"

# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
aether_jar: ''
aether_jar_url: ''
aether_jar_sha256: ''
aether_download_dir: ~/.cache/pragmatica.aether
aether_keep_releases: 3
aether_java_version: 25
aether_java_install: true
aether_java_package: openjdk-25-jre-headless
aether_package_timeout: 600
aether_java: java
aether_user: aether
aether_install_dir: /opt/aether
aether_config_dir: /etc/aether
aether_data_dir: /var/lib/aether
aether_service_name: aether
# End of the generated part.
