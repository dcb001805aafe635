# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Is this run a job whose files end with it, and where does such a job keep files?"""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple

from ...module_utils.host.system.machine import read_text

# Variables of the environment. AWX runs ansible-runner, and then removes what that keeps.
OF_AWX, OF_RUNNER = "AWX_PRIVATE_DATA_DIR", "AWX_ISOLATED_DATA_DIR"
OF_PIPELINES = ("CI", "JENKINS_URL", "TF_BUILD")
OF_CONTAINERS = ("KUBERNETES_SERVICE_HOST", "container")
# ansible-navigator gives ansible-runner a temporary folder with this name, and deletes it on exit.
OF_NAVIGATOR = "/ansible-navigator_"
MOUNTS = "/proc/self/mountinfo"  # in a container, only this shows that name


class Job(NamedTuple):
    """``name``: empty on a controller that stays. ``kept``: a folder that outlasts it, or empty.

    ``can_ask``: ansible-runner gives a play a terminal, where a question would wait for good.
    """

    name: str = ""
    kept: str = ""
    can_ask: bool = True

    def place_of(self, name: str) -> str:
        """The default for a folder that is written for people."""
        return os.path.join(self.kept or os.path.expanduser("~"), name)

    def loses(self, path: str) -> bool:
        is_kept = self.kept and _whole(path).is_relative_to(_whole(self.kept))
        return bool(self.name and not is_kept)

    def warnings(self, path: str, variable: str) -> list[str]:
        """One if the file ends with the job. ``variable``: what names its place."""
        if not self.loses(path):
            return []
        text = "This run is %s. What it writes to %s will be lost with it. " % (self.name, path)
        if self.kept:
            return [text + "Let %s lead into %s, which is kept." % (variable, self.kept)]
        return [text + "If a folder is kept, name it in aether_artifacts_dir, and write there."]

    def warnings_of(self, variables: Mapping[str, Any], changes_members: bool) -> list[str]:
        """Warn for the variables that name what a play writes."""
        names = ["aether_release_file", "aether_capacity_file"]
        names += ["aether_report_dir"] if changes_members else []
        paths = {name: variables.get(name) for name in names if self.name}
        return [text for name, path in paths.items() if path for text in self.warnings(path, name)]


# pylint: disable-next=dangerous-default-value
def job_of(variables: Mapping[str, Any], environment: Mapping[str, str] = os.environ) -> Job:
    def has(*names: str) -> bool:
        return any(environment.get(name, "").lower() not in ("", "0", "false") for name in names)

    given = variables.get("aether_artifacts_dir")
    kept = os.path.abspath(os.path.expanduser(given)) if given else ""
    if has(OF_AWX):
        return Job("a job of AWX", kept, can_ask=False)
    if has(OF_RUNNER) and OF_NAVIGATOR not in environment[OF_RUNNER]:
        if OF_NAVIGATOR in read_text(MOUNTS):
            return Job("in a container of ansible-navigator", kept, can_ask=False)
        return Job("a job of ansible-runner", kept or environment[OF_RUNNER], can_ask=False)
    if has(*OF_PIPELINES):
        return Job("a job of a pipeline", kept, can_ask=not has(OF_RUNNER))
    return Job("in a container" if has(*OF_CONTAINERS) else "", kept, can_ask=not has(OF_RUNNER))


def _whole(path: str) -> Path:
    return Path(path).expanduser().resolve()
