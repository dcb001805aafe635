# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names that the manual shows keep working. All other names are private."""

from __future__ import annotations

import importlib
from pathlib import Path

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.api.connection import (
    CONNECTION_SPEC,
    environment_name,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import options
from support.hosts.watching import load, rules

ROOT = Path(__file__).resolve().parents[2]
PLUGINS = "ansible_collections.pragmatica.aether.plugins."
RELEASED = yaml.safe_load(Path(__file__).with_name("public_names.yml").read_text(encoding="utf-8"))
DOCUMENTED = set((ROOT / "tests/released/documented_names.txt").read_text("utf-8").splitlines())
FRAGMENTS = list((ROOT / "changelogs" / "fragments").glob("*.yml"))
PRIVATE = " option names_variables"  # only the collection's own tasks set it


def documentation(module):
    """(options, results) in the module's own documentation."""
    found = importlib.import_module(PLUGINS + "modules." + module)
    about = yaml.safe_load(found.DOCUMENTATION)
    options = dict(about.get("options", {}))
    for fragment in about.get("extends_documentation_fragment", ()):
        name, _dot, part = fragment.removeprefix("pragmatica.aether.").partition(".")
        shared = importlib.import_module(PLUGINS + "doc_fragments." + name).ModuleDocFragment
        text = getattr(shared, part.upper() or "DOCUMENTATION")
        options.update(yaml.safe_load(text).get("options", {}))
    return options, set(yaml.safe_load(found.RETURN) or {})


def names_of_options(owner, options):
    for name, option in options.items():
        for spelling in (name, *option.get("aliases", ())):
            yield f"{owner} option {spelling}"
        for choice in option.get("choices", ()):
            yield f"{owner} option {name} choice {choice}"
        yield from names_of_options(f"{owner}.{name}", option.get("suboptions", {}))


def names_of_module(module):
    """Yield its options, their values, and its results, as the list of names writes them."""
    options, results = documentation(module)
    yield from names_of_options(module, options)
    for name in results:
        yield f"{module} returns {name}"


@pytest.fixture(scope="module")
def metrics(tmp_path_factory):
    """{name: its labels}, of the exporter as it is on a host."""
    exporter = load(tmp_path_factory.mktemp("exporter")).metrics
    exported = {**exporter.METRICS, **exporter.COUNTERS}
    return {name: list(labels) for name, (_meaning, labels) in exported.items()}


def stems(pattern):
    return {path.stem for path in ROOT.glob(pattern)}


def listed(kind):
    return {line.split()[1] for line in DOCUMENTED if line.startswith(f"{kind} ")}


def present_names(metrics):
    """Return all that exists today, as the list of names writes it."""
    by_kind = {
        "variable": {*options()} - {"ansible_host", "ansible_ssh_host"},
        "play": stems("playbooks/*.yml"),
        "role": stems("roles/*"),
        "module": stems("plugins/modules/aether_*.py"),
        "filter": stems("plugins/filter/[a-z]*.yml"),
        "callback": stems("plugins/callback/*.py"),
        "metric": metrics,
    }
    names = {f"{kind} {name}" for kind, names in by_kind.items() for name in names}
    return names.union(*map(names_of_module, listed("module") & by_kind["module"]))


def test_no_documented_name_is_gone(metrics):
    assert sorted(DOCUMENTED - present_names(metrics)) == []


def differences(released, present):
    """{name: (what it was, what it is)}"""
    return {n: (was, present.get(n)) for n, was in released.items() if present.get(n) != was}


def test_no_metric_has_other_labels(metrics):
    assert differences(RELEASED["metric"], metrics) == {}


def test_no_alert_is_gone():
    """People route alerts by their names and severities."""
    found = [rule for group in yaml.safe_load(rules())["groups"] for rule in group["rules"]]
    present = {rule["alert"]: rule["labels"]["severity"] for rule in found}
    assert differences(RELEASED["alert"], present) == {}


def test_no_environment_variable_has_another_meaning():
    present = {environment_name(option): option for option in CONNECTION_SPEC}
    assert differences(RELEASED["environment"], present) == {}


def test_no_default_of_a_variable_has_changed():
    present = {name: option.get("default") for name, option in options().items()}
    for path in ROOT.glob("roles/*/defaults/main.yml"):
        values = yaml.safe_load(path.read_text(encoding="utf-8")) or {}
        present.update({n: v for n, v in values.items() if "{{" not in str(v)})
    assert differences(RELEASED["default"], present) == {}


def test_no_default_of_an_option_has_changed():
    released = dict(RELEASED["default_of_option"])
    connection, changed = released.pop("connection"), {}
    for module, wanted in released.items():
        found, _results = documentation(module)
        present = {name: option.get("default") for name, option in found.items()}
        shared = connection if "endpoints" in found else {}
        changed[module] = differences({**shared, **wanted}, present)
    assert {module: found for module, found in changed.items() if found} == {}


def always_fails(path):
    """Whether a file of tasks reaches a ``fail`` that has no condition."""

    def fails(task):
        if "when" in task or "rescue" in task:
            return False
        named = task.get("ansible.builtin.import_tasks", task.get("ansible.builtin.include_tasks"))
        if isinstance(named, str) and "{{" not in named:
            return always_fails(path.parent / named)
        return "ansible.builtin.fail" in task or any(map(fails, task.get("block", ())))

    return any(map(fails, yaml.safe_load(path.read_text(encoding="utf-8"))))


def test_no_role_only_fails():
    """The Molecule scenario roles runs their examples."""
    assert always_fails(ROOT / "roles/aether_lock/tasks/refuse.yml")
    assert [role for role in ROOT.glob("roles/*") if always_fails(role / "tasks/main.yml")] == []


def test_no_file_of_tasks_is_gone():
    files = [(role, name) for role, names in RELEASED["tasks_from"].items() for name in names]
    places = [ROOT / "roles" / role / "tasks" / (name + ".yml") for role, name in files]
    assert [str(path) for path in places if not path.exists() or always_fails(path)] == []


@pytest.mark.skipif(FRAGMENTS, reason="the next release is not made yet")
def test_the_names_of_a_release_are_listed(metrics):
    """Playbooks and roles that are only parts have no prefix, so they cannot be told apart."""
    new = {name for name in present_names(metrics) - DOCUMENTED if not name.endswith(PRIVATE)}
    assert sorted(name for name in new if not name.startswith(("play ", "role "))) == []
