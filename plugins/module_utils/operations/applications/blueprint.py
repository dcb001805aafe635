# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_blueprint: scales a slice, or applies or deletes a blueprint."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, replace

from ...basics.errors import Data, Options
from ...basics.findings import Finding
from ...basics.names import as_node_writes
from ...basics.options import options, required
from ...basics.text_files import read_text
from ...cluster.blueprints import (
    Blueprint,
    coordinate_findings,
    count_findings,
    from_data,
    read_for,
)
from ...cluster.slice_plan import (
    ALLOWABLE,
)
from ..session import Session, common_result
from ..via_leader import (
    bad_input,
    failing_with,
)
from .change import Change, validate
from .jars import Jars
from .predictions import ALLOW_SPEC, predict, read_manifests, refusals_and_warnings
from .request import Request

SLICE_SPEC = {
    **required(artifact="str"),
    **options(instances=1),
    "min_available": {"type": "int", "aliases": ["minAvailable"]},
}
FILE_OPTIONS = ("src",)  # a relative path may lie beside the play
ARGUMENT_SPEC = {
    "slices": {"type": "list", "elements": "dict", "options": SLICE_SPEC},
    "allow": ALLOW_SPEC,
    **options("path", src=str),
    **options(artifact=str, instances=int, id=str, content=str, state=("present", "absent")),
    **options(validate_only=False, rollback_on_failure=False, prune=False, allow_downtime=False),
    **options(allow_swap=False, allow_unplaceable=False, allow_starting=False),
    **options(allow_lost_routes=False, timeout=60.0, stable_for=1.0, cli="aether-cli"),
}
OPTION_RULES = {
    "mutually_exclusive": [("artifact", "id", "src", "content")],
    "required_together": [("artifact", "instances")],
    "required_by": {"slices": "id"},
    "required_if": [
        ("state", "present", ("artifact", "slices", "src", "content"), True),
        ("state", "absent", ("id", "src", "content"), True),
    ],
}
USAGE = (
    "Give 'artifact' and 'instances' to scale one slice; a blueprint as 'src', 'content',"
    " or 'id' and 'slices'; or the 'id' of a blueprint with state: absent."
)


@dataclass
class CheckedChange(Change):
    """A change that a user asks for. ``allow``: codes of predictions that only warn."""

    allow: Collection[str] = ()

    def prepare(self) -> list[Finding]:
        refusals = super().prepare()
        if refusals or not self.plan.applies:
            return refusals
        plan = self.plan
        starting = [a for a, count in plan.wanted.items() if count and not self.seen.active(a)]
        if not (starting or plan.gone):  # only counts change, so no JAR is fetched
            return []
        jars = Jars(self.session, self.look)
        findings, remarks = predict(self, jars, read_manifests(jars, starting))
        refusals, warnings = refusals_and_warnings(findings, self.allow)
        self.remarks += [*remarks, *warnings]
        if not (refusals or self.session.check_mode):
            for line in [*remarks, *warnings]:
                self.session.say(line)
        return refusals


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``refused``, ``rejected``, ``failed``, ``not_settled``,
    ``overruled``, ``write_failed``, ``no_member_answers``, ``cannot``, ``routes_at_risk``,
    ``lost_routes``.
    """
    params = {**params, **{n: as_node_writes(params[n]) for n in ("artifact", "id") if params[n]}}
    blueprint, remarks = read_options(params, session)
    lack = "does not accept whole blueprints. Scale each slice with 'artifact'."
    session.require(params["artifact"] or session.dialect.CAN_APPLY, lack)
    if params["validate_only"]:
        look = session.observe()
        errors, warnings = validate(session, blueprint) if blueprint else ([], [])
        if errors:
            raise bad_input([finding.sentence for finding in errors])
        remarks += warnings
        text = " ".join(["The options are valid.", *remarks])
        return common_result(session, look, msg=text, remarks=remarks)
    change = CheckedChange(request_of(params, blueprint), session, remarks, params["allow"])
    with failing_with(lambda: change.result("")):
        return change.make()


def read_options(params: Options, session: Session) -> tuple[Blueprint | None, list[str]]:
    """(the blueprint, remarks). Raises AetherError (``bad_input``) with all that is wrong."""
    names = ("artifact", "instances", "id", "slices", "src", "content")
    given = {name for name in names if params[name] is not None}
    blueprint, remarks = None, list[str]()
    if "artifact" in given:
        found = coordinate_findings(params["artifact"], "artifact")
        found += count_findings(params["instances"], "instances")
    elif "slices" in given:
        entries = [{**e, "minAvailable": e.get("min_available")} for e in params["slices"]]
        blueprint, found = from_data(params["id"], entries)
    elif "id" in given:  # of any version, if it has none
        version = ":1.0.0" if params["id"].count(":") == 1 else ""
        found = coordinate_findings(params["id"] + version, "id")
    else:
        text = read_text(params["src"]) if "src" in given else params["content"]
        blueprint, found, remarks = read_for(text, lambda: session.dialect.FLOOR)
    if found:
        raise bad_input(found)
    return blueprint, remarks


def request_of(params: Options, blueprint: Blueprint | None) -> Request:
    request = Request(
        allowed=frozenset(code for code, option in ALLOWABLE.items() if params[option]),
        timeout=params["timeout"],
        stable_for=params["stable_for"],
        cli=params["cli"],
        rollback_on_failure=params["rollback_on_failure"],
    )
    if params["artifact"]:
        return replace(request, artifact=params["artifact"], instances=params["instances"])
    if params["state"] == "absent":
        return replace(request, delete_id=blueprint.id if blueprint else params["id"])
    return replace(request, blueprint=blueprint)
