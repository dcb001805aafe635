# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates and reboots of a host: apt with a repository in a folder, and a mock of dnf."""

import os
import shutil
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.system import (
    packages,
    rebooting,
    runtimes,
)
from support.hosts.modules import call

PACKAGE = "Package: demo\nArchitecture: all\nDescription: demo\n"


@pytest.fixture
def apt(tmp_path, monkeypatch):
    """The root of an apt that reads and writes nothing outside. It has version 1 of a package."""
    if not shutil.which("apt-get"):
        pytest.skip("needs apt")
    for folder in ("etc/apt/apt.conf.d", "var/lib/apt/lists", "var/cache/apt/archives", "mirror"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "status").write_text(f"{PACKAGE}Version: 1\nStatus: install ok installed\n")
    (tmp_path / "apt.conf").write_text(f'Dir "{tmp_path}"; Dir::State::status "{tmp_path}/status";')
    use_source(tmp_path, f"copy:{tmp_path}/mirror")
    monkeypatch.setenv("APT_CONFIG", str(tmp_path / "apt.conf"))
    return tmp_path


def use_source(apt, address):
    (apt / "etc/apt/sources.list").write_text(f"deb [trusted=yes] {address} ./\n")


def publish(apt, version):
    entry = f"{PACKAGE}Version: {version}\nFilename: demo.deb\nSize: 1\nSHA256: {'0' * 64}\n"
    (apt / "mirror/Packages").write_text(entry)


@pytest.mark.parametrize("check_mode", [False, True])
@pytest.mark.parametrize(("version", "has_updates"), [(1, False), (2, True)])
def test_apt_finds_updates_in_fresh_lists(apt, version, has_updates, check_mode):
    publish(apt, version)
    _, result = call("_aether_patching", check_mode, manager="apt")
    assert result["has_updates"] is has_updates
    assert not result["changed"]
    assert any(apt.glob("var/lib/apt/lists/*Packages*")) is not check_mode


def test_a_repository_that_is_gone_is_named(apt):
    use_source(apt, f"file:{apt}/gone")
    code, result = call("_aether_patching", manager="apt")
    assert code == 1
    assert f"{apt}/gone" in result["msg"]


def test_a_package_that_is_gone_fails_the_download(apt):
    publish(apt, 2)
    code, result = call("_aether_patching", manager="apt", state="downloaded")
    assert code == 1
    assert "demo.deb" in result["msg"]


def test_apt_waits_for_its_lock(monkeypatch):
    monkeypatch.setattr(packages, "LOCK_PAUSE", 0)
    outcomes = [(100, "", "E: Could not get lock /var/lib/apt/lists/lock"), (0, "", "")]
    packages.Apt(lambda *_, **__: outcomes.pop(0)).refresh()
    assert outcomes == []


@pytest.fixture
def dnf(tmp_path, monkeypatch):
    """Installs a script as dnf, and returns the file that lists its calls."""
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)

    def install(script):
        (tmp_path / "dnf").write_text(f'#!/bin/sh\necho "$*" >> {tmp_path}/calls\n{script}\n')
        (tmp_path / "dnf").chmod(0o755)
        return tmp_path / "calls"

    return install


@pytest.mark.lengthy
def test_each_wait_ends_except_that_for_the_upgrade_itself(dnf, monkeypatch):
    monkeypatch.setattr(packages, "LONGEST_WAIT", 0.3)
    dnf('case "$*" in *makecache) sleep 60;; *upgrade) sleep 0.4; esac')
    code, result = call("_aether_patching", manager="dnf")
    assert code == 1
    assert "'dnf makecache' has not finished within 0.3 s" in result["msg"]
    monkeypatch.setattr(packages.Dnf, "has_updates", lambda _dnf: True)  # that may take 0.3 s
    assert call("_aether_patching", manager="dnf", state="upgraded", refresh=False)[1]["changed"]


def test_dnf_upgrades_to_the_release_that_is_asked_for(dnf):
    calls = dnf('case "$*" in *latest*check-update) exit 100; esac')
    upgrade = {"manager": "dnf", "state": "upgraded", "refresh": False}
    assert not call("_aether_patching", **upgrade)[1]["changed"]
    assert call("_aether_patching", releasever="latest", **upgrade)[1]["changed"]
    assert calls.read_text().endswith("--releasever=latest upgrade\n")
    assert "--refresh" not in calls.read_text()


@pytest.mark.parametrize(("releasever", "warns"), [("", True), ("latest", False)])
def test_amazon_linux_is_told_of_the_option(dnf, tmp_path, monkeypatch, releasever, warns):
    dnf("")
    warnings = []
    (tmp_path / "os-release").write_text('ID="amzn"\n')
    monkeypatch.setattr(runtimes, "OS_RELEASE", str(tmp_path / "os-release"))
    monkeypatch.setattr("ansible.module_utils.basic.AnsibleModule.warn", warnings.append)
    call("_aether_patching", manager="dnf", releasever=releasever)
    assert ("aether_dnf_releasever" in "".join(warnings)) is warns


@pytest.mark.parametrize(
    ("script", "is_required"),
    [("echo Reboot should not be necessary.", False), ("echo Reboot is required; exit 1", True)],
)
def test_dnf_says_whether_to_reboot(dnf, script, is_required):
    dnf(script)
    _, result = call("_aether_patching", manager="dnf", state="reboot_checked")
    assert result["is_required"] is is_required


@pytest.mark.parametrize(
    ("script", "words"),
    [
        ("echo No such command: needs-restarting >&2; exit 1", "Install dnf-plugins-core"),
        ("echo Unknown argument needs-restarting >&2; exit 2", "dnf5-plugins"),
        ("echo Error: rpmdb open failed >&2; exit 1", "rpmdb open failed"),
    ],
)
def test_an_error_of_dnf_asks_for_no_reboot(dnf, script, words):
    dnf(script)
    code, result = call("_aether_patching", manager="dnf", state="reboot_checked")
    assert code == 1
    assert words in result["msg"]


def test_a_kernel_requires_a_reboot_until_the_next_boot(tmp_path, monkeypatch):
    monkeypatch.setattr(rebooting, "KERNELS", str(tmp_path / "vmlinuz-*"))
    monkeypatch.setattr(rebooting, "FLAG", str(tmp_path / "flag"))
    (tmp_path / "vmlinuz-6.12").touch()
    os.utime(tmp_path / "vmlinuz-6.12", (0, 0))
    assert rebooting.debian_requires_reboot()
    monkeypatch.setattr(rebooting.Process, "started", time.time() + 1)
    assert not rebooting.debian_requires_reboot()
    (tmp_path / "flag").touch()
    assert rebooting.debian_requires_reboot()


def test_a_host_knows_a_controller_that_runs_on_it():
    here = rebooting.place_of(os.getpid())
    boot, namespace = here.split()
    assert rebooting.contains(here)
    assert not rebooting.contains(f"another-boot {namespace}")
    assert not rebooting.contains(f"{boot} pid:[1]")  # the host is a container on the controller
    assert not rebooting.contains("")
