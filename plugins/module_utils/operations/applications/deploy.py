# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Module aether_deploy: releases a new version of an application, and puts the former one back.

The product says "applied" whatever comes of it, and a version that answers every request with an
error is healthy to it. So the judge is the application itself, asked on every member before and
after the change.
"""

from __future__ import annotations

from dataclasses import replace

from ...basics.causes import once_each
from ...basics.errors import AetherError, Data, Options
from ...basics.options import options, required
from ...basics.waiting import SOON, Polled
from ...cluster.blueprints import with_counts
from ...cluster.failures import BEGUN
from ...cluster.refusals import unsafe_to_write
from ...cluster.report import short, some
from ..session import Session
from ..via_leader import failing_with, refused
from . import stand_in
from .change import follow_up, restore
from .check import Check
from .jars import Jars
from .messages import change_lines
from .migrate import migrate
from .predictions import ALLOW_SPEC
from .release import Release
from .released import Former, Record, former_blueprint, renamed, rolled_back
from .request import Request

FILE_OPTIONS = ("src",)  # a relative path may lie beside the play
OF_BLUEPRINT = ("blueprint", "instances", "rolled_back", "true_after", "restart")  # its results
ARGUMENT_SPEC = {
    "check_headers": {"type": "dict", "no_log": True},
    "allow": ALLOW_SPEC,
    **required(src="path"),
    **options("path", jars=list),
    **options(check_path=str, min_healthy_time=10.0, healthy_deadline=60.0, revert_after=3.0),
    **options(migration_timeout=600.0, auto_revert=True, stand_in=True, prune=False),
    **options(allow_downtime=False, allow_unplaceable=False, allow_starting=False),
    **options(allow_closed_routes=False, has_clients=True),
}


def run(params: Options, session: Session) -> Data:
    """Raises AetherError: ``bad_input``, ``cannot``, ``refused``, ``not_migrated``,
    ``bad_version``, and those of aether_artifact and aether_blueprint.
    """
    release = Release(params, session)
    if session.check_mode:
        with release.guarding_routes():
            release.validate_again()
        would = bool(release.copies or release.migrations or release.plan.changes)
        text = "would be deployed" if would else "runs already"
        return dict(result(release, "%s %s." % (release.name, text)), changed=would)
    with Check(session, release.applications, params) as check:
        with failing_with(lambda: result(release, "", check)), release.guarding_routes():
            text = released(release, check)
        return result(release, "%s %s." % (release.name, text), check)


def released(release: Release, check: Check) -> str:
    """Copy the JARs, migrate the databases, replace the former version, and judge the new one."""
    session, name, jars, params = release.session, release.name, release.jars, release.params
    for line in [*outage(release), *once_each(release.remarks)]:
        session.say(line)
    record = Record(session, name)
    current = former_blueprint(session, release.running)
    former = record.to_go_back_to(name, current)
    if release.copies:
        session.say("copy %s to the hosts" % some([short(name) for name in release.copies]))
    jars.store_all(release.copies)
    jars.complete(jars.needed(s.artifact for s in release.blueprint.slices) - set(release.copies))
    release.validate_again()
    migrate_databases(release, current)
    if not release.plan.changes and former == current:
        release.carry_out()  # waits for instances that are on their way
        stand_in.stop(session, former)
        if record.former:
            record.end("released", name)
        return "runs already"
    check.begin_change(runs=former == current)
    record.begin(name, former)
    if params["stand_in"] and session.dialect.NEEDS_STAND_IN:
        stand_in.start(release, former)
    try:
        apply(release)
        stand_in.stop(session, former)
        wait_until_unloaded(release)
        release.guard.repair()
        check.judge_new_version(0.0 if former.blueprint else release.enough_for)
        check_not_rolled_back(release)
    except AetherError as error:
        before, failed, is_made = check.before(), error, error.kind != "refused"
        has_worked = before.failed < max(before.requests, 1)
        if is_made and "rolled_back" not in error.data and has_worked and params["auto_revert"]:
            failed = release.undone(error, former.steps)
        if failed.data.get("rolled_back") and former.blueprint:
            failed.data["rolled_back"], text = check.wait_until_it_answers()
            failed.message += " The previous version %s." % text
        elif is_made and "rolled_back" not in failed.data:
            text = " The new version stays: no previous one works, or auto_revert is false."
            failed.message += text
        if failed.data.get("rolled_back") is not False:  # else the copy serves
            stand_in.stop(session, former)
            record.end("%s failed: %s" % (name, error.message))
        raise failed from error
    record.end("released", name)
    remove_old_jars(session, jars, former)
    return "is deployed"


def migrate_databases(release: Release, current: Former) -> None:
    """Migrate with the blueprint that runs. Without any, the product starts the new one as well."""
    session, running = release.session, current.blueprint or release.blueprint
    if not release.jar or not release.migrations:
        return
    if current.scaled and not session.dialect.KEEPS_NUMBERS:  # its own counts could unload some
        running = with_counts(running, current.scaled)
        follow_up(session, Request(running, keep_file=True, accepts_minimum=True))
    try:
        migrate(release, release.jar, running.text)
    except AetherError:
        if current.blueprint is None:
            follow_up(session, Request(delete_id=running.id))
        raise
    finally:
        # The file has its own numbers of instances.
        restore(session, [replace(step, accepts_minimum=True) for step in current.steps[1:]])


def apply(release: Release) -> None:
    """Replace the former version, and wait until every member says that the new one is active."""
    session = release.session
    for identity in release.leftovers:
        follow_up(session, Request(delete_id=identity))
    session.say("apply the blueprint")
    # A migration may have taken long.
    refusals = unsafe_to_write(session.look(), release.params["allow_starting"])
    if refusals:
        raise refused(refusals)
    release.carry_out()


def outage(release: Release) -> list[str]:
    """The announcement, if slices are replaced and no copy can serve meanwhile."""
    if not release.params["has_clients"]:
        return []
    plan = release.plan
    replaced = [short(artifact) for artifact in plan.gone if plan.before[artifact]]
    if not replaced or release.params["stand_in"] and release.session.dialect.NEEDS_STAND_IN:
        return []
    text = "There is an outage: requests to %s fail until the new version has started."
    return [text % some(replaced), "The play switchover deploys without one, on a second cluster."]


def check_not_rolled_back(release: Release) -> None:
    """Good answers may have come from the previous version. Raises AetherError."""
    session = release.session
    found = rolled_back(session.ask_witness(session.dialect.documents, [release.id]) or ())
    if found:
        raise AetherError("bad_version", " ".join(found.values()))


def wait_until_unloaded(release: Release) -> None:
    """A node may keep a former version after its entry has gone (docs/product.md 5).

    That is no fault of the new one, so it is only a warning if it stays.
    """
    gone = {*release.plan.gone, *(renamed(a, stand_in.SUFFIX) for a in release.plan.gone)}

    def poll() -> Polled:
        views = release.session.observe().answering
        if not views:
            return False, "No member tells whether the previous version is still loaded."
        late = [view.id for view in views if gone.intersection(view.loaded or ())]
        return not late, "The previous version is still loaded on %s." % ", ".join(late)

    waited = release.session.wait(poll, release.request.timeout, longest_pause=SOON)
    if not waited.met:
        release.remarks.append(waited.last + " It may answer requests. Run rolling_restart.")


def remove_old_jars(session: Session, jars: Jars, former: Former) -> None:
    """What runs, the former version and all that a saved state names stay.

    So does each version since the start of the oldest member: its autoscaler may want that again
    (docs/product.md 6). An error is only said: the new version runs, and the next release tries
    again.
    """
    look = session.observe()
    try:
        if look.reliable and look.uptimes:  # else nobody tells what is needed
            # The events also name versions that other tools have replaced.
            started = {event.artifact for event in session.events() if event.kind == BEGUN}
            slices = {*former.counts, *look.witness.targets}
            jars.clean(slices, int(max(look.uptimes.values())), started)
    except AetherError as error:
        session.say("Old JARs stay on the hosts: %s" % error.message)


def report(release: Release, requests: Data | None) -> list[str]:
    """What people read below the outcome."""
    lines = change_lines(release.plan, release.name.partition(":")[0])
    if release.session.check_mode:
        lines += outage(release)
    if release.copies:
        lines.append("JARs for the hosts: %d." % len(release.copies))
    for section, files in release.migrations.items():
        lines.append("Migrations of %s: %s." % (section, ", ".join(files)))
    if requests:
        text = ", %(failed)d of %(requests)d requests failed."
        if release.running:
            lines.append("During the change" + text % requests["meanwhile"])
        lines.append("After it" + text % requests["after"])
    elif not release.session.check_mode:
        lines.append("Only the members say so: give check_path to ask the application itself.")
    for artifact, count in release.missing.items():
        wanted = release.plan.wanted[artifact]
        text = "Warning: %s runs %d of %d instances."
        lines.append(text % (short(artifact), wanted - count, wanted))
    if release.missing:
        lines.append("Each slice has its minimum. The keepers continue; status shows what is left.")
    return [*lines, *once_each(release.remarks)]


def result(release: Release, text: str, check: Check | None = None) -> Data:
    """For people and for a pipeline."""
    requests = check.as_data() if check else None
    about = {
        "version": release.name,
        "id": release.id,
        "slices": {s.artifact: s.instances for s in release.blueprint.slices},
        "former": dict(release.running.slices) if release.running else {},
        "uploaded": list(release.copies),
        "migrated": release.migrations,
        "changes": release.plan.changes,
        "missing": release.missing,
    }
    known = release.result("", predicted=check is None)
    known = {name: value for name, value in known.items() if name not in OF_BLUEPRINT}
    message = "\n".join([text, *report(release, requests)]).strip()
    return {**known, "msg": message, "release": about, "requests": requests}
