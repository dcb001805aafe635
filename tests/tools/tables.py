# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tables of variables, made from the roles' argument specs: in their READMEs and in the manual."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml
from role_specs import by_hand

ROLES = Path(__file__).resolve().parents[2] / "roles"
COLUMNS = ("variable", "meaning")
BEGIN, END = "<!-- variables: made by bin/docs -->\n", "<!-- end of variables -->\n"
VARIABLES_HEAD = """# Variables

<!-- Made by bin/docs from the roles' argument specs and meta/variables.yml. -->

Set them wherever Ansible takes variables. Its precedence holds, with these limits:

* A parameter belongs to one role, so put what several roles need into the play's `vars`. A role
  refuses a setting that the plan or the node would miss, and warns of others. Directly beside
  `role:`, Ansible takes only the variables in that role's README.
* With `serial`, a `set_fact` has not reached the later hosts when the first one plans. That is
  refused: use an earlier play.
* The playbooks choose their hosts by an `aether_group` from `-e` or from the `vars` of the import.
* An `ansible_host` of a play does not count for peer lists. Use `aether_address` there.

An empty value or `omit` means that the variable is not set. Relative paths on the controller begin
in the working directory. A file that is not there is looked for in `files` beside your playbook or
role, and then directly beside it.

## Nodes and clusters

All roles share these variables. Playbooks and roles check them before they change anything.
Each role's README lists its own.

"""


def described(name: str, option: Mapping[str, Any]) -> tuple[str, str]:
    """A variable as a row of ``COLUMNS``. ``option``: as in an argument spec."""
    default, choices = option.get("default"), option.get("choices")
    kind = option.get("type", "str") + (", required" if option.get("required") else "")
    if default not in (None, "", [], {}):
        shown = str(default).replace("True", "true").replace("False", "false")
        kind += ", default `%s`" % shown
    meaning = marked(option.get("description", ""))
    if choices:
        one = "Any" if option.get("type") == "list" else "One"
        meaning += " %s of %s." % (one, ", ".join("`%s`" % choice for choice in choices))
    return "`%s`<br>%s" % (name, kind), meaning


def marked(text: Any) -> str:
    """Ansible's markup as Markdown's."""
    text = " ".join(text) if isinstance(text, list) else str(text)
    text = re.sub(r"\b(?:C|V|O|RV|M|P|E)\(((?:[^()]|\([^()]*\))*)\)", r"`\1`", text)
    return " ".join(text.split()).replace("|", "\\|")


def table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    lines = ["| %s |" % " | ".join(head), "|%s" % ("---|" * len(head))]
    lines.extend("| %s |" % " | ".join(row) for row in rows)
    return "\n".join(lines) + "\n"


def readme(role: Path) -> str:
    """The README of a role, with today's table in it."""
    text = (role / "README.md").read_text(encoding="utf-8")
    spec = yaml.safe_load((role / "meta" / "argument_specs.yml").read_text(encoding="utf-8"))
    options = spec["argument_specs"]["main"].get("options", {})
    before, begin, rest = text.partition(BEGIN)
    if not begin:
        return text
    rows = [described(name, option) for name, option in options.items()]
    return before + begin + table(COLUMNS, rows) + END + rest.partition(END)[2]


def role_variables() -> list[tuple[str, str]]:
    """A row for every variable that a role declares."""
    options: dict[str, Mapping[str, Any]] = {}
    for path in ROLES.glob("*/meta/argument_specs.yml"):
        spec = yaml.safe_load(by_hand(path.read_text(encoding="utf-8")))
        for entry in spec["argument_specs"].values():
            options.update(entry.get("options") or {})
    return [described(name, option) for name, option in sorted(options.items())]


def variables_page() -> str:
    """The variables of the roles, then those that only plays read."""
    sections = [VARIABLES_HEAD + table(COLUMNS, role_variables())]
    of_plays = (ROLES.parent / "meta" / "variables.yml").read_text(encoding="utf-8")
    for play, options in yaml.safe_load(of_plays).items():
        title = "Every playbook" if play == "every play" else f"The playbook `{play}`"
        rows = [described(name, option) for name, option in options.items()]
        sections.append(f"## {title}\n\n{table(COLUMNS, rows)}")
    return "\n".join(sections)
