# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Folders to which a node that was installed by hand may write."""

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.adopt.foreign_unit import (
    ForeignUnit,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import output_folders

OWNER = 990


@pytest.mark.parametrize(
    ("setting", "user", "counts"),
    [
        ("-XX:HeapDumpPath={}", 0, True),
        ("-XX:ErrorFile={}/hs_err_%p.log", 0, True),
        ("-Xlog:gc*:file={}/present:time:filecount=5", 0, True),
        ("-XX:StartFlightRecording=dumponexit=true,filename={}/node.jfr", 0, True),
        ("-Djava.io.tmpdir={}/", 0, True),
        ("-Dshop.exports={}", OWNER, True),
        ("AUDIT_LOG={}/audit.log", OWNER, True),
        ('spool = "{}"', OWNER, True),
        ("-Dshop.templates={}", OWNER + 1, False),
        ("-Dlogback.configurationFile={}/present", OWNER, False),
        ("-Dmaven.repo.local={}", OWNER, False),
        ("JAVA_HOME={}", OWNER, False),
        ('# spool = "{}"', OWNER, False),
    ],
)
def test_settings_that_name_a_folder_for_output(tmp_path, monkeypatch, setting, user, counts):
    monkeypatch.setattr(output_folders, "owner_of", lambda _path: OWNER)
    (tmp_path / "present").touch()
    folders = output_folders.output_folders([setting.format(tmp_path)], user)
    assert folders == ({str(tmp_path)} if counts else set())


def test_a_drop_in_opens_only_the_folders_that_it_names():
    text = '[Service]\nReadWritePaths=-/srv/a "/srv/b c"\nLogsDirectory=shop\n'
    unit = ForeignUnit("shop", {"/etc/systemd/system/shop.service.d/paths.conf": text})
    assert unit.opened_folders() == ["/srv/a", "/srv/b c", "/var/log/shop"]
