# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A variable is declared once, and what repeats it is generated."""

import shutil

import pytest
from generated import outdated
from role_specs import STEP_HEADING, role_files
from tables import ROLES

NEW = "aether_new:\n        type: int\n        default: 7\n        description: New.\n"
OF_A_STEP = {"aether_roll/defaults/main.yml"}


def outdated_after(tmp_path, old, new):
    """Name the files that follow a change of aether_roll's spec."""
    roles = shutil.copytree(ROLES, tmp_path / "roles", ignore=shutil.ignore_patterns("files"))
    spec = roles / "aether_roll/meta/argument_specs.yml"
    spec.write_text(spec.read_text().replace(old, new))
    return {str(path.relative_to(roles)) for path in outdated(role_files(roles))}


def test_the_generated_specs_and_defaults_are_current():
    assert list(outdated(role_files(ROLES))) == [], "run bin/docs --update"


def test_a_setting_of_a_node_reaches_each_role_that_writes_its_files(tmp_path):
    changed = outdated_after(tmp_path, STEP_HEADING, f"{NEW}      {STEP_HEADING}")
    assert changed == {*OF_A_STEP, "aether_service/meta/argument_specs.yml"}


def test_an_option_of_a_step_is_no_setting_of_a_node(tmp_path):
    assert outdated_after(tmp_path, "aether_purge:", f"{NEW}      aether_purge:") == OF_A_STEP


def test_another_default_reaches_each_role_that_shares_it(tmp_path):
    assert outdated_after(tmp_path, "default: 512m", "default: 1g") == {
        "aether_preflight/defaults/main.yml",
        "aether_preflight/meta/argument_specs.yml",
        "aether_roll/defaults/main.yml",
    }


def test_a_second_declaration_is_refused(tmp_path):
    with pytest.raises(ValueError, match="aether_roll declares aether_jar a second time"):
        outdated_after(tmp_path, "aether_purge:", "aether_jar:")
