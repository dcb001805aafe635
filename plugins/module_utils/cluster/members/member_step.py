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
from .plan import Step, values_for, with_lists

# The parts of a step, in the order in which role aether_roll does them.
PARTS = (
    "wait",  # for aether_pause and aether_window
    "quorum_before",
    "renew_lock",
    "scratch_node",  # try the new files
    "note_start",  # on the host, for a run that resumes; leave_balancer does that, too
    "leave_balancer",
    "before_hook",
    "balancer_delay",  # the hook may have told a load balancer, which needs time to follow
    "change",  # aether_node checks the quorum, drains, and stops or starts the node
    "reboot",  # instead of that: stop the node, maintain the host, and start the node
    "count_probes",
    "start_keeper",  # of a new member, for its health check
    "after_hook",
    "enter_balancer",
    "wait_for_traffic",
    "end_pause",  # remove the note that aether_window has left on the host
    "quorum_after",
)
# A step with no other parts takes a short path, because skipped tasks cost time, too.
PLAIN_PARTS = frozenset({"change", "quorum_after"})
STATES = {"join": "started", "stop": "stopped"}  # of aether_node; all other actions restart

AFTER_HOOK = "after-hook"
BALANCER = "balancer"
ACTIONS = ("restart", "reboot", "start", "stop")


@dataclass(frozen=True)
class Graceful:
    """How a member leaves the load balancers."""

    mark: str  # the path of the maintenance mark
    keeper_port: int = 0  # 0 without a keeper
    delay: int = 0  # aether_balancer_delay
    checks: int = CHECKS_TO_RISE  # aether_balancer_checks


@dataclass(frozen=True)
class MemberStep:
    """Tasks read it as ``aether__member_step``, and aether_node as its option ``step``.

    plugin_utils/run/build_step.py builds it. The defaults are those of a task without that.
    """

    planned: Step
    parts: tuple[str, ...] = ()  # some of PARTS
    shows_number: bool = True  # the steps of a switchover have numbers of their own
    lost: tuple[str, ...] = ()  # hosts of the play that have failed

    # The node's files
    group: str = "aether"  # of its user, unless the inventory names one
    repositories: tuple[str, ...] | None = None  # None: its files stay as they are
    stays_member: bool = False  # then a stop is a repair, which must not purge its files
    lock: Mapping[str, str] = field(default_factory=dict)
    wanted: Mapping[str, Any] = field(default_factory=dict)  # its start is compared with this

    # Its traffic
    graceful: Graceful | None = None
    before_hook: str = ""
    after_hook: str = ""
    hook_action: str = ""  # aether_action

    # For a run that resumes
    built_at: str = ""
    unfinished_at_start: str = ""  # the host's note, see UnfinishedStep
    unfinished_at_end: str = ""  # what an earlier run has left, and this one cannot do

    def numbered(self, text: str, is_done: bool) -> str:
        """Make the line of progress at the end of the step."""
        number = f"Step {self.planned.number} of {self.planned.count}{' done' if is_done else ''}"
        return f"{number}: {text}" if self.shows_number else text

    def as_data(self) -> Data:
        """Return its own fields and those of the planned step in one mapping."""
        own = with_lists(vars(self))
        del own["planned"]
        return {
            **self.planned.as_data(),
            **own,
            "graceful": asdict(self.graceful) if self.graceful else {},
            "running_after": list(self.planned.running_after),
            "state": STATES.get(self.planned.action, "restarted"),
            "is_plain": PLAIN_PARTS.issuperset(self.parts),
        }

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> MemberStep:
        """Read a step from a result or an option, which may have fewer or more keys."""
        own = values_for(cls, data)
        own["planned"] = Step.from_data(data)
        own["graceful"] = Graceful(**data["graceful"]) if data.get("graceful") else None
        return cls(**own)


@dataclass(frozen=True)
class UnfinishedStep:
    """A host's note of what has to follow its member's change. The cluster cannot show that.

    Stored as one line, such as ``reboot after-hook balancer``.
    """

    action: str = ""  # aether_action
    parts: frozenset[str] = frozenset()

    @classmethod
    def from_line(cls, line: str) -> UnfinishedStep:
        """Read a note. Unknown words are dropped, because hooks get the action."""
        action, _blank, parts = line.partition(" ")
        if action not in ACTIONS:
            return cls()
        return cls(action, frozenset(parts.split()) & {AFTER_HOOK, BALANCER})

    def as_line(self) -> str:
        """Write the note. Empty if nothing is left to do."""
        return " ".join([self.action, *sorted(self.parts)]) if self.parts else ""
