# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tables of variables, made from the roles' argument specs: in their READMEs and in the manual."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

import yaml
from role_specs import by_hand

ROLES = Path(__file__).resolve().parents[2] / "roles"
TOPICS = Path(__file__).with_name("variable_topics.yml")
COLUMNS = ("variable", "meaning")
BEGIN, END = "<!-- variables: made by bin/docs -->\n", "<!-- end of variables -->\n"
VARIABLES_HEAD = """# Variables

<!-- Made by bin/docs from the argument specs, meta/variables.yml and variable_topics.yml. -->

Put lasting settings into the inventory, and give options for one run with `-e NAME=VALUE`. If you
use the roles in your own play, also read [where to set variables](#where-to-set-variables).
"""
VARIABLES_TAIL = """## Where to set variables

The inventory is the safest place, because all playbooks and roles see it. In your own plays, note
these limits:

* A role parameter is visible only to that role. Put a variable that several roles need into the
  play's `vars`. A role refuses a parameter that the plan or the node would miss, and warns about
  others. Directly beside `role:`, Ansible accepts only the variables that the role's README lists.
* Do not set a variable with `set_fact` in a play that has `serial`. The first host plans for all
  hosts, and the later ones do not have the fact yet, so the role refuses that. Set it in an earlier
  play.
* The collection's playbooks choose their hosts by `aether_group`. For that, it must come from `-e`,
  or from the `vars` of your `import_playbook`.
* The peer lists ignore an `ansible_host` that a play sets. Set `aether_address` there instead.

An empty value or `omit` means that the variable is not set.

A relative path on the controller starts at the working directory. If the file is not there, the
collection looks in the folder `files` beside your playbook or role, and then beside the playbook or
role itself.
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


def declared_variables() -> dict[str, Mapping[str, Any]]:
    """Return the declaration of every variable: those of the roles, then those of the playbooks."""
    options: dict[str, Mapping[str, Any]] = {}
    for path in sorted(ROLES.glob("*/meta/argument_specs.yml")):
        spec = yaml.safe_load(by_hand(path.read_text(encoding="utf-8")))
        for entry in spec["argument_specs"].values():
            options.update(entry.get("options") or {})
    of_playbooks = (ROLES.parent / "meta" / "variables.yml").read_text(encoding="utf-8")
    for of_playbook in yaml.safe_load(of_playbooks).values():
        options.update(of_playbook)
    return options


def by_topic(patterns: Mapping[str, Sequence[str]], names: Sequence[str]) -> dict[str, list[str]]:
    """Return the variables of each topic. Raise ValueError unless each is in exactly one."""
    topics: dict[str, list[str]] = {title: [] for title in patterns}
    problems = []
    for title, of_topic in patterns.items():
        for pattern in of_topic:
            matching = [name for name in names if fnmatchcase(name, pattern)]
            topics[title] += matching
            if not matching:
                problems.append(f"{pattern} is no variable.")
    listings = Counter(name for of_topic in topics.values() for name in of_topic)
    problems += [f"{name} is in no topic." for name in names if not listings[name]]
    problems += [f"{name} is listed more than once." for name in names if listings[name] > 1]
    if problems:
        raise ValueError(f"{' '.join(problems)} Correct tests/tools/{TOPICS.name}.")
    return topics


def variables_page() -> str:
    """Return the manual's page of variables, with a table for each topic."""
    declared = declared_variables()
    topics = yaml.safe_load(TOPICS.read_text(encoding="utf-8"))
    names = by_topic({topic["title"]: topic["variables"] for topic in topics}, list(declared))
    sections = []
    for topic in topics:
        rows = [described(name, declared[name]) for name in names[topic["title"]]]
        sections.append(f"## {topic['title']}\n\n{topic['introduction']}\n\n{table(COLUMNS, rows)}")
    return "\n".join([VARIABLES_HEAD, *sections, VARIABLES_TAIL])
