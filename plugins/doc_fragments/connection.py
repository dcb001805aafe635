# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    """Options of the connection to the cluster, the same for every module of the collection."""

    DOCUMENTATION = r"""
options:
  endpoints:
    description:
      - The management endpoints of the members, each V(ID=http://HOST:PORT) or V(http://HOST:PORT). All are asked at the same time.
      - If not given, the environment variable E(AETHER_ENDPOINTS) is used (comma separated), then the hosts of the cluster's group in the inventory.
    type: list
    elements: str
  members:
    description:
      - The ids of the members. What a member says about the size of the cluster never replaces this list.
      - Defaults to the ids that O(endpoints) names, else to the ids that the members give.
      - If not given, the environment variable E(AETHER_MEMBERS) is used (comma separated), then the inventory. With some of its ids, only these are asked.
    aliases: [voters]
    type: list
    elements: str
  api:
    description:
      - The management API. Both values mean that of Aether 1.0.0-rc4 and later.
      - If not given, the environment variable E(AETHER_API) is used, then the variable C(aether_api).
    type: str
    choices: [auto, rc4]
    default: auto
  api_key:
    description:
      - Sent as the header C(X-API-Key). Never put it in O(endpoints).
      - If not given, the environment variable E(AETHER_API_KEY) is used, then the variable C(aether_api_key).
    type: str
  connect_timeout:
    description:
      - Seconds until a connection that is not made counts as impossible.
      - If not given, the environment variable E(AETHER_CONNECT_TIMEOUT) is used, then the variable C(aether_connect_timeout).
    type: float
    default: 2.0
  read_timeout:
    description:
      - Seconds without an answer until a member counts as hanging. Together with O(connect_timeout) the longest time that one request takes.
      - If not given, the environment variable E(AETHER_READ_TIMEOUT) is used, then the variable C(aether_read_timeout).
    type: float
    default: 5.0
  ca_path:
    description:
      - File with the certificate authorities that verify HTTPS endpoints.
      - If not given, the environment variable E(AETHER_CA_PATH) is used, then the variable C(aether_ca_path).
    type: path
  client_cert:
    description:
      - File with the client certificate for HTTPS endpoints.
      - If not given, the environment variable E(AETHER_CLIENT_CERT) is used, then the variable C(aether_client_cert).
    type: path
  client_key:
    description:
      - File with the private key of O(client_cert).
      - If not given, the environment variable E(AETHER_CLIENT_KEY) is used, then the variable C(aether_client_key).
    type: path
  cluster_secret:
    description:
      - The secret from which the nodes of a cluster with TLS derive their certificate authority. It replaces O(ca_path), O(client_cert) and O(client_key).
      - Without O(api_key), a node gets the admin key that follows from the secret.
      - If not given, the environment variable E(AETHER_CLUSTER_SECRET) is used, then the variable C(aether_cluster_secret).
    type: str
  previous_cluster_secret:
    description:
      - The secret that the nodes still run with, until a full restart gives them O(cluster_secret).
      - If not given, the environment variable E(AETHER_PREVIOUS_CLUSTER_SECRET) is used, then the variable C(aether_previous_cluster_secret).
    type: str
    version_added: 0.16.0
  minted_certificates:
    description:
      - B(Set by the collection) when it sends the module to a host, which may lack the Python
        library cryptography. The certificate of the authority that follows from O(cluster_secret).
      - If not given, the environment variable E(AETHER_MINTED_CERTIFICATES) is used.
    type: str
    version_added: 0.8.0
  validate_certs:
    description:
      - Whether HTTPS endpoints must prove their identity.
      - If not given, the environment variable E(AETHER_VALIDATE_CERTS) is used, then the variable C(aether_validate_certs).
    type: bool
    default: true
  use_proxy:
    description:
      - Whether proxy settings of the environment apply. Members are asked directly by default.
      - If not given, the environment variable E(AETHER_USE_PROXY) is used, then the variable C(aether_use_proxy).
    type: bool
    default: false
notes:
  - The module runs on the controller and finds the cluster in the inventory, whatever host, connection and C(become) the task has. It needs no
    C(delegate_to). The variable C(aether_group) names the group of the cluster; the default is C(aether_nodes).
  - If the controller gets no connection to the members, the requests go through their hosts by ssh. The variable C(aether_via) names one host for that.
  - The module is sent to another host when the task has C(delegate_to) or C(async). With O(use_proxy), that host needs httpx.
  - With C(-vvv), the task shows its requests, without headers, bodies and queries. On another host it returns them as C(request_log).
requirements:
  - httpx >= 0.27 and < 1 on the controller
"""
