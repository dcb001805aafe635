# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Write the secrets of a node, for its next start
    description:
      - With the API C(v1), the cluster's secret and the API keys go into an environment file that only root can read. They are not in the configuration
        file, because everybody who may read from the product's API can see that file.
      - With the API of the runbook, the node's certificate and key are written beside its configuration.
      - Restarts nothing. Removes the environment file if the node has no secrets any more.
    options: &options
      aether_tls:
        type: bool
        default: false
        description: >-
          Whether the nodes use TLS. To switch it, all nodes have to restart at once, because nodes with TLS do not connect to nodes without.
      aether_cluster_secret:
        type: str
        default: ""
        description: >-
          The secret from which every node derives the certificate authority and its own certificate, 16 characters or more, from a vault.
          1.0.0-rc4 needs it also without TLS. Not for the runbook's API.
      aether_api_keys:
        type: list
        elements: dict
        default: []
        description: C(v1) only. The API keys that the nodes accept, from a vault. Without any, everybody may do everything.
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
      aether_tls_ca:
        type: str
        default: ""
        description: >-
          The runbook's API only. The authorities that the node trusts: a file on the controller, or the PEM text. By default the one in
          O(aether_tls_own_ca).
      aether_tls_cert:
        type: str
        default: ""
        description: >-
          The runbook's API only. The certificate of this host's node: a file on the controller, or the PEM text. Its subject alternative name
          contains C(aether_address).
      aether_tls_key:
        type: str
        default: ""
        description: >-
          The runbook's API only. The private key of O(aether_tls_cert): the PEM text from a vault, or a file on the controller that only its owner
          may read or that C(ansible-vault) has encrypted.
      aether_tls_own_ca:
        type: path
        default: ""
        description: The runbook's API only. The folder of a private authority on the controller, from the playbook C(authority). It signs for the nodes.
      aether_tls_ca_passphrase:
        type: str
        default: ""
        description: The runbook's API only. Passphrase of the authority's key, from a vault.
      aether_tls_ca_name:
        type: str
        default: Aether private authority
        description: The common name of the authority.
      aether_tls_ca_days:
        type: int
        default: 3650
        description: How many days the authority's certificate is valid.
      aether_tls_days:
        type: int
        default: 365
        description: How many days a certificate is valid that the authority signs.
      aether_tls_renew_days:
        type: int
        default: 30
        description: A certificate is renewed if it expires within so many days.
      aether_tls_cryptography_package:
        type: str
        default: python3-cryptography
        description: The package that a host needs to create its key. Empty if you install it yourself.
      # Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.
      aether_node_id:
        type: str
        description: The id of the node, by default the inventory name.
      aether_user:
        type: str
        default: aether
        description: The user that the node runs as.
      aether_user_group:
        type: str
        description: >-
          The group that the node runs as. By default V(aether), or the own group of an existing user on a host without a group of that name.
      aether_config_dir:
        type: path
        default: /etc/aether
        description: Where the configuration is.
      # End of the generated part.
  authority:
    short_description: Create the private authority on the controller, and the certificate of the playbooks
    description: Needs the collection C(community.crypto). Run it again to renew the certificate of the playbooks.
    options: *options
  from_authority:
    short_description: Create a node's key on its host, and sign its certificate with the private authority
    description: As C(main), with TLS and the runbook's API. Needs the collection C(community.crypto).
    options: *options
