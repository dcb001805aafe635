# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each role alone in a user's play, and playbooks that are imported with variables."""

from __future__ import annotations

import json
import shutil
import zipfile

import pytest
from lab import Lab

HOSTS = ["n1", "n2", "n3"]
OURS = "pragmatica.aether."
OMIT = "{{ not_set | default(omit) }}"
# Java 21 is the default, and the package new-java offers the sandbox's own Java as Debian's do.
OLD_JAVA = r"""
set -e
new=$(readlink -f /usr/bin/java)
mkdir -p /usr/lib/jvm/old/bin /tmp/package/DEBIAN /srv/packages
printf '#!/bin/sh\necho openjdk version \\"21.0.1\\" >&2\n' > /usr/lib/jvm/old/bin/java
chmod 755 /usr/lib/jvm/old/bin/java
update-alternatives --remove-all java
update-alternatives --install /usr/bin/java java /usr/lib/jvm/old/bin/java 2111
mv $new $new.away
cd /tmp/package/DEBIAN
printf 'Package: new-java\nVersion: 25\nArchitecture: all\nDescription: Java\n' > control
printf "#!/bin/sh\nmv $new.away $new\n" > postinst
echo update-alternatives --install /usr/bin/java java $new 2511 >> postinst
chmod 755 postinst
cd /srv/packages
dpkg-deb --build /tmp/package java.deb
cp /tmp/package/DEBIAN/control Packages
printf 'Filename: ./java.deb\nSize: %s\n' $(stat -c %s java.deb) >> Packages
echo SHA256: $(sha256sum java.deb | cut -c-64) >> Packages
mv /etc/apt/sources.list* /tmp
echo 'deb [trusted=yes] file:/srv/packages ./' > /etc/apt/sources.list
apt-get update
"""


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    folder = tmp_path_factory.mktemp("alone")
    with Lab("alone", HOSTS, folder, time_factor=0.2) as made:
        (folder / "book" / "files").mkdir(parents=True)
        shutil.copy(made.jar, folder / "book" / "files" / "node.jar")
        (folder / "empty.cfg").touch()
        made.more["ANSIBLE_CONFIG"] = str(folder / "empty.cfg")
        made.variables.update(aether_jar="", aether_keeper=True)
        yield made


def run(lab, plays, *arguments, ok=True):
    (lab.folder / "book" / "own.yml").write_text(json.dumps(plays), encoding="utf-8")
    result = lab.play(str(lab.folder / "book" / "own"), HOSTS, *arguments, ok=ok)
    assert result.deprecations == []
    return result


def play(hosts, **keywords):
    return {"hosts": hosts, "become": True, "gather_facts": False, "serial": 1, **keywords}


def in_each_way(role, hosts=HOSTS, **given):
    """Three plays. Each uses the role in another way, on its entry of ``hosts``."""
    return [
        play(hosts[0], roles=[{"role": OURS + role, "vars": given}]),
        play(hosts[1], tasks=[{"import_role": {"name": OURS + role}, "vars": given}]),
        play(hosts[2], tasks=[{"include_role": {"name": OURS + role}, "vars": given}]),
    ]


def on_each(lab, script):
    return [lab.pool.exec(host, "sh", "-c", script).stdout.strip() for host in HOSTS]


def test_preflight(lab):
    result = run(lab, in_each_way("aether_preflight", ["all", "n2", "n3"], aether_jar="node.jar"))
    assert result.changed == 0


def test_preflight_reports_a_later_host_that_is_unreachable(lab):
    plays = in_each_way("aether_preflight", ["all"] * 3, aether_jar="node.jar")[1:2]
    result = run(lab, plays, *lab.of_hosts(n3={"ansible_port": 1}), ok=False)
    assert "ERROR n3: The host is unreachable" in result.text


def test_install_keeps_the_default_java(lab):
    lab.pool.exec("n2", "sh", "-c", OLD_JAVA)
    given = {"aether_jar": "node.jar", "aether_jar_url": OMIT, "aether_java_package": "new-java"}
    run(lab, in_each_way("aether_install", aether_instance="green", **given))
    assert on_each(lab, "ls /opt/aether-green/releases/*") == ["aether-node.jar"] * 3
    assert "21.0.1" in lab.pool.exec("n2", "java", "-version").stderr
    role = {"role": OURS + "aether_install", **given}
    assert run(lab, [play("n1,n2", roles=[role], vars={"aether_instance": "green"})]).changed == 0


def test_lock(lab):
    plays = in_each_way("aether_lock", ["all", "n2", "n3"], aether_lock_path="/run/own.lock")
    held = {"command": "test -s /run/own.lock"}
    free = {"import_role": {"name": OURS + "aether_lock", "tasks_from": "free.yml"}}
    end = play("all", serial=3, tasks=[held, free], vars={"aether_lock_path": "/run/own.lock"})
    run(lab, [*plays, end])
    assert on_each(lab, "cat /run/own.lock; true") == [""] * 3


def test_reboot(lab):
    patch = [{"command": "touch /root/patched"}]
    (lab.folder / "book" / "patch.yml").write_text(json.dumps(patch), encoding="utf-8")
    on_each(lab, "touch /run/before")
    run(lab, in_each_way("aether_reboot", aether_maintenance_tasks="patch.yml"))
    assert on_each(lab, "ls /root/patched /run/before; true") == ["/root/patched"] * 3


def test_imported_playbooks_and_keeper(lab):
    given = {"aether_jar": "node.jar", "aether_cluster_port": 9000, "aether_keeper": False}
    run(lab, [{"import_playbook": OURS + "site", "vars": given}])
    for unit in on_each(lab, "systemctl cat aether"):
        assert unit.count(":9000") == 3 and "8090" not in unit

    with zipfile.ZipFile(shutil.copy(lab.jar, lab.folder / "book" / "new.jar"), "a") as jar:
        jar.writestr("new", "")
    upgrade = {"import_playbook": OURS + "upgrade", "vars": {**given, "aether_jar": "new.jar"}}
    dry_run = run(lab, [upgrade], "--check")
    assert dry_run.changed and "Nothing needs to change" not in dry_run.text

    run(lab, in_each_way("aether_keeper", aether_cluster_port=9000, aether_keeper_port=9200))
    assert all(":9200 " in sockets for sockets in on_each(lab, "ss -lntH"))


def test_monitoring(lab):
    given = {
        "aether_monitoring_prometheus": "files",
        "aether_monitoring_prometheus_service": "",
        "aether_monitoring_promtool": "",
        "aether_management_port": 8081,
        "aether_keeper_port": 9200,
    }
    lab.pool.exec("n1", "mkdir", "-p", "/etc/prometheus")
    first, *others = in_each_way("aether_monitoring", ["n1"] * 3, **given)
    run(lab, [first])
    config = json.loads(lab.pool.exec("n1", "cat", "/etc/aether-monitoring/exporter.json").stdout)
    assert config["keeper_port"] == 9200 and str(config).count(":8081") == 3
    assert run(lab, others).changed == 0
