# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is written into units and environment files is read as it was."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.systemd import (
    arguments,
    environment_lines,
    plain_value,
)
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

ROLE = Path(__file__).resolve().parents[5] / "roles" / "aether_roll"
ANALYZE = shutil.which("systemd-analyze")
# Characters with a meaning for systemd are as likely as all others together.
TEXT = st.text(
    st.one_of(st.sampled_from("%$\\\"' ;{}#x-@\t\n"), st.characters(codec="utf-8")),
    min_size=1,
    max_size=12,
)


def written(words):
    """The command line, or None where a word is refused."""
    try:
        return "/bin/true" + arguments(words)
    except ValueError:
        assert not all(word.isprintable() for word in words)
        return None


@pytest.mark.lengthy
@pytest.mark.skipif(not ANALYZE, reason="systemd-analyze is not installed")
@settings(
    max_examples=5, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture]
)
@given(st.lists(st.lists(TEXT, max_size=4), min_size=100, max_size=100))
def test_systemd_itself_reads_arguments_as_they_were_given(tmp_path, commands):
    """It shows them in the syntax of a shell, with each $ still doubled."""
    lines = {written(words): ["/bin/true", *words] for words in commands}
    lines.pop(None, None)
    unit = tmp_path / "some.service"
    unit.write_text(
        "[Service]\nType=oneshot\n" + "".join("ExecStart=%s\n" % line for line in lines),
        encoding="utf-8",
    )
    environ = dict(os.environ, SYSTEMD_LOG_LEVEL="debug", LC_ALL="C.UTF-8")
    done = subprocess.run(
        [ANALYZE, "verify", "--man=no", str(unit)],
        env=environ,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=60,
    )
    shown = re.findall(r"^\s*Command Line: (/bin/true.*)$", done.stdout, re.M)
    read = [
        [re.sub(r"\\([$`])", r"\1", word).replace("$$", "$") for word in shlex.split(line)]
        for line in shown
    ]
    assert read == list(lines.values())


@given(st.dictionaries(st.from_regex(r"[A-Z_][A-Z0-9_]{0,5}", fullmatch=True), TEXT, max_size=4))
def test_variables_are_read_as_they_were_given(variables):
    try:
        lines = environment_lines(variables).splitlines()
    except ValueError as error:
        assert not all(value.isprintable() for value in variables.values())
        text = "The environment variable %s has a line break or another control character."
        assert str(error) in [text % name + " Remove it." for name in variables], "and no value"
        return
    read = dict(re.fullmatch(r'(\w+)="((?:\\["\\]|[^"\\])*)"', line).groups() for line in lines)
    assert {name: re.sub(r"\\(.)", r"\1", value) for name, value in read.items()} == variables


@pytest.mark.parametrize("name", ["", "1A", "A B", "A=B", "A\nExecStart", "PATH\n"])
def test_names_that_systemd_would_ignore_are_refused(name):
    with pytest.raises(ValueError, match="is no name of an environment variable"):
        environment_lines({name: "x"})


@pytest.mark.parametrize(
    "value",
    [
        "",
        "/var/lib/a b",
        "/var/lib/x\n",
        "/x\nExecStartPre=/bin/sh",
        "%h",
        "$HOME",
        "+/usr/bin/java",
        "-java",
        "a'b",
        'a"b',
        "a\\b",
    ],
)
def test_what_cannot_stand_anywhere_in_a_unit_is_refused(value):
    with pytest.raises(ValueError, match="aether_data_dir is"):
        plain_value(value, "aether_data_dir")
    assert plain_value("/var/lib/aether-2", "aether_data_dir") == "/var/lib/aether-2"


def test_usual_arguments_need_no_quotes():
    words = [
        "java",
        "-Xmx512m",
        "-XX:+UseZGC",
        "-jar",
        "/opt/aether/current/aether-node.jar",
        "--peers=n1:192.0.2.1:8090,n2:192.0.2.2:8090",
    ]
    assert arguments(words) == " " + " ".join(words)
