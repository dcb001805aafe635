# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans a new version of an application, or says why it cannot run here. Nothing here writes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from ...api.application import why_no_path
from ...api.client import Endpoint
from ...api.endpoints import at_port
from ...basics.causes import by_cause
from ...basics.errors import Options
from ...basics.findings import Finding
from ...basics.names import base
from ...basics.option_names import named
from ...cluster.applications.blueprints import Blueprint, Document
from ...cluster.applications.migrations import Schema, earlier_baselines, pending, still_migrating
from ...cluster.applications.needs import Manifest, MemberSettings
from ...cluster.applications.predictions import bound_callers, closed_routes, missing_sections
from ...cluster.applications.slice_plan import ALLOWABLE, Policy, SlicePlan
from ...cluster.report import short, some
from ...host.jars.slice_jar import BlueprintJar
from ..session import Session
from ..via_leader import ask, bad_input
from .build import read_build
from .configured import member_settings
from .count_plan import rule_of, with_ruled_counts
from .jar_plan import plan_jars
from .jars import Jars, unlisted_members
from .messages import refused
from .planning import as_successor, past_limits, plan_blueprint
from .predictions import predict, refusals_and_warnings
from .released import read_documents
from .safeguards import with_safeguards
from .sent_migrations import read_sent


@dataclass(frozen=True)
class Deployment:
    """All that is decided before the first write of a deployment."""

    name: str  # of the new version
    blueprint: Blueprint  # with the id of the version that runs
    running: Document | None  # the version that it replaces
    plan: SlicePlan
    jars: Jars  # reaches the hosts, and remembers what it has read
    copies: Mapping[str, Path]  # by artifact
    source: BlueprintJar | None  # if the blueprint came in a JAR
    migrations: Mapping[str, Sequence[str]]  # section of a database -> files
    applications: Sequence[Endpoint]  # where the members serve it
    has_clients: bool  # a cluster in standby has none
    outage: Sequence[str]  # its announcement
    warnings: Sequence[str]

    @property
    def changes_anything(self) -> bool:
        return bool(self.copies or self.migrations or self.plan.changes)


def plan_deployment(params: Options, session: Session) -> Deployment:
    """Read the files and the cluster.

    Raises AetherError: ``bad_input``, ``refused`` with every reason at once, and others.
    """
    folders = _checked_folders(params)
    rule = rule_of(params)
    build = read_build(Path(params["src"]), folders)
    look = session.look()
    documents = read_documents(session)
    running, blueprint = as_successor(session, build.blueprint, documents)
    blueprint, policy, of_counts = with_ruled_counts(
        session, rule, blueprint, _policy_of(params), keeps_scaled=True
    )
    plan = plan_blueprint(session, blueprint, policy, documents)
    jars = Jars(session, look)
    jar_plan = plan_jars(jars, build)
    manifests = {manifest.artifact: manifest for manifest in jar_plan.manifests}
    settings = member_settings(session)
    schemas = ask(session, session.dialect.schemas)
    files = build.jar.migrations if build.jar else {}
    sent = read_sent(session, files)
    migrations = pending(files, schemas, sent)
    predicted, differences = predict(plan, jars, manifests, params["has_clients"])

    # A finding refuses the deployment, unless it is a warning or the user allows it.
    findings = [
        *plan.refusals,
        *past_limits(session, plan),
        *jar_plan.findings,
        *_unmet_needs(session, plan, jar_plan.manifests, migrations, settings),
        *_unfinished_migrations(schemas, plan.id, migrations),
        *earlier_baselines(files if migrations else (), schemas, sent),
        *with_safeguards(predicted, plan, jars, params),
    ]
    if build.jar and migrations:
        findings += jars.too_large(build.jar.path.name, build.jar.size)
    if jar_plan.copies or migrations or plan.changes:
        findings += unlisted_members(session)
    refusals, allowed = refusals_and_warnings(findings, params["allow"])
    if refusals:
        raise refused(refusals)
    warnings = (
        *build.remarks,
        *of_counts,
        *plan.remarks,
        *(cause.sentence for cause in by_cause(jar_plan.remarks)),
        *_unknown_ports(settings),
        *differences,
        *allowed,
    )
    return Deployment(
        name=build.blueprint.id,
        blueprint=blueprint,
        running=running,
        plan=plan,
        jars=jars,
        copies=jar_plan.copies,
        source=build.jar,
        migrations=migrations,
        applications=[at_port(session.endpoint_of(s.member), s.port) for s in settings],
        has_clients=params["has_clients"],
        outage=_outage(plan) if params["has_clients"] else [],
        warnings=warnings,
    )


def _checked_folders(params: Options) -> list[Path]:
    """Return where JARs are looked for. Raises AetherError with all that is wrong."""
    folders = params["jars"] or ()
    missing = [folder for folder in folders if not Path(folder).is_dir()]
    mistakes = [f"{named('jars')} has {folder}, which is no directory." for folder in missing]
    if mistake := why_no_path(params["check_path"]):
        mistakes.append(mistake)
    if mistakes:
        raise bad_input(mistakes)
    return [Path(folder) for folder in folders] or [Path(params["src"]).parent]


def _policy_of(params: Options) -> Policy:
    allowed = {code for code, option in ALLOWABLE.items() if params.get(option)}
    return Policy(
        allowed=frozenset({"swap", *allowed}),
        timeout=params["healthy_deadline"],
        stable_for=0.0 if params["check_path"] else params["min_healthy_time"],
        accepts_minimum=True,
        keep_file=True,
    )


def _unmet_needs(
    session: Session,
    plan: SlicePlan,
    manifests: Sequence[Manifest],
    migrated: Iterable[str],
    members: Sequence[MemberSettings],
) -> Iterator[Finding]:
    """Find why slices would not run on these members, or not be reached."""
    called = {a: d.id for d in plan.documents if d.id != plan.id for a in d.dependencies}
    yield from bound_callers(manifests, called)
    # A slice that runs has its sections, also those that only the environment gives.
    starting = [one for one in manifests if not session.last.layout.active(one.artifact)]
    yield from missing_sections(starting, migrated, members)
    yield from closed_routes(manifests, members)


def _unknown_ports(settings: Sequence[MemberSettings]) -> list[str]:
    return [
        f"This task cannot read aether.toml of {s.member}, and expects the application on port"
        f" {s.port}."
        for s in settings
        if not s.is_known
    ]


def _unfinished_migrations(
    schemas: Mapping[str, Schema], identity: str, migrations: Mapping[str, Sequence[str]]
) -> list[Finding]:
    """A failed migration only holds its own application, and this deployment may correct it."""

    def is_in_the_way(section: str, schema: Schema) -> bool:
        is_held = base(schema.holds) == base(identity) and section not in migrations
        return is_held or not schema.holds

    return still_migrating({name: s for name, s in schemas.items() if is_in_the_way(name, s)})


def _outage(plan: SlicePlan) -> list[str]:
    """Announce that running slices are replaced. Aether unloads them before it starts new ones."""
    replaced = [short(artifact) for artifact in plan.leaving if artifact in plan.running]
    if not replaced:
        return []
    return [
        f"There is an outage: requests to {some(replaced)} fail until the new version has started."
        " For a small slice, about 1 s were measured.",
        "The playbook switchover deploys without one, on a second cluster.",
    ]
