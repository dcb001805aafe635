# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a release has offered works today, or is refused with a sentence that names the new way."""

from __future__ import annotations

import importlib
from pathlib import Path

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.api.connection import (
    CONNECTION_SPEC,
    environment_names,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import options
from ansible_collections.pragmatica.aether.plugins.plugin_utils.legacy.names import (
    CHANGES,
    OPTIONS,
    VARIABLES,
)
from support.hosts.watching import load, rules

ROOT = Path(__file__).resolve().parents[2]
PLUGINS = "ansible_collections.pragmatica.aether.plugins."
RELEASED = yaml.safe_load(Path(__file__).with_name("public_names.yml").read_text(encoding="utf-8"))
ROUTING = yaml.safe_load((ROOT / "meta" / "runtime.yml").read_text(encoding="utf-8"))[
    "plugin_routing"
]
FRAGMENTS = list((ROOT / "changelogs" / "fragments").glob("*.yml"))
# Values of options that legacy/names.py translates.
FORMER_VALUES = {
    ("aether_drain", "allow"): {"unsound"},
    ("aether_node", "on_stateless"): {"fail", "report"},
    ("aether_plan_info", "operation"): set(CHANGES),
}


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


def options_of(name):
    """{option: the values that it may have}. ``name``: a module, or MODULE.OPTION."""
    module, _dot, option = name.partition(".")
    options, _results = documentation(resolved(module))
    if option in OPTIONS.get(module, {}):
        return None
    for level in filter(None, option.split(".")):
        options = options[level]["suboptions"]
    found = {name: set(map(str, o.get("choices", ()))) for name, o in options.items()}
    found.update({alias: found[n] for n, o in options.items() for alias in o.get("aliases", ())})
    found.update(dict.fromkeys(OPTIONS.get(module, {}), set()) | found)
    for (owner, option), values in FORMER_VALUES.items():
        if owner == module:
            found[option] = found[option] | values
    return found


def resolved(module):
    redirect = ROUTING["modules"].get(module, {}).get("redirect", module)
    return redirect.rpartition(".")[2]


def routed(kind):
    """Names that lead to another plugin."""
    return {name for name, entry in ROUTING.get(kind, {}).items() if "redirect" in entry}


def filters():
    found = routed("filter")
    for path in (ROOT / "plugins" / "filter").glob("*.py"):
        found |= set(
            importlib.import_module(PLUGINS + "filter." + path.stem).FilterModule().filters()
        )
    return found


@pytest.fixture(scope="module")
def metrics(tmp_path_factory):
    """{name: its labels}, of the exporter as it is on a host."""
    exporter = load(tmp_path_factory.mktemp("exporter")).metrics
    exported = {**exporter.METRICS, **exporter.COUNTERS}
    found = {name: list(labels) for name, (_meaning, labels) in exported.items()}
    former = {name: found[present] for name, present in exporter.FORMER.items()}
    return {**found, **former}


def stems(pattern):
    return {path.stem for path in ROOT.glob(pattern)}


def present_names():
    """Kind -> names."""
    return {
        "variable": {*options(), *VARIABLES} - {"ansible_host", "ansible_ssh_host"},
        "play": stems("playbooks/*.yml"),
        "role": stems("roles/*"),
        "module": stems("plugins/modules/aether_*.py") | routed("modules"),
        "filter": filters(),
        "callback": stems("plugins/callback/*.py"),
    }


def test_no_name_is_gone():
    gone = {kind: set(RELEASED[kind]) - names for kind, names in present_names().items()}
    assert not any(gone.values()), gone


def test_filters_that_were_for_plays_of_release_0_1_0_name_the_new_way():
    for name in RELEASED["refused_filter"]:
        assert ROUTING["filter"][name]["tombstone"]["warning_text"]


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
    present = {name: option for option in CONNECTION_SPEC for name in environment_names(option)}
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
        found, _results = documentation(resolved(module))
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
def test_the_names_of_a_release_are_listed():
    new = {kind: names - set(RELEASED[kind]) for kind, names in present_names().items()}
    assert not any(new.values()), new
    modules = stems("plugins/modules/aether_*.py")
    lacking = {m: documentation(m)[1] - set(RELEASED["results"].get(m, ())) for m in modules}
    assert not any(lacking.values()), lacking


@pytest.mark.skipif(FRAGMENTS, reason="the next release is not made yet")
def test_the_options_and_metrics_of_a_release_are_listed(metrics):
    lacking = sorted(set(metrics) - set(RELEASED["metric"]))
    for module in sorted(stems("plugins/modules/aether_*.py")):
        listed = RELEASED["options"].get(module, {})
        for name, option in documentation(module)[0].items():
            choices = set(option.get("choices", ())) - set(listed.get(name, ()))
            if choices or name not in [*listed, *listed.get("any", ())]:
                lacking.append((module, name, *sorted(choices)))
    assert not lacking, lacking


def test_no_option_is_gone():
    gone = []
    for name, released in RELEASED["options"].items():
        present = options_of(name)
        for option, values in released.items() if present is not None else ():
            wanted = {o: set() for o in values} if option == "any" else {option: set(values)}
            gone += [
                (name, o, sorted(v - present.get(o, set())))
                for o, v in wanted.items()
                if o not in present or present[o] and v - present[o]
            ]
    assert gone == []


def test_no_result_is_gone():
    gone = {
        module: sorted(set(results) - documentation(resolved(module))[1])
        for module, results in RELEASED["results"].items()
    }
    assert {module: results for module, results in gone.items() if results} == {}


def test_a_play_can_read_each_default_that_a_role_had():
    for role, names in RELEASED["defaults_of_role"].items():
        owner = "aether_roll" if role == "aether_step" else role  # which imports it
        text = (ROOT / "roles" / owner / "defaults" / "main.yml").read_text(encoding="utf-8")
        assert set(names) - set(yaml.safe_load(text)) == set(), role


def test_a_role_takes_each_parameter_that_it_took():
    for role, names in RELEASED["parameters_of_role"].items():
        text = (ROOT / "roles" / role / "meta" / "argument_specs.yml").read_text(encoding="utf-8")
        specs = yaml.safe_load(text)["argument_specs"]
        assert set(names) - set(specs["main"].get("options", {})) == set(), role
