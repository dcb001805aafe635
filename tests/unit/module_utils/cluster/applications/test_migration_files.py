# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which names of migrations Aether runs, refuses and ignores."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.cluster.applications.migration_files import (  # noqa: E501
    by_database,
    misnamed,
)

FIRST = "schema/V001__init.sql"


@pytest.mark.parametrize(
    "path, words",
    [
        ("schema/V002_add.sql", "would refuse"),
        ("schema/v002__add.sql", "would refuse"),
        ("schema/V1.1__add.sql", "would refuse"),
        ("schema/V1_1__add.sql", "would refuse"),
        ("schema/002__add.sql", "would refuse"),
        ("schema/V002__.sql", "would refuse"),
        ("schema/V__add.sql", "would refuse"),
        ("schema/R_views.sql", "would refuse"),
        ("schema/._V002__add.sql", "would refuse"),
        ("schema/stock/old/seed.sql", "would refuse"),
        ("schema/V20260131120000__add.sql", "2147483647 at most"),
        ("schema/V002__add.SQL", "would ignore"),
        ("schema/V002__add.sql.txt", "would ignore"),
        ("schema/V002__add", "would ignore"),
        ("Schema/V002__add.sql", "would ignore"),
        ("db/migration/V002__add.sql", "would ignore"),
        ("schema/V001__other_branch.sql", "the same number"),
        ("schema/V1__init.sql", "the same number"),
    ],
)
def test_a_wrong_name_is_named(path, words):
    [mistake] = misnamed([FIRST, path])
    assert path in mistake and words in mistake


def test_valid_names_and_other_files_pass():
    names = ["R__views.sql", "U001__init.sql", "B001__old.sql", "V0__a b.sql", "stock/V1__a.sql"]
    others = ["", "stock/", "README.md", ".gitkeep"]
    paths = [f"schema/{name}" for name in names + others]
    assert misnamed([FIRST, "META-INF/blueprint.toml", *paths]) == []


def test_deeper_folders_belong_to_the_database_of_the_first():
    checksums = {"schema/stock/2026/V1__a.sql": 7, "schema/stock/2027/V01__b.sql": 8}
    assert by_database(checksums) == {"database.stock": {"V1__a.sql": 7, "V01__b.sql": 8}}
    assert "the same number" in misnamed(checksums)[0]
