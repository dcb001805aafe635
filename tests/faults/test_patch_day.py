# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Upgrades with apt, in this order on one cluster whose hosts differ."""

import json
import re
import subprocess

import pytest
from lab import Lab, playbook

THREE = ["n1", "n2", "n3"]
PATCHES = {"aether_reboot": "if_required", "aether_upgrade_packages": True}
SAVE_HERE = "aether_state_dir=saved aether_state_allow=blueprint"
OWN_MIRROR = """
rm -f /etc/apt/sources.list.d/*; mkdir -p /srv/mirror; touch /srv/mirror/Packages
echo 'deb [trusted=yes] copy:/srv/mirror ./' > /etc/apt/sources.list
"""
# Installs version 1 of a package, and publishes version 2, which runs the script $1.
PUBLISH = r"""
cd /srv/mirror; rm -rf demo; mkdir -p demo/DEBIAN
printf 'Package: demo\nVersion: 1\nArchitecture: all\nDescription: demo\n' > demo/DEBIAN/control
dpkg-deb -b demo; dpkg -i demo.deb
sed -i 's/Version: 1/Version: 2/' demo/DEBIAN/control
printf '#!/bin/sh\n%s\n' "$1" > demo/DEBIAN/postinst; chmod 755 demo/DEBIAN/postinst
dpkg-deb -b demo; cp demo/DEBIAN/control Packages
printf 'Filename: demo.deb\nSize: %s\n' "$(stat -c %s demo.deb)" >> Packages
echo "SHA256: $(sha256sum demo.deb | cut -c-64)" >> Packages
"""
NEW_KERNEL = "mkdir -p /boot; touch -d 2020-01-01 /boot/vmlinuz-9.9"
OLD_JAVA = r"""
rm /usr/bin/java
printf '#!/bin/sh\necho openjdk version \\"21.0.1\\" >&2' > /usr/bin/java; chmod 755 /usr/bin/java
"""


def rename_python(name):
    return f'cd /usr/bin; mv "$(readlink python3)" {name}; ln -sf {name} python3'


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("patches")
    with Lab("t-apt", THREE, folder, time_factor=0.2, formation="ok") as made:
        made.variables = {"ansible_python_interpreter": "auto_silent"}
        for host in THREE:
            shell(made, host, OWN_MIRROR)
        shell(made, "n3", rename_python("python3.9"))
        made.form(THREE)
        yield made


def shell(lab, host, script, *arguments):
    return lab.pool.exec(host, "sh", "-ec", script, "sh", *arguments).stdout


def roll(lab, *arguments, **variables):
    """Run rolling_reboot. Returns its text, and what has happened to each host that it touched."""
    starts = {host: lab.started(host) for host in THREE}
    boots = {host: lab.pool.init_pid(host) for host in THREE}
    text = lab.play("rolling_reboot", THREE, *arguments, **variables).text
    touched = {host: "restart" for host in THREE if lab.started(host) != starts[host]}
    touched |= {host: "reboot" for host in THREE if lab.pool.init_pid(host) != boots[host]}
    return text, touched


def test_a_broken_repository_on_the_last_host_stops_no_member(lab):
    source = "/etc/apt/sources.list.d/old.list"
    shell(lab, "n1", f"echo 'deb [trusted=yes] http://127.0.0.1:9/gone ./' > {source}")
    text, touched = roll(lab, ok=False, aether_upgrade_packages=True)
    shell(lab, "n1", f"rm {source}")
    assert "[packages]" in text
    assert touched == {}


def test_a_failed_download_stops_no_member(lab):
    shell(lab, "n2", PUBLISH + "rm demo.deb", "true")
    text, touched = roll(lab, ok=False, **PATCHES)
    assert "--download-only' failed" in text
    assert touched == {}


def test_an_upgrade_brings_a_kernel_another_python_and_an_old_java(lab):
    shell(lab, "n2", PUBLISH, "\n".join([NEW_KERNEL, rename_python("python3.10"), OLD_JAVA]))
    assert roll(lab, **PATCHES)[1] == {"n2": "reboot"}
    assert "ExecStart=/usr/lib/jvm/" in shell(lab, "n2", "systemctl cat aether")
    assert roll(lab, **PATCHES)[1] == {}


def test_the_controller_is_not_rebooted(lab):
    on_n1 = ["nsenter", "--pid", "--target", str(lab.pool.init_pid("n1"))]
    command = [*on_n1, "unshare", "--mount-proc", *lab.command(playbook("rolling_reboot"), THREE)]
    starts = [lab.started(host) for host in THREE]
    done = subprocess.run(command, env=lab.environment(), input="", capture_output=True, text=True)
    refused = set(re.findall(r"This playbook runs on (\w+)", done.stdout))
    assert refused == {"n1"}, done.stdout + done.stderr
    assert [lab.started(host) for host in THREE] == starts


def test_a_user_without_a_home_saves_the_state_and_uploads_jars(lab):
    for host in THREE:
        shell(lab, host, "rm -rf ~ansible/.ansible; chown root: ~ansible; chmod 755 ~ansible")
    lab.play("save_state", THREE, "-e", "ansible_user=ansible", "-e", SAVE_HERE)
    assert any(lab.folder.glob("saved/**/*.jar"))
    jars = "find /var/lib/aether/repository -name '*.jar'"
    shell(lab, "n2", f"{jars} -delete")
    copy_jars = lab.play_of([{"pragmatica.aether._aether_slice_jars": {}}], "n1")
    lab.play(copy_jars, THREE, "-e", "ansible_user=ansible")
    assert shell(lab, "n2", jars)


def test_a_full_restart_installs_what_it_has_downloaded_before(lab):
    shell(lab, "n3", PUBLISH, "touch /srv/patched")
    (lab.folder / "offline.yml").write_text(json.dumps([{"command": "rm -r /srv/mirror"}]))
    given = {"aether_restart_hook": "offline.yml", "aether_yes": True, **PATCHES}
    lab.play("full_restart", THREE, "-e", SAVE_HERE, given=given)
    assert "patched" in shell(lab, "n3", "ls /srv")


def test_a_member_starts_after_tasks_that_change_python_and_fail(lab):
    tasks = [{"shell": rename_python("python3.10")}, {"fail": {}}]
    (lab.folder / "tasks.yml").write_text(json.dumps(tasks))
    _, touched = roll(lab, "--limit", "n3", ok=False, aether_maintenance_tasks="tasks.yml")
    assert touched == {"n3": "restart"}
    assert lab.has_state("n3")
