# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A removal deletes the secrets that the collection has written, and nothing else."""

from __future__ import annotations

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed import secret_files
from ansible_collections.pragmatica.aether.plugins.module_utils.host.installed.running import (
    text_of,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.shared_file import (
    with_lines,
)
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system.unit import MARK
from ansible_collections.pragmatica.aether.plugins.plugin_utils.render.node_files import NodeFiles

SECRET = "hush-0123456789abcdef"
DATABASE = {"async_url": "postgresql://db/shop", "username": "shop", "password": SECRET}
FENCE = "units/aether.service.d/replaced.conf"


@pytest.fixture(autouse=True)
def units_in_the_folder(host, monkeypatch):
    monkeypatch.setattr(secret_files, "UNIT", str(host.root / "units/%s.service"))
    monkeypatch.setattr(secret_files, "IN_MEMORY", [str(host.root / "%s.former")])


def install(host, **variables):
    given = {f"aether_{name}": value for name, value in variables.items()}
    node = NodeFiles(
        {"aether_cluster_secret": "s" * 16, **given, "aether_config_dir": str(host.root / "etc")}
    )
    host.write("units/aether.service", node.unit())
    for file in node.files():
        if file["path"].startswith(str(host.root)) and text_of(file):
            text = with_lines("", text_of(file)) if file.get("shared") else text_of(file)
            host.write(file["path"], text)
            (host.root / file["path"]).chmod(int(file["mode"], 8))


def with_secret(host):
    return [path for path in host.files() if SECRET in (host.root / path).read_text()]


@pytest.mark.parametrize(
    "variables",
    [
        {"api_keys": [{"key": SECRET, "name": "ops", "role": "ADMIN"}]},
        {"tls": True, "cluster_secret": SECRET},
        {"config": {"database": DATABASE}},
        {"config": {"app": {"payment_key": SECRET}}},
        {"config": {"app": {"passphrase": SECRET}}},
        {"extra_env": {"SMTP": SECRET}},
        {"java_options": [f"-Dmail.password={SECRET}"]},
    ],
)
def test_no_file_keeps_a_secret(host, variables):
    install(host, **variables)
    written = with_secret(host)
    host.write("aether.former", SECRET)
    assert secret_files.remove_secrets("aether", is_dry_run=True)
    assert len(with_secret(host)) == len(written) + 1 > 1
    assert secret_files.remove_secrets("aether", is_dry_run=False)
    assert with_secret(host) == []
    assert FENCE in host.files()
    assert secret_files.secret_files("aether") == {}


def test_a_node_without_secrets_stays_as_it_is(host):
    install(host)
    secret_files.remove_secrets("aether", is_dry_run=False)
    before = host.files()
    assert secret_files.remove_secrets("aether", is_dry_run=False) == []
    assert host.files() == before


def test_what_the_administrator_has_written_stays(host):
    install(host)
    host.write("etc/aether.env", with_lines("MINE=1\n", f'OWN="{SECRET}"\n'))
    host.write("etc/secrets.env", "TOKEN=mine")
    host.write("etc/node.key", "mine")
    written = [f"{host.root}/etc/{name}" for name in ("cluster-secret", "api-keys", "aether.env")]
    assert secret_files.remove_secrets("aether", False) == written
    assert (host.root / "etc/aether.env").read_text() == "MINE=1\n"


def test_a_keeper_loses_its_secrets(host):
    lines = [
        MARK,
        f"EnvironmentFile=-{host.root}/keeper/secrets.env",
        "ExecStart=python3 /opt/aether-keeper/aether_keeper.py keeper.json",
    ]
    host.write("units/keeper.service", "\n".join(lines))
    host.write("keeper/secrets.env", f'AETHER_API_KEY="{SECRET}"\n')
    secret_files.remove_secrets("keeper", is_dry_run=False)
    assert host.files() == ["units/keeper.service"]
