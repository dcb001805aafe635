# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Only plugin_utils/ansible_compat uses private parts of Ansible."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
# What Ansible's guide for plugins, or its own plugins, import.
PUBLIC_IMPORTS = (
    "ansible.constants",
    "ansible.context",
    "ansible.errors.",
    "ansible.module_utils.",
    "ansible.parsing.splitter.parse_kv",
    "ansible.plugins.action.ActionBase",
    "ansible.plugins.callback.",
    "ansible.plugins.loader.lookup_loader",
    "ansible.plugins.loader.test_loader",
    "ansible.plugins.lookup.LookupBase",
    "ansible.release.",
    "ansible.template.Templar",
    "ansible.utils.display.Display",
    "ansible.utils.vars.merge_hash",
)
# What the base classes of plugins have for their subclasses.
INHERITED = {"_connection", "_display", "_execute_module", "_find_needle", "_task", "_templar"}
INHERITED |= {"_verbosity"}  # of AnsibleModule
OF_PYTHON = {"_asdict", "_current_frames", "_exit", "_fields", "_replace"}
ONLY_IN_SOME_CORES = {"_host", "_result", "_workers"}
PRIVATE_OPTIONS = {"_async_dir"}  # of modules; only their answer shows whether they know one
WITHOUT_UNDERSCORE = {"raw_get", "exec_command", "dump_attrs", "get_variable_manager", "get_vars"}


def defined_in(source):
    """The names of methods and attributes that this code makes."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.FunctionDef):
            yield node.name
        elif isinstance(node, (ast.Name, ast.Attribute)) and isinstance(node.ctx, ast.Store):
            yield ast.unparse(node).removeprefix("self.")


def private_uses(source, own=frozenset()):
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            package = "%s." % node.module if isinstance(node, ast.ImportFrom) else ""
            for name in (package + alias.name for alias in node.names):
                is_public = name.startswith(PUBLIC_IMPORTS) and "._" not in name.replace(".__", ".")
                if name.startswith("ansible.") and not is_public:
                    yield name
        elif isinstance(node, ast.Attribute) and is_private(node.attr):
            if ast.unparse(node.value) != "self" or node.attr not in INHERITED | own:
                yield node.attr
        elif isinstance(node, ast.Call) and ast.unparse(node.func) in ("getattr", "hasattr"):
            yield from filter(is_private, [ast.unparse(node.args[1]).strip("'")])
        elif isinstance(node, ast.Constant) and node.value in PRIVATE_OPTIONS:
            yield node.value


def is_private(name):
    is_marked = name.startswith("_") and not name.startswith("__") and name not in OF_PYTHON
    return is_marked or name in WITHOUT_UNDERSCORE


def test_no_other_file_uses_private_parts():
    files = [*ROOT.glob("plugins/**/*.py"), *ROOT.glob("playbooks/**/*.py")]
    outside = [file for file in files if not {"ansible_compat", "module_utils"} & set(file.parts)]
    sources = {file: file.read_text(encoding="utf-8") for file in outside}
    own = {name for source in sources.values() for name in defined_in(source)}
    found = [(file.name, name) for file in outside for name in private_uses(sources[file], own)]
    assert outside and found == []


def test_a_run_checks_each_private_name_before_it_is_used():
    folder = ROOT / "plugins/plugin_utils/ansible_compat"
    sources = {file.name: file.read_text(encoding="utf-8") for file in folder.glob("*.py")}
    checked = re.findall(r"\w+", sources.pop("support.py"))
    used = {name for text in sources.values() for name in private_uses(text, {*defined_in(text)})}
    attributes = {name for name in used if not name.startswith("ansible.")}
    assert attributes.difference(checked, INHERITED, PRIVATE_OPTIONS) == ONLY_IN_SOME_CORES


@pytest.mark.parametrize(
    "source",
    [
        "from ansible.executor.process.worker import WorkerProcess",
        "from ansible.module_utils._internal import x",
        "self._low_level_execute_command('true')",
        "self._task._uuid",
        "action._task",
        "getattr(hostvars, '_loader')",
        "hostvars.raw_get(host)",
        "{'_async_dir': folder}",
    ],
)
def test_each_kind_of_use_is_found(source):
    assert list(private_uses(source))
