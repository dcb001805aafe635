# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compiling the admission adapter, with a stand-in for Java."""

from __future__ import annotations

from functools import partial
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.adapter import (
    SERVICE,
    compile_adapter,
    compiled_source,
)


def java(words, errors="", modules="java.base@25\njdk.compiler@25\n"):
    if "--list-modules" in words:
        return 0, modules, ""
    if errors:
        return 1, "", errors
    for name in ("OwnHosts.class", "OwnHosts$1.class"):
        Path(words[words.index("-d") + 1], name).write_bytes(Path(words[-1]).read_bytes())
    return 0, "", ""


def test_the_adapter_lies_beside_its_jar(tmp_path):
    assert compiled_source(tmp_path) == ""
    compile_adapter(java, "java", tmp_path, "first")
    compile_adapter(java, "java", tmp_path, "second")
    assert compiled_source(tmp_path) == "second"
    assert (tmp_path / "admission/OwnHosts.class").read_text() == "second"
    assert (tmp_path / "admission/OwnHosts$1.class").read_text() == "second"
    assert (tmp_path / "admission" / SERVICE).read_text() == "OwnHosts\n"
    assert [path.name for path in tmp_path.iterdir()] == ["admission"]


@pytest.mark.parametrize(
    ("fault", "message"),
    [
        ({"errors": "error: cannot find symbol\nmore"}, "does not compile .* cannot find symbol$"),
        ({"errors": "no such module", "modules": "java.base@25\n"}, "Install a JDK"),
    ],
)
def test_a_failure_names_its_cause_and_keeps_the_previous_adapter(tmp_path, fault, message):
    compile_adapter(java, "java", tmp_path, "first")
    with pytest.raises(AetherError, match=message) as raised:
        compile_adapter(partial(java, **fault), "java", tmp_path, "second")
    assert raised.value.kind == "no_adapter"
    assert compiled_source(tmp_path) == "first"
    assert [path.name for path in tmp_path.iterdir()] == ["admission"]
