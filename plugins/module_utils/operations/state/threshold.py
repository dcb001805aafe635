# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_threshold: sets, changes or removes an alert threshold."""

from __future__ import annotations

import re
import sys

from ...api.client import Client, Endpoint, Write
from ...basics.errors import Data, Options
from ...basics.options import options, required
from ...cluster.load.member_load import THRESHOLDS
from ..session import Session
from ..via_leader import bad_input
from .for_all import SPEC, Shown, set_for_all

ARGUMENT_SPEC = {
    **required(metric="str"),
    **options(warning=float, critical=float, state=("present", "absent")),
    **SPEC,
}
METRIC = re.compile(r"[A-Za-z][\w.-]*")


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, and those of set_for_all."""
    metric, wanted = params["metric"], _wanted(params)
    dialect = session.dialect

    def read(client: Client, member: Endpoint) -> Shown:
        return {shown["metric"]: shown for shown in dialect.thresholds(client, member)}

    def request(_metric: str, levels: Shown | None) -> Write:
        return dialect.set_threshold(**levels) if levels else dialect.remove_threshold(metric)

    def described(shown: Shown) -> Shown:
        none = {"metric": metric, "warning": None, "critical": None}
        return {"threshold": shown.get(metric, none)}

    return set_for_all(session, read, {metric: wanted}, request, described)


def _wanted(params: Options) -> Shown | None:
    """The wanted threshold. None to remove it. Raises AetherError for wrong levels."""
    metric, is_absent = params["metric"], params["state"] == "absent"
    levels = [level for level in (params["warning"], params["critical"]) if level is not None]
    levels = levels or ([] if is_absent else [*THRESHOLDS.get(metric, ())])
    highest, wrong = 1 if metric.endswith(".usage") else sys.float_info.max, ""
    if not METRIC.fullmatch(metric):
        wrong = "names of metrics have letters, digits, '.', '_' and '-'"
    elif is_absent:
        wrong = "state: absent takes no levels" if levels else ""
    elif len(levels) < 2:
        wrong = "give 'warning' and 'critical'. Only %s have defaults" % " and ".join(THRESHOLDS)
    elif not all(0 <= level <= highest for level in levels):
        wrong = "levels are 0 or more, and those of a usage 1 at most: for 70 %, write 0.7"
    elif levels[0] > levels[1]:
        wrong = "the warning level %g is above the critical level %g" % tuple(levels)
    if wrong:
        raise bad_input(["Threshold '%s': %s." % (metric, wrong)])
    return {"metric": metric, "warning": levels[0], "critical": levels[1]} if levels else None
