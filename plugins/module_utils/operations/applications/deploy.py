# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_deploy: deploys a new version of an application, or restores the previous one.

The product says "applied" whatever comes of it, and a version that answers every request with an
error is healthy to it. So the judge is the application itself, asked on every member before and
after the change.
"""

from __future__ import annotations

from dataclasses import dataclass

from ...basics.errors import AetherError, Data, Options
from ...basics.option_names import named
from ...basics.options import options, required
from ...cluster.applications.failures import BEGUN
from ...cluster.applications.slice_plan import Policy
from ...cluster.members.refusals import unsafe_to_write
from ...cluster.report import short, some
from ..data.copy_reading import read_names
from ..data.serving_data import wait_until_served
from ..routes import checking_routes
from ..session import Session
from ..via_leader import failing_with, refused
from .check import Check
from .count_plan import RULE_SPEC
from .deployment import Deployment, plan_deployment
from .executor import Executor
from .jars import Jars
from .migrate import migrate_databases
from .predictions import ALLOW_SPEC
from .released import Former, Record, former_blueprint, rolled_back
from .results import deployment_result
from .rollback import carry_out_or_roll_back, roll_back, steps_back_to

FILE_OPTIONS = ("src",)  # a relative path may lie beside the play
ARGUMENT_SPEC = {
    "check_headers": {"type": "dict", "no_log": True},
    "allow": ALLOW_SPEC,
    **RULE_SPEC,
    **required(src="path"),
    **options("path", jars=list),
    **options(check_path=str, min_healthy_time=10.0, healthy_deadline=60.0, revert_after=3.0),
    **options(migration_timeout=600.0, auto_revert=True, prune=False),
    **options(allow_downtime=False, allow_unplaceable=False, allow_starting=False),
    **options(has_clients=True),
}
VARIABLES = {"allow": "aether_deploy_allow"}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``cannot``, ``refused``, ``not_migrated``,
    ``bad_version``, and those of aether_artifact and aether_blueprint.
    """
    deployment = plan_deployment(params, session)
    if session.check_mode:
        session.progress = None  # its lines would announce writes that are only listed
        params = {**params, "check_path": None}
    executor = Executor(session, deployment.plan)
    with Check(session, deployment.applications, params) as check:

        def result(head: str = "") -> Data:
            return deployment_result(session, deployment, executor.outcome, check.as_data(), head)

        with failing_with(result), checking_routes(session):
            verdict = Deployer(session, params, deployment, executor, check).deploy()
        return result(f"{deployment.name} {verdict}.")


@dataclass(frozen=True)
class Deployer:
    session: Session
    params: Options
    deployment: Deployment
    executor: Executor
    check: Check

    def deploy(self) -> str:
        """Copy, migrate, apply, judge, roll back. Returns the verdict. Raises AetherError."""
        session = self.session
        deployment = self.deployment
        record = Record.read(session, deployment.name)
        current = former_blueprint(session, deployment.running)
        former = record.to_go_back_to(deployment.name, current)

        self.announce()
        earlier_data = read_names(session, session.last) or []
        self.copy_jars()
        migrate_databases(session, deployment, current, self.params["migration_timeout"])
        if not deployment.plan.changes and former == current:
            return self.confirm(record)
        self.check.begin_change(runs=former == current)
        record.begin(deployment.name, former)
        try:
            self.apply()
            if session.check_mode:
                return "would be deployed"
            self.executor.wait_until_unloaded()
            self.judge(former)
        except AetherError as error:
            if session.check_mode:
                raise
            raise self.roll_back(error, record, former) from error
        record.end("released", deployment.name)
        wait_until_served(session, earlier_data)
        remove_old_jars(session, deployment.jars, former)
        return "is deployed"

    def announce(self) -> None:
        for line in [*self.deployment.outage, *dict.fromkeys(self.deployment.warnings)]:
            self.session.say(line)

    def copy_jars(self) -> None:
        jars = self.deployment.jars
        copies = self.deployment.copies
        if copies:
            slices = some([short(artifact) for artifact in copies])
            self.session.say(f"Copying {slices} to the hosts.")
        jars.store_all(copies)
        needed = jars.needed(entry.artifact for entry in self.deployment.blueprint.slices)
        jars.complete(needed.difference(copies))

    def confirm(self, record: Record) -> str:
        """Wait for instances that are on their way, and end what an interrupted run has left."""
        carry_out_or_roll_back(self.executor, always=False)
        if record.former:
            record.end("released", self.deployment.name)
        would_change = self.session.check_mode and self.deployment.changes_anything
        return "would be deployed" if would_change else "runs already"

    def apply(self) -> None:
        """Replace the previous version, and wait until every member shows the new one as active."""
        session = self.session
        session.say("Applying the blueprint.")
        # A migration may have taken long.
        if refusals := unsafe_to_write(session.look(), self.params["allow_starting"]):
            raise refused(refusals)
        carry_out_or_roll_back(self.executor, always=self.params["auto_revert"])

    def judge(self, former: Former) -> None:
        """Ask the application. Raises AetherError (``bad_version``)."""
        session = self.session
        self.check.judge_new_version(0.0 if former.blueprint else self.executor.outcome.enough_for)
        # Good answers may have come from the previous version.
        documents = session.ask_witness(session.dialect.documents, [self.deployment.plan.id])
        if replaced := rolled_back(documents or ()):
            raise AetherError("bad_version", " ".join(replaced.values()))

    def roll_back(self, error: AetherError, record: Record, former: Former) -> AetherError:
        """Restore the previous version, unless ``apply`` has. Returns the error to report."""
        failure = error
        if error.kind != "refused" and "rolled_back" not in error.data:
            if reason := self.why_it_stays(former):
                failure.message += f" The new version stays: {reason}."
            else:
                steps = steps_back_to(self.session, former)
                failure = roll_back(self.session, steps, error, Policy(accepts_minimum=True))
        if failure.data.get("rolled_back") and former.blueprint:
            failure.data["rolled_back"], how = self.check.wait_until_it_answers()
            failure.message += f" The previous version {how}."
        if failure.data.get("rolled_back") is not False:  # else the next run must go back
            record.end(f"{self.deployment.name} failed: {error.message}")
        return failure

    def why_it_stays(self, former: Former) -> str:
        """Say why a version that has failed is not rolled back. Empty if it is."""
        if not self.params["auto_revert"]:
            return f"{named('auto_revert')} is false"
        if former.blueprint is None:
            return "there is no previous one"
        before = self.check.before()
        if before.requests and before.failed == before.requests:
            return (
                f"the previous one failed all {before.requests} requests to {self.check.path} just"
                f" before the change ({before.problem}). If it was only starting, deploy it again"
            )
        return ""


def remove_old_jars(session: Session, jars: Jars, former: Former) -> None:
    """Remove JARs, except those of what runs, of the previous version, and of saved states.

    Each version since the start of the oldest member stays, too: Aether may roll back to it. An
    error is only printed, because the new version runs, and the next deployment tries again.
    """
    look = session.observe()
    try:
        if look.reliable and look.uptimes:  # else nobody tells what is needed
            # The events also name versions that other tools have replaced.
            started = {event.artifact for event in session.events() if event.kind == BEGUN}
            slices = {*former.counts, *look.witness.targets}
            jars.clean(slices, int(max(look.uptimes.values())), started)
    except AetherError as error:
        session.say(f"Old JARs stay on the hosts: {error.message}")
