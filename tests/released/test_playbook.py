# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook of a user who has updated the collection: it runs, and gets what it got before."""

from __future__ import annotations

import functools
import re
import tempfile
from pathlib import Path

import pytest
import yaml
from support.plays.released_playbook import formed_hosts, results

pytestmark = pytest.mark.processes

HERE = Path(__file__).resolve().parent
MODULES = HERE.parents[1] / "plugins" / "modules"
# Keys that are data: ids of nodes, names of artifacts and files.
DATA = re.compile(r"^n\d$|[.:/]")


def tasks():
    return yaml.safe_load((HERE / "playbook.yml").read_text(encoding="utf-8"))


def run(folder):
    """Return the result of each task of the playbook, by its name."""
    with formed_hosts(folder) as hosts:
        return results(hosts, tasks())


def form(value):
    """The keys and the kinds of values, at every depth. None: anything."""
    if isinstance(value, dict):
        forms = {key: form(inner) for key, inner in value.items()}
        return {"*": merged(forms.values())} if any(map(DATA.search, forms)) else forms
    if isinstance(value, list):
        return [merged(map(form, value))] if value else []
    return None if value is None else type(value).__name__


def merged(forms):
    """What all of them have."""
    return functools.reduce(common, forms)


def common(one, other):
    if isinstance(one, dict) and isinstance(other, dict):
        return {key: common(one[key], other[key]) for key in one if key in other}
    if isinstance(one, list) and isinstance(other, list) and one and other:
        return [common(one[0], other[0])]
    return one or other if one == other or not one or not other else None


def lost(wanted, found, place):
    """Places in a result where a key is missing, or has another kind of value."""
    if not wanted or found is None or not found and isinstance(found, (dict, list)):
        return []  # what a list has nothing of, it says nothing about
    if type(wanted) is not type(found) or isinstance(wanted, str) and wanted != found:
        return ["%s is %s, was %s" % (place, found, wanted)]
    if isinstance(wanted, list):
        return lost(wanted[0], found[0], place + "[]")
    if isinstance(wanted, dict):
        missing = [place + "." + key for key in wanted if key not in found]
        inner = (lost(wanted[key], found[key], place + "." + key) for key in wanted if key in found)
        return missing + [sentence for sentences in inner for sentence in sentences]
    return []


def documented(task):
    """The results that the module's documentation names."""
    (module,) = (key for key in task if "." in key)
    path = MODULES / f"{module.rpartition('.')[2]}.py"
    found = re.search(r'(?s)RETURN = r"""(.*?)"""', path.read_text()) if path.exists() else None
    return {"changed", "msg", *(yaml.safe_load(found[1]) if found else ())}


def recorded():
    """For results.yml: {task: {documented key: its form}}.

    Equal forms are one object, which YAML writes once.
    """
    with tempfile.TemporaryDirectory() as folder:
        found, known = run(Path(folder)), {}
    for task, name in ((task, task["name"]) for task in tasks() if task["name"] in found):
        keys = sorted(documented(task) & set(found[name]))
        forms = {key: form(found[name][key]) for key in keys}
        found[name] = {key: known.setdefault(str(inner), inner) for key, inner in forms.items()}
    return found


def test_the_playbook_of_a_user_gets_what_it_got_before(tmp_path):
    released = yaml.safe_load((HERE / "results.yml").read_text(encoding="utf-8"))
    found = run(tmp_path)
    may_fail = {task["name"] for task in tasks() if task.get("ignore_errors")}
    assert {t: r["msg"] for t, r in found.items() if r.get("failed") and t not in may_fail} == {}
    assert list(found) == list(released)
    assert [s for task in found for s in lost(released[task], form(found[task]), task)] == []


if __name__ == "__main__":  # prints results.yml, for a release that adds examples
    print(yaml.safe_dump(recorded(), width=150, default_flow_style=None, sort_keys=False))
