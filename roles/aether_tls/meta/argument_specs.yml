# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Write the secrets of a node, for its next start
    description:
      - The cluster's secret and the API keys go into two files that only root and the node can
        read. The node makes its certificates from the secret.
      - Restarts nothing.
    options:
      aether_tls:
        type: bool
        description: >-
          Use TLS on the management port and the application's port. It is on by default if
          C(aether_cluster_secret) is set. Switching it needs a full restart.
      aether_cluster_secret:
        type: str
        default: ""
        description: >-
          The secret from which the certificates and the ADMIN key follow. It has 16 characters or
          more. Keep it in a vault. Aether needs it even without TLS.
      aether_api_keys:
        type: list
        elements: dict
        default: []
        description: >-
          The API keys that the nodes accept, each with C(key), C(name) and C(role). Keep them in a
          vault. The nodes also accept an ADMIN key that follows from the secret.
        options:
          key:
            type: str
            required: true
            description: The key itself, 16 characters or more, without C(:) and C(;).
          name:
            type: str
            required: true
            description: Name of its owner.
          role:
            type: str
            default: VIEWER
            choices: [VIEWER, OPERATOR, ADMIN]
            description: Role of the key in the management API.
          app_roles:
            type: list
            elements: str
            description: >-
              Roles of the key in applications. V(admin) opens routes with C(role:admin).
              Without any, the key has the role V(service).
      # Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
      aether_node_id:
        type: str
        description: The id of this host's node. The default is the host's name in the inventory.
      aether_user:
        type: str
        default: aether
        description: The user that the node runs as.
      aether_user_group:
        type: str
        description: >-
          The Unix group that the node runs as. The default is V(aether). If the user already exists
          and the host has no such group, it is the user's own group.
      aether_config_dir:
        type: path
        default: /etc/aether
        description: The folder for the node's configuration.
      # End of the generated part.
  trust:
    version_added: 0.16.0
    short_description: Give a client of the cluster, such as a load balancer, the certificate of its CA
    description: Run it on the client's host. The certificate follows from the secret of the cluster, and is no secret itself.
    options:
      aether_tls_trust_path:
        type: path
        default: /etc/aether-ca.pem
        version_added: 0.16.0
        description: The file into which the entry point C(trust) writes the certificate of the cluster's CA.
