# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Units that others have written, and the process of their node."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.adopt.foreign_node import (
    local_repository,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.adopt.foreign_unit import (
    ForeignUnit,
    quoted,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.belonging import (
    node_id_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.service import end
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.process import Process

PATH = "/etc/systemd/system/shop.service"
UNIT = """\
[Unit]
After=network.target
[Service]
Environment="A=b c" D=e
ExecStart=/usr/bin/env java $OPTIONS \\
# a comment between continued lines
    -jar node.jar
Restart=always
"""


def lost(unit="", **drop_ins):
    texts = {"%s.d/%s.conf" % (PATH, name): text for name, text in drop_ins.items()}
    return [quoted(line) for line in ForeignUnit("shop", {PATH: UNIT + unit, **texts}).lost()]


def test_a_usual_unit_loses_nothing():
    assert lost("LimitNOFILE=65536\nEnvironmentFile=-/etc/default/shop\n") == []
    assert ForeignUnit("shop", {PATH: UNIT}).variables() == ["A", "D"]


@pytest.mark.parametrize(
    "line",
    [
        "ExecStartPre=/opt/shop/prepare",
        "ExecStart=/opt/shop/start.sh",
        "Type=forking",
        "LimitNOFILE=65537",
        "Requires=postgresql.service",
        "StandardOutput=append:/var/log/shop.log",
        "no setting",
    ],
)
def test_what_would_be_lost_is_named_with_its_line(line):
    assert lost(line) == ["%s, line 9: %s" % (PATH, line)]


def test_a_line_is_shown_without_its_secrets():
    assert "geheim" not in lost("ExecStartPre=/opt/shop/prepare --password=geheim")[0]


def test_a_drop_in_stays_unless_it_would_overrule_the_inventory():
    assert lost(limits="[Service]\nMemoryMax=1G\n", java="ExecStart=\nExecStart=java -jar x") == []
    assert lost(both="User=shop\nMemoryMax=1G\n") == [PATH + ".d/both.conf, line 2: MemoryMax=1G"]
    shared = "/etc/systemd/system/service.d/all.conf"
    texts = {PATH + ".d/a.conf": "User=a", PATH + ".d/b.conf": "Nice=1", shared: "Environment=A=b"}
    assert ForeignUnit("shop", texts).leaving == [PATH + ".d/a.conf"]


def test_a_variable_in_a_unit_is_no_id():
    assert node_id_of("java --node-id=${HOSTNAME} --port=1") == ""


@pytest.mark.parametrize(
    ("settings", "folder"),
    [
        ("<localRepository> ~/jars </localRepository>", "/h/jars"),
        ("<localRepository>${user.home}/r</localRepository>", "/h/r"),
        ("<!-- <localRepository>/path</localRepository> -->", ""),
    ],
)
def test_the_repository_that_maven_names(settings, folder):
    assert local_repository(settings, "/h") == folder


def test_only_the_process_that_was_read_is_ended():
    with subprocess.Popen(["sleep", "30"]) as child:
        identity = Process(child.pid).identity
        end(identity + "0")  # the same number, and another start
        assert child.poll() is None
        end(identity)
        assert child.poll() == -15
