# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A step of the plan, with all that is needed to carry it out."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from typing import Any

from ...basics.errors import Data
from .balancers import CHECKS_TO_RISE
from .plan import Step

# The properties of a MemberStep that tasks read.
CONDITIONS = (
    "is_plain",
    "is_plain_change",
    "has_hooks",
    "notes_start",
    "waits_after_hook",
    "changes_without_reboot",
    "returns_after_restart",
)


@dataclass(frozen=True)
class Graceful:
    """How a member leaves the load balancers and is drained."""

    mark: str  # the path of the maintenance mark
    timeout: float = 0.0  # aether_drain_timeout
    keeper_port: int = 0  # 0 without a keeper
    delay: int = 0  # aether_balancer_delay
    checks: int = CHECKS_TO_RISE  # aether_balancer_checks

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> Graceful:
        """Read an option. Before ansible-core 2.19, numbers from templates are texts."""
        return cls(
            mark=data["mark"],
            timeout=float(data.get("timeout", cls.timeout)),
            keeper_port=int(data.get("keeper_port", cls.keeper_port)),
            delay=int(data.get("delay", cls.delay)),
            checks=int(data.get("checks", cls.checks)),
        )


@dataclass(frozen=True)
class MemberStep(Step):
    """Tasks read it as ``aether__member_step``, and aether_node as its option ``step``.

    plugin_utils/run/build_step.py builds it. The defaults are those of a task without that.
    """

    shows_number: bool = True  # the steps of a switchover have numbers of their own

    # The node's files
    api: str = ""  # of the Aether version that it starts with
    group: str = "aether"  # of its user, unless the inventory names one
    repositories: tuple[str, ...] | None = None  # None: its files stay as they are
    adoption: Mapping[str, Any] = field(default_factory=dict)  # a node installed by hand
    stays_member: bool = False  # then a stop is a repair, which must not purge its files
    wanted: Mapping[str, Any] = field(default_factory=dict)  # its start is compared with this

    # Checks before the stop
    lock: Mapping[str, str] = field(default_factory=dict)
    lost: tuple[str, ...] = ()  # hosts of the play that have failed
    has_jars: bool = False  # the plan has just found the JARs of all slices on this host

    # What the role does, in its order
    waits: bool = False  # for aether_pause and aether_window
    quorum_before: tuple[str, ...] = ()  # the members to ask; empty for no check
    renews_lock: bool = False
    tries_scratch_node: bool = False
    graceful: Graceful | None = None
    leaves_balancer: bool = False
    leaves_during_drain: bool = False  # instead of that, aether_node takes it out
    before_hook: str = ""
    drains_first: bool = False  # in a task of its own; aether_node drains in a graceful step
    requires_drain: bool = False  # if that task fails, the member does not stop
    state: str = ""  # the option of aether_node
    reboot: bool = False  # one task stops the node, and another starts it after the maintenance
    counts_probes: bool = False
    starts_keeper: bool = False  # of a new member, for its health check
    after_hook: str = ""
    hook_action: str = ""  # aether_action
    restores_counts_among: tuple[str, ...] = ()  # the members to ask; empty if counts stay lowered
    returns_to_balancer: bool = False
    waits_for_balancer: bool = False
    requires_traffic: bool = True  # the step of a new member fails if that wait does
    quorum_after: tuple[str, ...] = ()

    # For a run that resumes
    built_at: str = ""
    unfinished_at_start: str = ""  # the host's note, see unfinished_step.py
    unfinished_at_end: str = ""  # what an earlier run has left, and this one cannot do
    ends_paused_restart: bool = False  # aether_window has left a note on the host

    @property
    def is_plain(self) -> bool:
        """Whether aether_node alone does the step. Skipped tasks cost time, too."""
        prepares = self.waits or self.renews_lock or self.tries_scratch_node
        leaves_service = self.graceful or self.drains_first or self.reboot
        postpones_hook = self.precedes_urgent and self.unfinished_at_start
        keeps_records = self.counts_probes or self.ends_paused_restart or postpones_hook
        adds_capacity = self.starts_keeper or self.has_short_list or self.raised_counts
        return not (prepares or leaves_service or self.has_hooks or keeps_records or adds_capacity)

    @property
    def is_plain_change(self) -> bool:
        return self.is_plain and bool(self.action)

    @property
    def has_hooks(self) -> bool:
        return bool(self.before_hook or self.after_hook)

    @property
    def notes_start(self) -> bool:
        """Whether a task of its own notes on the host that the step is unfinished.

        Leaving the load balancer writes that note, too, and so does the step before an urgent one.
        """
        return bool(self.unfinished_at_start) and not (self.leaves_balancer or self.is_urgent)

    @property
    def waits_after_hook(self) -> bool:
        """Whether the before-hook may have told a load balancer, which needs time to follow."""
        return self.leaves_balancer and bool(self.before_hook)

    @property
    def changes_without_reboot(self) -> bool:
        return bool(self.state) and not self.reboot

    @property
    def returns_after_restart(self) -> bool:
        return self.action == "restart" and self.returns_to_balancer

    def numbered(self, text: str, is_done: bool) -> str:
        """Make the line of progress at the end of the step."""
        number = f"Step {self.number} of {self.count}{' done' if is_done else ''}"
        return f"{number}: {text}" if self.shows_number else text

    def as_data(self) -> Data:
        graceful = asdict(self.graceful) if self.graceful else {}
        conditions = {name: getattr(self, name) for name in CONDITIONS}
        return {**super().as_data(), "graceful": graceful, **conditions}

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> MemberStep:
        graceful = Graceful.from_data(data["graceful"]) if data.get("graceful") else None
        return super().from_data({**data, "graceful": graceful})
