# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node of 1.0.0-alpha or the April candidate, and one with the API of the runbook."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ...basics.findings import Finding
from ...cluster.plan import Step
from ...cluster.rollback import RollbackStep
from ...host.config.config_rules import (
    authority_key,
    key_file_findings,
    port_findings,
    secret_findings,
)
from ...host.config.configuration import (
    ACCESS,
    ACCESS_IN_FILE,
    HEAD,
    SIZES,
    Configuration,
    Tree,
    configure,
    values,
)
from ...host.config.node import Membership, Setup, tls_files
from ...host.config.startup import Facts
from .startup import check_start

JAVA_VARIABLES = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
# After Aether's own 5 s, a member sends a forwarded request again (docs/product.md 6).
FORWARD_TIMEOUT = "app-http.forward_timeout"
CERTIFICATES = """\
[tls]
ca_path = "{0}/ca.pem"
cert_path = "{0}/node.pem"
key_path = "{0}/node.key"
"""


def _own_java_options(setup: Setup) -> str:
    in_environment = [setup["extra_env"].get(name, "") for name in JAVA_VARIABLES]
    return " ".join(map(str, [*setup["java_options"], *in_environment]))


class Node:
    """See host/config/node.py."""

    UNIT = "aether_service/templates/node-alpha.service.j2"
    SIZES: Sequence[int] = SIZES
    RETURNS = True
    HAS_CONFIG = True
    HAS_KEY_FILES = False
    FORMS_IN_TURN = True
    GUARDED_PATH = ""

    def configuration(self, setup: Setup, own: Tree) -> Configuration:
        """A running node without the default timeout gets it at its next restart: no drift."""
        given = dict(values(setup.wanted))
        is_given = FORWARD_TIMEOUT in given or f"{FORWARD_TIMEOUT}_ms" in given
        runs_without = setup.running_settings and FORWARD_TIMEOUT not in setup.running_settings
        if not (is_given or runs_without):
            own = {**own, FORWARD_TIMEOUT: "20s"}
        return configure(own, setup.wanted, setup["app_access"], setup.has_keys)

    def environment(self, setup: Setup, configured: Tree) -> Tree:
        """CORE_MAX has no effect, or a bad one."""
        return {name: value for name, value in configured.items() if name != "CORE_MAX"}

    def peers(self, step: Step) -> Sequence[str]:
        return list(step.entries)

    def unit_fields(self, setup: Setup, step: Step) -> Mapping[str, object]:
        """A JVM that is out of heap hangs, unless it exits. The user's own choice stays."""
        has_chosen = re.search(r"-XX:[+-]ExitOnOutOfMemoryError", _own_java_options(setup))
        return {"has_own_out_of_heap_option": bool(has_chosen)}

    def port_arguments(self, setup: Setup) -> list[str]:
        ports = setup["cluster_port"], setup["management_port"]
        return ["--port=%d" % ports[0], "--management-port=%d" % ports[1]]

    def programs(self) -> Mapping[str, str]:
        booting = Path(__file__).parents[2] / "host" / "installed" / "booting.py"
        return {booting.name: booting.read_text(encoding="utf-8")}

    def can_be_asked(self, setup: Setup) -> bool:
        """booting.py has no certificate."""
        return not setup["tls"]

    def findings(self, setup: Setup, members: Membership) -> Iterator[str]:
        yield from self.secret_findings(setup, setup["tls_own_ca"], tls_files(setup))
        yield from port_findings(setup, setup.nodes)
        # GET /api/config would show them, and so hide that protected routes are open.
        if any(f"-Daether.{name}=" in _own_java_options(setup) for name in ACCESS):
            yield f"aether_java_options: {ACCESS_IN_FILE}"
        # Another number replaces that of the members in every majority (docs/product.md 2).
        in_file, count = dict(values(setup.wanted)).get("cluster.core_max"), len(members.names)
        core_max = (in_file, setup["extra_env"].get("CORE_MAX"))
        if not {str(value or 0) for value in core_max} <= {"0", str(count)}:
            yield (
                "aether_config: cluster.core_max, or CORE_MAX in aether_extra_env, is not the"
                " number of members (%d), so both sides of a cut network could change the cluster."
                " Remove it." % count
            )

    def secret_findings(self, config: Any, own_ca: str, files: Sequence[str]) -> Iterator[str]:
        if bool(config["tls"]) != bool(config["cluster_secret"]):
            yield (
                "aether_tls: true and aether_cluster_secret need each other, else the nodes run"
                " without TLS. Set both, the secret from a vault, or none."
            )
        yield from secret_findings(config, own_ca, files)

    def check_start(self, start: Facts, wanted: Facts) -> list[Finding]:
        return check_start(start, wanted)

    def once_more(self, steps: Sequence[RollbackStep], used: Iterable[str]) -> list[RollbackStep]:
        return list(steps)


class RunbookNode(Node):
    """It is configured by arguments alone, except for certificates."""

    HAS_CONFIG = False

    def configuration(self, setup: Setup, own: Tree) -> Configuration:
        toml = HEAD + CERTIFICATES.format(setup["config_dir"]) if setup["tls"] else ""
        return super().configuration(setup, own)._replace(toml=toml, private=False)

    def port_arguments(self, setup: Setup) -> list[str]:
        return [a for a in super().port_arguments(setup) if a != "--management-port=8080"]

    def can_be_asked(self, setup: Setup) -> bool:
        return False

    def findings(self, setup: Setup, members: Membership) -> Iterator[str]:
        yield from self.secret_findings(setup, setup["tls_own_ca"], tls_files(setup))
        yield from port_findings(setup, 1)

    def secret_findings(self, config: Any, own_ca: str, files: Sequence[str]) -> Iterator[str]:
        yield from key_file_findings(config, own_ca)
        if config["cluster_secret"] or config["api_keys"]:
            yield (
                "aether_cluster_secret and aether_api_keys are only for the API v1. Remove them."
                " With the API of the runbook, TLS uses files, and there are no API keys."
            )
        given = list(filter(None, files))
        if own_ca and any(files[1:]):  # aether_tls_ca may add the next authority
            yield "aether_tls_own_ca and certificate files are both set. Keep one of them."
        elif own_ca and not os.path.isfile(authority_key(own_ca)):
            yield (
                "There is no authority in %s (aether_tls_own_ca). Create it: ansible-playbook"
                " pragmatica.aether.authority" % own_ca
            )
        elif config["tls"] and not own_ca and len(given) < 3:
            yield (
                "aether_tls is true, but not all of aether_tls_ca, aether_tls_cert and"
                " aether_tls_key are set. Set them, or use a private authority (aether_tls_own_ca)."
            )

    def check_start(self, start: Facts, wanted: Facts) -> list[Finding]:
        return check_start(start, {**wanted, "quiet": True})
