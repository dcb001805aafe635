# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an operation can ask of the members' disks."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any, Protocol

from ..host.disk import Answers, Disk


class Disks(Protocol):
    """``HostDisks`` on the controller, ``OwnDisks`` in a keeper. Mappings are by node."""

    is_whole_cluster: bool

    @property
    def cluster(self) -> str:
        """The inventory's group."""

    @property
    def folders(self) -> Mapping[str, Disk]:
        """The disks that can be asked."""

    def ask(
        self, nodes: Iterable[str], request: str, patience: float = ..., **arguments: Any
    ) -> Answers:
        """Call the method ``request`` of each node's ``Disk``."""

    def send(
        self, nodes: Iterable[str], request: str, files: Mapping[str, Path], **arguments: Any
    ) -> Answers:
        """Make a request that reads ``files`` of this machine."""

    def fetch(
        self,
        node: str,
        request: str,
        files: Mapping[str, Path],
        size: int,
        arrived: Callable[[str], object] = ...,
        **arguments: Any,
    ) -> Answers:
        """Make a request that writes ``files`` on this machine."""
