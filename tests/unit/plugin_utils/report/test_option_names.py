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
from ansible_collections.pragmatica.aether.plugins.module_utils.api.connection import (
    CONNECTION_SPEC,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.play_variables import (
    plays_for,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import (
    ROOT,
    options,
)
from ansible_collections.pragmatica.aether.plugins.plugin_utils.report import option_names as names

pytestmark = pytest.mark.lengthy

UTILS = ROOT / "plugins" / "module_utils"
PLAYS = {path.stem for path in (ROOT / "playbooks").glob("*.yml")}
# No user of a play sets these: the play or the inventory does, and in a form that is right.
OF_THE_PLAY = {
    *("content", "endpoints", "id", "intents", "members", "name", "phase", "retired", "slices"),
    *("hold", "state"),
    *("critical", "warning"),  # keys in aether_thresholds
}


@cache
def tree_of(path):
    return ast.parse(path.read_text(encoding="utf-8"))


@cache
def messages_in(path):
    """Every text with a blank that is no comment."""
    nodes = list(ast.walk(tree_of(path)))
    comments = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    texts = [n.value for n in nodes if isinstance(n, ast.Constant) and id(n) not in comments]
    sentences = [text for text in texts if isinstance(text, str) and re.match("[^#].* ", text)]
    return [re.sub(r"%\(\w+\)", "%", text) for text in sentences if "\n" not in text]


@cache
def operation_of(module):
    found = import_module("ansible_collections.pragmatica.aether.plugins.modules." + module)
    return getattr(found, module.partition("aether_")[2], None)


def files_of(module):
    """Its own, and all that it imports. The generations are chosen when it runs."""
    waiting = [UTILS / (operation_of(module).__name__.split("utils.")[1].replace(".", "/") + ".py")]
    waiting += [UTILS / "generations" / "session.py"] if module == "aether_drain" else []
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
def test_in_a_play_each_option_of_a_message_becomes_a_variable(module):
    spec = spec_of(module)
    variables, left = names.variables_of(module), set()
    assert set(variables.values()) <= set(options())
    for text in (text for path in files_of(module) for text in messages_in(path)):
        shown = names.with_variables(text.replace("%s", "x"), module, spec)
        shown = shown.replace("aether_app_access: api_key", "a value")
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


def read_in(path, module, text):
    return names.for_reader({"msg": text}, module, spec_of(module), str(path))["msg"]


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("Give check_path to ask it.", "Give aether_check_path to ask it."),
        ("No room. (allow_starting: true) [starting]", "No room. (-e aether_allow_starting=true)"),
        ("Set 'api_key' or AETHER_API_KEY.", "Set aether_api_key or AETHER_API_KEY."),
        ("Option 'cluster_secret' needs it.", "aether_cluster_secret needs it."),
        ("/a/check_path has tls.cluster_secret, aether_app_access: api_key [api_key]", ""),
    ],
)
def test_a_play_names_the_variable_and_a_task_of_the_user_the_option(tmp_path, text, shown):
    in_play = read_in(ROOT / "playbooks", "aether_deploy", text)
    assert in_play.startswith(shown or text)
    assert read_in(tmp_path, "aether_deploy", text) == text


@pytest.mark.parametrize(
    ("module", "text", "shown"),
    [
        ("aether_state", "Set aether_state_overwrite=true.", "Set overwrite: true."),
        ("aether_state", "Lost. (aether_state_allow=counts)", "Lost. (allow: counts)"),
        ("aether_deploy", "Name its folder in aether_jars.", "Name its folder in 'jars'."),
        ("_aether_plan_info", "Name it: -e aether_remove=ID.", "Name it: remove: ID."),
        ("_aether_plan_info", "Run remove_node -e aether_remove=n4 -e aether_purge=true.", ""),
        ("_aether_plan_info", "Raise aether_heap.", ""),
    ],
)
def test_a_task_of_the_user_gets_no_variable_that_only_a_play_reads(tmp_path, module, text, shown):
    assert read_in(tmp_path, module, text) == (shown or text)


def test_tables_and_plans_of_a_play_name_variables_too():
    def result(name):
        text = "Set %s." % name
        plan = {"summary": [text], "refusals": [{"code": "ca_path", "sentence": text}]}
        return {"table": [text], "plan": plan}

    spec, place = spec_of("aether_info"), str(ROOT / "playbooks")
    shown = names.for_reader(result("'ca_path'"), "aether_info", spec, place)
    assert shown == result("aether_ca_path")


def test_a_refused_key_names_the_variable_except_in_a_task_of_the_user(tmp_path):
    advice = "Set aether_api_key or AETHER_API_KEY."
    assert read_in(ROOT / "playbooks", "aether_info", advice) == advice
    assert read_in(tmp_path, "aether_info", advice) == "Set 'api_key' or AETHER_API_KEY."
