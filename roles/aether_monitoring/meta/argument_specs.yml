# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Watch a cluster with Prometheus
    description:
      - >-
        Installs an exporter for what Aether itself does not export (quorum, leader, slices, certificates), alert rules for every threshold of
        the runbook, a scrape configuration and, if wanted, Prometheus.
      - Changes nothing on the members. They are the hosts of the group C(aether_nodes), or of the one that C(aether_group) names.
    options:
      aether_monitoring_prometheus:
        type: str
        default: managed
        choices: [managed, files]
        description: >-
          V(managed) installs Prometheus and writes its whole configuration. It refuses to overwrite one that it has not written. V(files) only writes the
          rules and the scrape configuration, for your own Prometheus.
      aether_monitoring_prometheus_package:
        type: str
        default: prometheus
        description: The package with Prometheus and C(promtool).
      aether_monitoring_prometheus_service:
        type: str
        default: prometheus
        description: The service that is reloaded when its files change. With V(files), empty if it does not run on this host.
      aether_monitoring_alertmanagers:
        type: list
        elements: str
        default: []
        description: The Alertmanagers that Prometheus sends alerts to, each as HOST:PORT. With O(aether_monitoring_prometheus=managed).
      aether_monitoring_config_path:
        type: path
        default: /etc/prometheus/prometheus.yml
        description: The configuration of Prometheus. With O(aether_monitoring_prometheus=managed).
      aether_monitoring_rules_path:
        type: path
        default: /etc/prometheus/aether_rules.yml
        description: Where the alert rules are.
      aether_monitoring_scrape_path:
        type: path
        default: /etc/prometheus/aether_scrape.yml
        description: Where the scrape configuration is. With O(aether_monitoring_prometheus=files).
      aether_monitoring_promtool:
        type: str
        default: promtool
        description: The command that checks rules and configuration before they are written. Empty if there is none.
      aether_monitoring_interval:
        type: int
        default: 15
        description: >-
          Seconds between two scrapes. Rules are evaluated three times as often, and at least once a
          minute.
      aether_monitoring_timeout:
        type: float
        default: 4
        description: >-
          Seconds that a status poll may take, at most half of O(aether_monitoring_interval). A member that has not answered then counts as hanging.
      aether_monitoring_cluster:
        type: str
        default: aether
        description: The cluster's name, the label C(cluster) of all metrics.
      aether_monitoring_groups:
        type: list
        elements: str
        default: []
        version_added: 0.8.0
        description: >-
          The inventory groups of both sides of a blue-green pair. Not needed if their names differ only in C(blue) and C(green), or are
          C(aether_nodes) and C(green).
      aether_monitoring_listen:
        type: str
        default: 127.0.0.1
        description: The address where the exporter listens. It needs no authentication, and shows no secrets.
      aether_monitoring_port:
        type: int
        default: 9185
        description: TCP port of the exporter.
      aether_monitoring_service_name:
        type: str
        default: aether-monitoring
        description: Name of the exporter's systemd service.
      aether_monitoring_user:
        type: str
        default: aether-monitoring
        description: User and group of the exporter.
      aether_monitoring_dir:
        type: path
        default: /opt/aether-monitoring
        description: >-
          The folder of the exporter's program. Give it a folder of its own.
      aether_monitoring_config_dir:
        type: path
        default: /etc/aether-monitoring
        description: Where the exporter's configuration, key and certificates are.
      aether_monitoring_python:
        type: path
        default: /usr/bin/python3
        description: The Python that runs the exporter, or that makes O(aether_monitoring_venv).
      aether_monitoring_venv:
        type: str
        default: ""
        description: >-
          A folder for a Python environment that pip fills. It is needed if the distribution lacks prometheus_client 0.14 or newer. If empty,
          the distribution's package is used.
      aether_monitoring_pip_arguments:
        type: str
        default: ""
        description: Further arguments of pip, such as C(--index-url=URL), or C(--no-index --find-links=FOLDER) without internet access.
      aether_monitoring_packages:
        type: list
        elements: str
        description: The distribution's packages that the exporter needs. Empty if you install them yourself.
      aether_monitoring_api:
        type: str
        choices: [auto, rc4]
        description: The management API of the nodes. Both values stand for that of 1.0.0-rc4.
      aether_monitoring_api_key:
        type: str
        description: >-
          The API key of the exporter, for which the role VIEWER is enough. The default is a
          VIEWER key of C(aether_api_keys), or else the one that follows from the cluster secret.
      aether_monitoring_cluster_secret:
        type: str
        description: With TLS, the secret from which the exporter derives the authority that it trusts; by default that of the nodes.
      aether_monitoring_ca_path:
        type: str
        description: >-
          With TLS and without a secret, a file on the controller with the certificate authorities of the nodes; by default that of the playbooks.
      aether_monitoring_client_cert:
        type: str
        description: The client certificate of the exporter for O(aether_monitoring_ca_path), a file on the controller; by default that of the playbooks.
      aether_monitoring_client_key:
        type: str
        description: The key of O(aether_monitoring_client_cert), a file on the controller that only its owner may read or that C(ansible-vault) has encrypted.
      aether_monitoring_keeper_port:
        type: int
        description: The port of the keepers on the members' hosts; by default that of the nodes. V(0) does not watch them.
      aether_monitoring_cpu_warning:
        type: float
        default: 0.7
        description: Used part of the processors that is a warning, for one node and for the mean of all nodes.
      aether_monitoring_cpu_critical:
        type: float
        default: 0.9
        description: Used part of a node's processors that is critical.
      aether_monitoring_cpu_low:
        type: float
        default: 0.3
        description: Mean used part of the processors below which fewer nodes are enough.
      aether_monitoring_heap_warning:
        type: float
        default: 0.8
        description: Used part of a node's heap that is a warning.
      aether_monitoring_latency_rise:
        type: float
        default: 0.5
        description: How much higher the response time of the last third of the window may be, compared with the window before it. 0.5 is 50 %.
      aether_monitoring_latency_floor:
        type: float
        default: 0.05
        description: Response times below so many seconds are ignored.
      aether_monitoring_window:
        type: int
        default: 1800
        description: Seconds over which response times are compared, and for which the load must be high for AetherScaleOut.
      aether_monitoring_leaderless:
        type: int
        default: 30
        description: >-
          Seconds without a leader until an alert.
      aether_monitoring_certificate_days:
        type: float
        default: 3
        description: Days before a certificate expires until an alert. A node renews its own when 4.2 of 7 days are left.
      aether_monitoring_for:
        type: dict
        default: {}
        description: >-
          How long a condition has to last before an alert fires, by the name of the alert, such as C({AetherMemberDown: 30s}). With 0 it fires at once.
      aether_monitoring_runbook_url:
        type: str
        default: ""
        description: >-
          Where you publish C(docs/site/monitoring.md), or your own page with a heading for each
          alert. Each alert then links to its heading in the annotation C(runbook_url).
