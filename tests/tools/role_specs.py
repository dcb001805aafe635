# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Generates what roles repeat: variables that another role declares, and plain defaults.

A variable is declared in the argument spec of one role. What stands between the two markers in a
spec or in a file of defaults is made from these declarations.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path

import yaml

BEGIN = "# Made by bin/docs --update from the declarations in roles/*/meta. Do not edit.\n"
END = "# End of the generated part.\n"
GENERATED = re.compile(f"^( *){re.escape(BEGIN)}.*?{re.escape(END)}", re.M | re.S)
DECLARATION = re.compile(r"^ {6}(aether_\w+):(?: &\w+)?\n((?: {8}.*\n|\n(?= {8}))+)", re.M)
# In the spec of aether_roll, the settings of a node end with this comment.
STEP_HEADING = "# How a step is done."
AS_IN_ROLL = "&as_in_roll\n        type: raw\n        description: See role C(aether_roll)."

# Role -> the variables of other roles that it reads, without aether_.
SHARED = {
    "aether_install": "java user user_group install_dir config_dir data_dir service_name",
    "aether_preflight": """node_id cluster_port management_port app_http_port environment
        heap gc java java_version java_install java_package jar jar_url jar_sha256 user user_group
        install_dir config_dir data_dir service_name""",
    "aether_tls": "node_id user user_group config_dir",
}
# Ansible must let wrong values of these pass, because the role lists them among its findings.
UNTYPED = {
    "aether_preflight": "node_id cluster_port management_port app_http_port environment heap gc",
}


def by_hand(text: str) -> str:
    return GENERATED.sub("", text)


def with_generated(text: str, lines: str) -> str:
    return GENERATED.sub(lambda old: f"{old[1]}{BEGIN}{lines}{old[1]}{END}", text)


def declarations(specs: Mapping[str, str]) -> dict[str, str]:
    """Return the lines that declare each variable. ``specs``: the text of each role's spec."""
    declared: dict[str, str] = {}
    for role, spec in specs.items():
        for name, lines in DECLARATION.findall(by_hand(spec)):
            if name in declared:
                raise ValueError(
                    f"{role} declares {name} a second time. Declare it in one role, and name it"
                    " for the other in SHARED of tests/tools/role_specs.py."
                )
            declared[name] = lines
    return declared


def copies(role: str, declared: Mapping[str, str]) -> str:
    """Return the options that a role shares with others."""
    options = []
    for name in SHARED[role].split():
        lines = declared[f"aether_{name}"]
        if name in UNTYPED.get(role, "").split():
            lines = re.sub(r"(?m)^( {8}type:) \w+", r"\1 raw", lines)
            lines = re.sub(r"(?m)^ {8}choices: \[.*\]\n", "", lines)
        options.append(f"      aether_{name}:\n{lines}")
    return "".join(options)


def references(roll_spec: str) -> str:
    """Return options that only point to those in (a part of) the spec of aether_roll."""
    first, *others = dict(DECLARATION.findall(roll_spec))
    aliases = "".join(f"      {name}: *as_in_roll\n" for name in others)
    return f"      {first}: {AS_IN_ROLL}\n{aliases}"


def plain_defaults(spec: str, defaults: str) -> str:
    """Return the defaults of a spec, except those that the role's ``defaults`` have by hand."""
    computed = yaml.safe_load(by_hand(defaults)) or {}
    options = yaml.safe_load(spec)["argument_specs"]["main"]["options"]
    plain = {
        name: option["default"]
        for name, option in options.items()
        if "default" in option and name not in computed
    }
    return yaml.dump(plain, Dumper=IndentedLists, sort_keys=False)


class IndentedLists(yaml.SafeDumper):
    """Writes lists as ansible-lint demands."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, indentless=False)


def role_files(roles: Path) -> dict[Path, str]:
    """Return the right text of each role's argument spec and defaults."""
    paths = {path.parts[-3]: path for path in sorted(roles.glob("*/meta/argument_specs.yml"))}
    specs = {role: path.read_text(encoding="utf-8") for role, path in paths.items()}
    declared = declarations(specs)
    roll = specs["aether_roll"]
    repeated = {role: copies(role, declared) for role in SHARED}
    repeated["aether_service"] = references(roll[: roll.index(STEP_HEADING)])
    for role, lines in repeated.items():
        specs[role] = with_generated(specs[role], lines)
    files = {paths[role]: spec for role, spec in specs.items()}
    for path in sorted(roles.glob("*/defaults/main.yml")):
        defaults = path.read_text(encoding="utf-8")
        files[path] = with_generated(defaults, plain_defaults(specs[path.parts[-3]], defaults))
    return files
