# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the roles tell of themselves is what their argument specs have."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from tables import BEGIN

ROOT = Path(__file__).resolve().parents[2]

ROLES = [path.parent for path in sorted(ROOT.glob("roles/*/defaults"))]


@pytest.mark.parametrize("role", ROLES, ids=lambda path: path.name)
def test_a_readme_has_a_table_of_variables(role):
    written = (role / "README.md").read_text(encoding="utf-8")
    assert BEGIN in written


@pytest.mark.parametrize("meta", sorted(ROOT.glob("roles/*/meta")), ids=lambda p: p.parent.name)
def test_galaxy_gets_the_description_of_a_role(meta):
    info, specs = (
        yaml.safe_load((meta / name).read_text(encoding="utf-8"))
        for name in ("main.yml", "argument_specs.yml")
    )
    described = specs["argument_specs"]["main"]["short_description"]
    assert info["galaxy_info"]["description"] == described
