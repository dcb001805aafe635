# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What role aether_monitoring puts onto a host: the exporter, and the alert rules."""

from __future__ import annotations

import importlib
import re
import subprocess
import sys
from pathlib import Path

from ansible.module_utils.common.yaml import yaml_dump, yaml_load
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.alert_rules import (
    alert_rules,
)

from support.hosts import programs

ROOT = Path(__file__).resolve().parents[3]
CASES = sorted((ROOT / "tests" / "monitoring").glob("*_test.yml"))


def rules(**changed):
    """The text of the alert rules with the role's defaults, or what differs from them."""
    return alert_rules(changed)["text"]


def lay_out(folder):
    """The exporter's folder as on a host; its path."""
    return programs.lay_out(folder, "aether_monitoring", "aether_exporter.py")


def load(folder):
    """The exporter's package, with what lies beside it there."""
    programs.lay_out_compiled(folder, "aether_monitoring", "aether_exporter.py")
    sys.path.insert(0, str(folder))
    importlib.import_module("exporter.watcher")
    return sys.modules["exporter"]


def check_rules(promtool, folder):
    """What promtool has against the rules, and against what they do in tests/monitoring."""
    text = rules()
    (folder / "aether_rules.yml").write_text(text, encoding="utf-8")
    groups = yaml_load(text)["groups"]
    cases = [name for path in CASES for name in _split(path, groups, folder)]
    said = []
    for words in (
        ("check", "rules", "--lint-fatal", "aether_rules.yml"),
        ("test", "rules", *cases),
    ):
        done = subprocess.run([promtool, *words], cwd=folder, capture_output=True, text=True)
        said += [done.stdout + done.stderr] if done.returncode else []
    return said


def _split(path, groups, folder):
    """Give each case a file with only the rules that it names. All rules take ten times as long."""
    document = yaml_load(path.read_text(encoding="utf-8"))
    for number, case in enumerate(document["tests"]):
        named = set(re.findall(r"Aether\w+", str(case)))
        own = [rule for group in groups for rule in group["rules"] if rule["alert"] in named]
        assert {rule["alert"] for rule in own} == named, case["name"]
        rules_name = f"{path.stem}_{number}_rules.yml"
        case_name = f"{path.stem}_{number}.yml"
        own_rules = {"groups": [{"name": "aether", "rules": own}]}
        own_case = {**document, "rule_files": [rules_name], "tests": [case]}
        (folder / rules_name).write_text(yaml_dump(own_rules), encoding="utf-8")
        (folder / case_name).write_text(yaml_dump(own_case), encoding="utf-8")
        yield case_name


def check_configuration(promtool, folder):
    """The same of the two configurations that the role writes."""
    said = []
    for kind in ("managed", "files"):
        given = {
            "rules_path": str(folder / "aether_rules.yml"),
            "alertmanagers": ["a1:9093"],
            "prometheus": kind,
        }
        for file in alert_rules(
            {"aether_monitoring_" + name: value for name, value in given.items()}
        )["files"]:
            path = folder / Path(file["dest"]).name
            path.write_text(file["content"], encoding="utf-8")
            done = subprocess.run(
                [promtool, *file["check"].split(), path], cwd=folder, capture_output=True, text=True
            )
            said += [done.stdout + done.stderr] if done.returncode else []
    return said
