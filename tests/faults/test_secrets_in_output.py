# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No secret is on the screen, in the log, or where every user of a host can read it."""

from __future__ import annotations

import hashlib
import json
import re
import shlex
import tarfile
import threading
from base64 import b64encode
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

from lab import Lab
from support.files.slice_jars import slice_jar

KEY = "Sesame-key-of-the-operators"
STORE = "-Djavax.net.ssl.trustStorePassword="
ROUTE = ("GET", "/cart", "public")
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


def odd(name):
    """Make a secret of which each part can be found. No other secret has one of them."""
    return """{0}1/{0}2#{0}3@{0}4'{0}5"{0}6""".format(f"Sesame{name}")


@contextmanager
def repository(jar, password):
    """Serve the JAR to the user ci. Yields its place."""
    wanted = "Basic " + b64encode(f"ci:{password}".encode()).decode()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            is_known = self.headers["Authorization"] == wanted
            self.send_response(200 if is_known else 401)
            self.send_header("WWW-Authenticate", 'Basic realm="jars"')
            self.end_headers()
            self.wfile.write(jar.read_bytes() if is_known else b"")

        def log_message(self, *_words):
            pass

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_port}/aether-node.jar"
        finally:
            server.shutdown()


def bundled_texts(folder):
    for path in folder.glob("*.tar.gz"):
        with tarfile.open(path) as bundle:
            yield from (bundle.extractfile(file).read().decode() for file in bundle)


def test_no_part_of_a_secret_is_shown_when_its_use_fails(tmp_path):
    with (
        Lab("t-odd", ["n1", "n2", "n3"], tmp_path, 0.2, secret=odd("c"), formation="ok") as lab,
        repository(lab.jar, odd("jar")) as place,
    ):
        log = tmp_path / "ansible.log"
        lab.more = {"ANSIBLE_LOG_PATH": str(log), "ANSIBLE_INJECT_INVOCATION": "true"}
        key = odd("key").replace('"', "")  # the nodes take no double quote
        url = f"postgresql://shop:{odd('url')}@127.0.0.1:1/shop"
        lab.variables = {
            "aether_jar": "",
            "aether_jar_url": f"http://ci:{odd('jar')}@{place}",
            "aether_jar_sha256": hashlib.sha256(lab.jar.read_bytes()).hexdigest(),
            "aether_download_dir": str(tmp_path / "downloads"),
            "aether_bundle_dir": str(tmp_path / "bundles"),
            "aether_report_dir": str(tmp_path / "reports"),
            "aether_api_key": key,
            "aether_api_keys": [{"key": key, "name": "operators", "role": "ADMIN"}],
            "aether_app_access": "public",
            "aether_keeper": True,
            "aether_state_copy": shlex.join(["ls", odd("copy")]),  # fails, and quotes it
            "aether_java_options": ["-XshowSettings:properties", STORE + odd("store")],
            "aether_extra_env": {"SHOP_DB": url},
        }

        def fails(play, *said, **variables):
            result = lab.play(play, None, "-vvv", "--diff", ok=None, **variables)
            assert all(words in result.text for words in said), result.tail()

        wrong_url = f"http://ci:{odd('wrong')}@{place}"
        database = {"async_url": "postgresql://127.0.0.1:1/shop", "username": "shop"}
        config = {"database": {**database, "password": odd("database")}}
        fails("preflight", "401", "[database]", aether_jar_url=wrong_url, aether_config=config)
        fails("site", "nonnumeric port", aether_jar_url=f"{wrong_url}@1/a.jar")
        fails("site", "async_url", aether_config={"database": {"async_url": url}})

        lab.play("site", None, "-vvv", "--diff")
        (tmp_path / "shop.toml").write_text(BLUEPRINT)
        shop = {"aether_blueprint": str(tmp_path / "shop.toml")}
        slice_jar(tmp_path / "cart-1.0.0.jar", "org.example:cart:1.0.0", routes=[ROUTE])
        lab.play("deploy", None, "-vvv", **shop, aether_min_healthy_time=1)
        (tmp_path / "shop.toml").write_text(BLUEPRINT.replace("1.0.0", "1.1.0"))
        slice_jar(tmp_path / "cart-1.1.0.jar", "org.example:cart:1.1.0", routes=[ROUTE])
        check = {"aether_check_path": "/none", "aether_healthy_deadline": 10}
        check.update(aether_check_headers={"X-Ticket": odd("header")}, aether_min_healthy_time=1)
        fails("deploy", "/none", "failed=1", **shop, **check)
        overrides = {"aether_overrides": {"shop.pin": odd("override")}}
        fails("restore_state", "failed=1", **overrides, aether_state_path="missing")
        fails("status", "refuses the key", aether_api_key=odd("wrong"))
        fails("status", "No secure connection", aether_cluster_secret=odd("wrong"))
        fails("keeper", aether_keeper_api_key=odd("keeper"))
        exporter = {
            "aether_monitoring_api_key": odd("exporter"),
            "aether_monitoring_prometheus": "files",
            "aether_monitoring_promtool": "",
            "aether_monitoring_venv": "/opt/exporter",
            "aether_monitoring_pip_arguments": shlex.join(["--no-index", "-c", f"/{wrong_url}"]),
        }
        fails("monitoring", "pip cannot install", monitoring=["n1"], **exporter)

        authority = {"aether_tls_own_ca": str(tmp_path / "authority")}
        lab.play("authority", None, "-vvv", **authority, aether_tls_ca_passphrase=odd("ca"))
        ca_key = (tmp_path / "authority/ca.key").read_text()
        fails("authority", "failed=1", **authority, aether_tls_ca_passphrase=odd("wrong"))
        assert (tmp_path / "authority/ca.key").read_text() == ca_key

        lab.more["https_proxy"] = f"http://ci:{odd('proxy')}@127.0.0.1:1"
        fails("status", "proxy variable", aether_use_proxy=True)
        del lab.more["https_proxy"]

        agent = [f"-javaagent:/none.jar=token={odd('agent')}", f"-XX:Password={odd('option')}"]
        fails("rolling_restart", "[exited]", aether_java_options=agent)
        lab.play("support_bundle", None, "-vvv")

        bundled = "\n".join(bundled_texts(tmp_path / "bundles"))
        assert "trustStorePassword" in bundled and "ls: cannot access" in bundled
        reports = [path.read_text() for path in tmp_path.glob("reports/*")]
        texts = [bundled, log.read_text(), *reports, *(result.output for result in lab.results)]
        assert re.findall(r".{0,80}Sesame.{0,20}", "\n".join(texts)) == []
