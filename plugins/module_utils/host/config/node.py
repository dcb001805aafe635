# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a node's files and its start need of a generation. generations/ has the answers."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Protocol

from ...basics.findings import Finding
from ...cluster.members.plan import Step
from ...cluster.members.rollback import RollbackStep
from .configuration import Configuration, Tree
from .startup import Facts


class Setup(Protocol):
    """What the inventory says about one node (plugin_utils/render/node_files.py).

    ``wanted``: its ``aether_config``. ``nodes``: the value of ``cluster.nodes``.
    ``running_settings``: the names in the ``aether.toml`` of a node that is compared with the
    inventory. Empty for a node that starts.
    """

    wanted: Tree
    has_keys: bool
    nodes: int
    running_settings: Collection[str]

    def __getitem__(self, name: str) -> Any:
        """The variable ``aether_NAME``."""


def tls_files(setup: Setup) -> list[str]:
    return [setup["tls_ca"], setup["tls_cert"], setup["tls_key"]]


class Membership(NamedTuple):
    """``names``: of the inventory, with those that leave."""

    names: Sequence[str]


class Node(Protocol):
    """``UNIT``: its template in roles/, which plugin_utils/render/node_files.py fills.

    ``SIZES``: what ``cluster.nodes`` may be. ``RETURNS``: whether a node comes back by itself, with
    its id, after a crash or a boot. ``HAS_CONFIG``: whether it reads ``aether_config``.
    ``HAS_KEY_FILES``: whether it reads the secret and the keys from files of their own.
    ``FORMS_IN_TURN``: whether the nodes of a new cluster must start one after the other.
    ``GUARDED_PATH``: a request that the node answers itself, and must refuse without a key. Empty
    if it forwards no request to the leader.
    """

    UNIT: str
    SIZES: Sequence[int]
    RETURNS: bool
    HAS_CONFIG: bool
    HAS_KEY_FILES: bool
    FORMS_IN_TURN: bool
    GUARDED_PATH: str

    def configuration(self, setup: Setup, own: Tree) -> Configuration:
        """``own``: what the collection sets. Without ``toml``, the node gets no such file."""

    def environment(self, setup: Setup, configured: Tree) -> Tree:
        """All of ``aether.env``. ``configured``: what the configuration and the user put there."""

    def peers(self, step: Step) -> Sequence[str]:
        """Those ``entries`` of a plan's step that go into --peers."""

    def unit_fields(self, setup: Setup, step: Step) -> Mapping[str, object]:
        """The values of the fields that only this generation has in its ``UNIT``."""

    def port_arguments(self, setup: Setup) -> list[str]:
        """Those of the command line."""

    def programs(self) -> Mapping[str, str]:
        """What the unit runs besides the node: the content, by the name in ``install_dir``."""

    def can_be_asked(self, setup: Setup) -> bool:
        """Whether such a program asks the other members."""

    def findings(self, setup: Setup, members: Membership) -> Iterator[str]:
        """Why the node could not run like this, as sentences without secrets."""

    def secret_findings(self, config: Any, own_ca: str, files: Sequence[str]) -> Iterator[str]:
        """Those of them about TLS and keys. host/config/config_rules.py describes the arguments."""

    def check_start(self, start: Facts, wanted: Facts) -> list[Finding]:
        """What is wrong with a start. host/config/startup.py describes both arguments."""

    def once_more(self, steps: Sequence[RollbackStep], used: Iterable[str]) -> list[RollbackStep]:
        """The steps that form a former cluster with the files that it had.

        ``steps``: of cluster/members/rollback.py, with names in their ``entries``. ``used``: all ids that
        a process may have had. Raises AetherError (``no_way_back``).
        """
