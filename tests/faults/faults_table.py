# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The table of faults, tests/faults/faults.md: a line for each fault that a test provoked, made of what its plays really left."""

from __future__ import annotations

import re

HEAD = """# Tested faults

Each row is a test that causes a fault on sandbox hosts, and records how the playbook ended. All nodes
here are simulated.
[Results on real nodes](../../docs/real.md) has the runs on the April builds.

* *while*: what was going on when the fault happened.
* *majority*: whether the cluster kept its majority. A separate program, which shares no code with the
  collection, checks that every 200 ms. A dash means that the test does not use this program.
* *afterwards*: the playbook that ran after the fault was fixed. If a test causes several faults, one
  playbook follows them all. A dash means that the playbook survived the fault, or that the test ends there.

`bin/test faults` writes this page. `bin/test tests/faults/FILE` renews only the rows of that file's tests.

| while | fault | API | what happened | majority | afterwards |
|---|---|---|---|---|---|
"""


def line(lab, mark):
    """(while, fault, API, what happened, majority, afterwards) of a test that has passed.

    The mark's ``play``: position of the play that met the fault among those of the test, or several; ``then``: of the one that came afterwards, or None.
    """
    when, what = mark.args
    plays, positions = lab.results, range(len(lab.results))
    met, then = mark.kwargs.get("play", 0), mark.kwargs.get("then", -1)
    met = [positions[p] for p in (met if isinstance(met, tuple) else (met,))]
    happened = "; ".join(how(plays[p]) for p in met)
    majority = "-" if not lab.verdicts else "kept" if all(lab.verdicts) else "lost to the fault itself"
    afterwards = how(plays[then], again=True) if then is not None and positions[then] > max(met) else "-"
    made = (when, what, mark.kwargs.get("api", lab.api), happened, majority, afterwards)
    if any("|" in cell for cell in made):
        raise ValueError("a cell of the table of faults may not have a '|': %s" % (made,))
    return made


def how(result, again=False):
    """How a play ended, in a few words."""
    healthy = re.findall(r"\d+ of \d+ healthy", result.text) if result.name == "status" else []
    if healthy:
        end = healthy[-1]
    elif result.code == 0:
        end = "ready" if result.name == "preflight" else "nothing left to do" if again and result.changed == 0 and result.name != "inside" else "done"
    elif result.code < 0:
        end = "killed in %s" % result.phase
    elif "nterrupted execution" in result.text or "A worker was found in a dead state" in result.text:
        end = "interrupted in %s" % result.phase
    # Ansible counts no change for a task that fails, also if it has restarted a node.
    elif result.changed == 0 and result.phase != "Change the members, one at a time":
        end = "refused, no changes"
    else:
        end = "stopped in %s" % result.phase
    return "%s: %s" % ("a play with the lock" if result.name == "inside" else result.name, end)


def read(path):
    """The lines of a table that is there, without its head."""
    text = path.read_text(encoding="utf-8").partition(HEAD.splitlines()[-1] + "\n")[2] if path.exists() else ""
    return [tuple(row[2:-2].split(" | ")) for row in text.splitlines()]


def renewed(old, new):
    """``old`` with the lines of ``new`` in the place of those about the same fault (while, fault, API)."""
    keys = {row[:3] for row in new}
    return [row for row in old if row[:3] not in keys] + new


def write(path, rows):
    path.write_text(HEAD + "".join("| %s |\n" % " | ".join(row) for row in sorted(rows)), encoding="utf-8")
