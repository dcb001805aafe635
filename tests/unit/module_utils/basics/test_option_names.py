# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An option that a message names has the name that works where the message is read."""

from __future__ import annotations

import ast
import re
from functools import cache
from importlib import import_module

import pytest
import yaml
from ansible_collections.pragmatica.aether.plugins.module_utils.api.connection import (
    CONNECTION_SPEC,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.option_names import (
    named,
    naming,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.run_operation import (
    other_names,
    run_operation,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.play_variables import (
    plays_for,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    ROOT,
    options,
)
from support.clusters.fakes import parameters

pytestmark = pytest.mark.lengthy

UTILS = ROOT / "plugins" / "module_utils"
PLAYS = {path.stem for path in (ROOT / "playbooks").glob("*.yml")}
# No user of a play sets these: the play or the inventory does, and in a form that is right.
OF_THE_PLAY = {
    *("content", "endpoints", "id", "members", "name", "phase", "slices"),
    *("hold", "state"),
    *("critical", "warning"),  # keys in aether_thresholds
}
OPTION_OF_REFUSAL = re.compile(r"\w+: (true|\[\S+\])")  # it is named when it is printed
PASSED = re.compile(r"lookup\('pragmatica.aether._variable', '(\w+)'[,)]")


@cache
def tree_of(path):
    return ast.parse(path.read_text(encoding="utf-8"))


@cache
def messages_in(path):
    """Every text with a blank that is no comment."""
    nodes = list(ast.walk(tree_of(path)))
    comments = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    naming_calls = [n for n in nodes if isinstance(n, ast.Call) and ast.unparse(n.func) == "named"]
    comments |= {id(call.args[0]) for call in naming_calls}
    texts = [n.value for n in nodes if isinstance(n, ast.Constant) and id(n) not in comments]
    sentences = [text for text in texts if isinstance(text, str) and re.match("[^#].* ", text)]
    return [re.sub(r"%\(\w+\)", "%", text) for text in sentences if "\n" not in text]


@cache
def operation_of(module):
    found = import_module("ansible_collections.pragmatica.aether.plugins.modules." + module)
    return getattr(found, module.partition("aether_")[2], None)


def files_of(module):
    """Its own, and all that it imports."""
    waiting = [UTILS / (operation_of(module).__name__.split("utils.")[1].replace(".", "/") + ".py")]
    waiting += [UTILS / "operations" / "session.py"]
    for path in waiting:
        for node in ast.walk(tree_of(path)):
            if isinstance(node, ast.ImportFrom) and node.level:
                place = path.parents[node.level - 1].joinpath(*(node.module or "").split("."))
                files = [place.with_suffix(".py"), *(place / (n.name + ".py") for n in node.names)]
                waiting += [file for file in files if file.is_file() and file not in waiting]
    return waiting


def spec_of(module):
    return {**CONNECTION_SPEC, **operation_of(module).ARGUMENT_SPEC}


TASK_FILES = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/*.yml")]
TASKS = "\n".join(path.read_text(encoding="utf-8") for path in TASK_FILES)
MODULES = set(re.findall(r"pragmatica\.aether\.(_?aether_\w+):", TASKS))
OPERATIONS = sorted(module for module in MODULES if hasattr(operation_of(module), "ARGUMENT_SPEC"))


@pytest.mark.parametrize("module", OPERATIONS)
def test_no_message_of_a_play_has_the_name_of_an_option_written_out(module):
    spec = spec_of(module)
    left = set()
    for text in (text for path in files_of(module) for text in messages_in(path)):
        if OPTION_OF_REFUSAL.fullmatch(text):
            continue
        shown = re.sub(r"{\w+}|%s|aether_app_access(:| .*to) api_key", "x", text)
        for option in set(spec) - OF_THE_PLAY:
            ways = (
                r"'{0}'|(?<![\w.-]){0}(: (true|false|\[)|=)|\b([Oo]ption|[Ss]et|[Uu]se) {0}[.:,]\B"
            )
            ways += r"|(?<![\w.\[]){0}\b" if "_" in option else ""
            left |= {(option, shown)} if re.search(ways.format(option), shown) else set()
    assert left == set()


def test_a_command_that_a_message_advises_has_variables_of_its_play():
    command = re.compile(r"\b(%s)(?:\.yml)?(?: with)?((?: -e \w+=\S+)+)" % "|".join(PLAYS))
    texts = [text for path in (ROOT / "plugins").rglob("*.py") for text in messages_in(path)]
    pages = [ROOT / "README.md", *ROOT.glob("docs/site/*.md"), *ROOT.glob("playbooks/**/*.yml")]
    texts += [page.read_text(encoding="utf-8") for page in pages]
    found = [
        (play, name)
        for text in texts
        for play, words in command.findall(text)
        for name in re.findall(r"-e (\w+)=", words)
    ]
    assert len(found) > 40 and [name for _play, name in found if name not in options()] == []
    assert [(play, name) for play, name in found if play not in (plays_for(name) or [play])] == []


def test_every_variable_that_a_message_sets_exists():
    texts = [text for path in (ROOT / "plugins").rglob("*.py") for text in messages_in(path)]
    named = {name for text in texts for name in re.findall(r"(?:-e|[Ss]et) (aether_\w+)", text)}
    assert len(named) > 30 and named - set(options()) == set()


def tasks_with(key, part):
    """Yield the arguments of a module, at any depth of a YAML document."""
    if isinstance(part, dict):
        if key in part:
            yield part[key] or {}
        part = list(part.values())
    for inner in part if isinstance(part, list) else ():
        yield from tasks_with(key, inner)


@cache
def settings_named_in(path):
    calls = [node for node in ast.walk(tree_of(path)) if isinstance(node, ast.Call)]
    given = [call.args[0] for call in calls if ast.unparse(call.func) == "named"]
    texts = [one.value for one in given if isinstance(one, ast.Constant)]
    texts += filter(OPTION_OF_REFUSAL.fullmatch, messages_in(path))
    return {re.match(r"\w+", text)[0] for text in texts}


@pytest.mark.parametrize("module", OPERATIONS)
def test_a_message_names_the_variable_that_the_plays_pass(module):
    key = f"pragmatica.aether.{module}"
    texts = [path.read_text(encoding="utf-8") for path in TASK_FILES]
    documents = [yaml.safe_load(text) for text in texts if f"{key}:" in text]
    in_messages = set().union(*map(settings_named_in, files_of(module)))
    variables = other_names(operation_of(module), {"names_variables": True})
    for arguments in tasks_with(key, documents):
        for option, value in arguments.items():
            passed = PASSED.search(str(value))
            if passed and {option, passed[1]} & in_messages:
                assert variables[option] == passed[1]


@pytest.mark.parametrize(
    ("module", "setting", "in_play", "in_task"),
    [
        ("aether_deploy", "check_path", "aether_check_path", "'check_path'"),
        ("aether_deploy", "aether_jars", "aether_jars", "'jars'"),
        ("aether_deploy", "prune: true", "-e aether_prune=true", "prune: true"),
        ("aether_state", "aether_state_allow=counts", "aether_state_allow=counts", "allow: counts"),
        ("aether_info", "aether_api_key", "aether_api_key", "'api_key'"),
        ("aether_info", "aether_heap", "aether_heap", "aether_heap"),
    ],
)
def test_a_play_names_the_variable_and_a_task_of_the_user_the_option(
    module, setting, in_play, in_task
):
    for is_play, shown in ((True, in_play), (False, in_task)):
        with naming(other_names(operation_of(module), {"names_variables": is_play})):
            assert named(setting) == shown


@pytest.mark.parametrize(
    ("is_play", "name"), [(True, "aether_check_path"), (False, "'check_path'")]
)
def test_a_value_that_looks_like_an_option_is_quoted_as_it_is(is_play, name):
    info = operation_of("aether_info")
    given = {"endpoints": ["n1=http://127.0.0.1:1"], "check_path": "api_key"}
    result = run_operation(info, {**parameters(info, **given), "names_variables": is_play})
    assert result["msg"].startswith(f"{name} is 'api_key'.")
