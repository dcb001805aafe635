# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Write the secrets of a node, for its next start
    description:
      - On 1.0.0-rc4, the cluster's secret and the API keys go into two files that only root and the node can read. The node makes its
        certificates from the secret.
      - With the API C(v1), they go into an environment file that only root can read.
      - With the API of the runbook, the node's certificate and key are written beside its configuration.
      - Restarts nothing.
    options: &options
      aether_tls:
        type: bool
        description: >-
          Use TLS on the management port and the application's port. It is on by default if
          O(aether_cluster_secret) is set. Switching it on or off needs a full restart. Without it,
          1.0.0-rc4 still turns both ports into HTTPS after 67 hours. With it, Aether 1.0.0-alpha and
          the April candidate never form a cluster.
      aether_cluster_secret:
        type: str
        default: ""
        description: >-
          The secret from which every node derives the certificate authority and its own
          certificate. It has 16 characters or more. Keep it in a vault. Aether 1.0.0-rc4 needs it
          even without TLS. The runbook's API does not use it.
      aether_api_keys:
        type: list
        elements: dict
        default: []
        description: >-
          The API keys that the nodes accept, each with C(key), C(name) and C(role). Keep them in a
          vault. On 1.0.0-rc4, the nodes also accept an ADMIN key that follows from the secret. On the
          April builds without any key, everybody who reaches the management port may do everything.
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
          Only for the runbook's API. The certificate authorities (CAs) that the node trusts, as a
          file on the controller or as PEM text. The default is the CA in O(aether_tls_own_ca).
      aether_tls_cert:
        type: str
        default: ""
        description: >-
          Only for the runbook's API. The certificate of this host's node, as a file on the
          controller or as PEM text. Its subject alternative names must include C(aether_address).
      aether_tls_key:
        type: str
        default: ""
        description: >-
          Only for the runbook's API. The private key of O(aether_tls_cert). Give the PEM text from
          a vault, or a file on the controller that only its owner can read or that C(ansible-vault)
          has encrypted.
      aether_tls_own_ca:
        type: path
        default: ""
        description: >-
          Only for the runbook's API. The folder on the controller in which the playbook
          C(authority) has created a private CA. That CA then signs the certificates of the nodes.
      aether_tls_ca_passphrase:
        type: str
        default: ""
        description: >-
          Only for the runbook's API. The passphrase of the private CA's key. Keep it in a vault.
      aether_tls_ca_name:
        type: str
        default: Aether private authority
        description: The common name of the private CA.
      aether_tls_ca_days:
        type: int
        default: 3650
        description: How many days the certificate of the private CA is valid.
      aether_tls_days:
        type: int
        default: 365
        description: How many days the certificates that the private CA signs are valid.
      aether_tls_renew_days:
        type: int
        default: 30
        description: The private CA renews a certificate that expires within this many days.
      aether_tls_cryptography_package:
        type: str
        default: python3-cryptography
        description: >-
          The package that a host needs to create its private key. Set an empty string if you
          install it yourself.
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
  authority:
    short_description: Create the private authority on the controller, and the certificate of the playbooks
    description: Needs the collection C(community.crypto). Run it again to renew the certificate of the playbooks.
    options: *options
  from_authority:
    short_description: Create a node's key on its host, and sign its certificate with the private authority
    description: As C(main), with TLS and the runbook's API. Needs the collection C(community.crypto).
    options: *options
  trust:
    short_description: Give a client of the cluster, such as a load balancer, the certificate of its CA
    description: Run it on the client's host. The certificate follows from the secret of the cluster, and is no secret itself.
    options:
      aether_tls_trust_path:
        type: path
        default: /etc/aether-ca.pem
        description: The file into which the entry point C(trust) writes the certificate of the cluster's CA.
