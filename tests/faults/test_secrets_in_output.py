# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No secret is on the screen, in the log, or where every user of a host can read it."""

from __future__ import annotations

import json
import re

from lab import Lab

KEY = "Sesame-key-of-the-operators"
STORE = "-Djavax.net.ssl.trustStorePassword="
BLUEPRINT = """
id = "org.example:shop:1.0.0"
[[slices]]
artifact = "org.example:cart:1.0.0"
instances = 2
"""
# What a user without rights sees: files, services and processes.
PUBLIC = """
grep -rIs Sesame /etc /opt /run /tmp /var/lib /var/log /var/tmp -D skip
systemctl show aether aether-keeper; cat /proc/[0-9]*/cmdline; true
"""


def variables(password):
    options = ["-XshowSettings:properties", STORE + password, "-Dshop.db=pg://shop:Sesame-url@db/a"]
    return {
        "aether_keeper": True,
        "aether_state_copy": """sh -c 'echo got $(expr length $0); exit 1' Sesame-copy""",
        "aether_java_options": " ".join(options),
        "aether_api_key": KEY,
        "aether_api_keys": json.dumps([{"key": KEY, "name": "operators", "role": "ADMIN"}]),
        "aether_extra_env": {"JAVA_TOOL_OPTIONS": "-Dshop.pass=Sesame-environment"},
        "aether_config": {"app": {"mail": {"pass": "Sesame-mail", "password": "Sesame-config"}}},
    }


def test_a_password_is_set_and_changed(tmp_path):
    with Lab("t-secrets", ["n1", "n2", "n3"], tmp_path, time_factor=0.2) as lab:
        log = tmp_path / "ansible.log"
        lab.more = {"ANSIBLE_LOG_PATH": str(log), "ANSIBLE_INJECT_INVOCATION": "true"}
        lab.variables = variables("Sesame-old")
        lab.play("site", None, "-vvv", "--diff")
        # Keepers neither save nor copy the state of an empty cluster.
        (tmp_path / "shop.toml").write_text(BLUEPRINT)
        lab.play("scale_slices", None, "-vvv", aether_blueprint=str(tmp_path / "shop.toml"))
        assert "not as the inventory says" not in lab.play("status", None, "-vvv").text
        lab.variables = variables("Sesame-new")
        drift = lab.play("status", None, "-vvv", ok=None).text
        assert "/etc/aether/secrets.options is not as the inventory says" in drift
        lab.play("rolling_restart", None, "--check", "--diff", "-vvv")
        lab.play("rolling_restart", None, "--diff", "-vvv")

        journal = lab.pool.exec("n1", "journalctl", "--unit=aether").stdout
        assert "trustStorePassword = Sesame-new" in journal  # Java has got it
        logs = [
            lab.pool.exec(host, "journalctl", "-u", "aether-keeper").stdout for host in lab.hosts
        ]
        assert "got 11" in "".join(logs)  # the command has got its password
        public = lab.pool.exec("n1", "runuser", "-u", "nobody", "--", "sh", "-c", PUBLIC).stdout
        assert "@/etc/aether/secrets.options" in public
        for text in (public, *logs, log.read_text(), *(result.output for result in lab.results)):
            assert re.findall(r".{0,80}Sesame-.{0,20}", text) == []
