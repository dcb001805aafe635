# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values of the inventory arrive unchanged, or are refused."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.inventory.variables import typed


@pytest.mark.parametrize("name", ["aether_java_options", "aether_rehearsal_java_options"])
@pytest.mark.parametrize(
    "option",
    [r"-Dre=\d+\.\d+", '-Dj={"a":"b"}', "-Dpassword=Pa'ssw'0rd", "-Df=name='x'", r"-Dp=a\\b"],
)
def test_an_option_is_exact_in_a_list_and_refused_in_a_string(name, option):
    assert typed(name, [option]) == [option]
    for value in (option, [f"-ea {option}"]):
        with pytest.raises(ValueError, match="Write a list"):
            typed(name, value)


@pytest.mark.parametrize(
    ("value", "options"),
    [
        ('-Dtitle="My shop" -ea', ["-Dtitle=My shop", "-ea"]),
        ("""'-Dj={"a": "b"}'""", ['-Dj={"a": "b"}']),
        (r'"-Dre=\d+ x"', [r"-Dre=\d+ x"]),
        ("-XX:OnError='kill -9 %p'", ["-XX:OnError=kill -9 %p"]),
        ('-javaagent:"/opt/my agent.jar"', ["-javaagent:/opt/my agent.jar"]),
        (["-Dpassword=abc "], ["-Dpassword=abc "]),
        (["-XX:MaxRAMPercentage=50 "], ["-XX:MaxRAMPercentage=50"]),
    ],
)
def test_quotes_keep_an_option_together(value, options):
    assert typed("aether_java_options", value) == options


@pytest.mark.parametrize("name", ["aether_extra_env", "aether_check_headers"])
def test_values_of_a_dictionary_are_strings(name):
    given = {"EMPTY": None, "FLAG": True, "PORT": 80, "WORD": " None "}
    assert typed(name, given) == {"EMPTY": "", "FLAG": "true", "PORT": "80", "WORD": " None "}
    for structure in ([1, 2], {"a": 1}):
        with pytest.raises(ValueError, match="LIST is a list or a dictionary"):
            typed(name, {"LIST": structure})


@pytest.mark.parametrize("name", ["aether_jars", "aether_blueprint_files"])
def test_a_path_keeps_its_blanks(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for folder in ("a", "b", "c,d"):
        (tmp_path / folder).mkdir()
    assert typed(name, "/srv/My Project/target") == ["/srv/My Project/target"]
    assert typed(name, "My Project, a") == ["My Project", "a"]
    assert typed(name, "c,d") == ["c,d"]
    assert typed(name, "a b") == typed(name, "[a, b]") == ["a", "b"]
    (tmp_path / "a b").mkdir()
    assert typed(name, "a b") == ["a b"]


@pytest.mark.parametrize(
    ("name", "path"),
    [
        ("aether_keeper_python", "/opt/my python/bin/python3"),
        ("aether_lock_path", "/run/my lock"),
        ("aether_monitoring_dir", "/opt/100%"),
        ("aether_state_copy", "/var/tmp"),
        ("aether_state_copy", "~/copies"),
    ],
)
def test_a_path_that_a_service_cannot_use_is_refused(name, path):
    with pytest.raises(ValueError, match="Use "):
        typed(name, path)
