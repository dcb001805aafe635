# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No secret is on the screen, in a log or a bundle, or where every user of a host can read it.

Each secret contains "Sesame". The tests run in this order on one cluster.
"""

from __future__ import annotations

import hashlib
import re
import shlex
import tarfile
import threading
from base64 import b64encode
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from lab import THREE, Lab

VERBOSE = ("-vvv", "--diff")
# What a user without rights sees: files, services and processes.
PUBLIC = """
grep -rIs -e Sesame -e %s /etc /opt /run /tmp /var/lib /var/log /var/tmp -D skip
systemctl show aether aether-keeper; cat /proc/[0-9]*/cmdline; true
"""


def odd(name):
    """Make a secret of which each part can be found. No other secret has one of them."""
    return """{0}1/{0}2#{0}3@{0}4'{0}5"{0}6""".format(f"Sesame{name}")


def java_options(password):
    store = f"-Djavax.net.ssl.trustStorePassword={password}"
    return ["-XshowSettings:properties", store, "-Dshop.db=pg://shop:Sesame-url@db/a"]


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
            self.wfile.write(jar if is_known else b"")

        def log_message(self, *_words):
            pass

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_port}/aether-node.jar"
        finally:
            server.shutdown()


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    folder = tmp_path_factory.mktemp("secrets")
    key = odd("key").replace('"', "")  # the nodes take no double quote
    with Lab("secrets", THREE, folder) as lab:
        jar = Path(lab.variables.pop("aether_jar")).read_bytes()
        lab.settings["ANSIBLE_LOG_PATH"] = str(folder / "ansible.log")
        lab.settings["ANSIBLE_INJECT_INVOCATION"] = "true"
        with repository(jar, odd("jar")) as place:
            lab.variables.update(
                aether_api_key=key,
                aether_api_keys=[{"key": key, "name": "operators", "role": "ADMIN"}],
                aether_cluster_secret=odd("cluster"),
                aether_config={"app": {"mail": {"pass": "Sesame-mail", "password": odd("mail")}}},
                aether_download_dir=str(folder / "downloads"),
                aether_extra_env={"SHOP_DB": f"postgresql://shop:{odd('url')}@127.0.0.1:1/shop"},
                aether_jar_sha256=hashlib.sha256(jar).hexdigest(),
                aether_jar_url=f"http://ci:{odd('jar')}@{place}",
                aether_java_options=java_options("Sesame-old"),
                aether_report_dir=str(folder / "reports"),
                aether_state_copy=shlex.join(["ls", odd("copy")]),  # fails, and quotes it
            )
            yield lab


def bundled_text(lab):
    texts = []
    for path in lab.folder.glob("bundles/*.tar.gz"):
        assert path.stat().st_mode & 0o777 == 0o600
        with tarfile.open(path) as bundle:
            texts += [bundle.extractfile(file).read().decode() for file in bundle]
    return "\n".join(texts)


def secrets_in(lab, text):
    return re.findall(rf".{{0,80}}(?:Sesame|{re.escape(lab.key)}).{{0,20}}", text)


@pytest.fixture
def lab(cluster):
    """The cluster. After the test, all that the controller has written is searched."""
    cluster.results.clear()
    yield cluster
    files = [cluster.folder / "ansible.log", *cluster.folder.glob("reports/*")]
    texts = [bundled_text(cluster), *(result.output for result in cluster.results)]
    for text in (*texts, *(file.read_text(encoding="utf-8") for file in files)):
        if "Sesame" in text or cluster.key in text:
            pytest.fail("\n".join(secrets_in(cluster, text)))


def check_failure(lab, playbook, *said, **variables):
    result = lab.play(playbook, *VERBOSE, ok=None, **variables)
    assert all(words in result.text for words in said), result.tail()


def test_a_download_and_a_database_that_fail(lab):
    wrong_url = lab.variables["aether_jar_url"].replace("Sesamejar", "Sesamewrong")
    database = {"async_url": "postgresql://127.0.0.1:1/shop", "username": "shop"}
    config = {"database": {**database, "password": odd("database")}}
    check_failure(
        lab, "preflight", "401", "[database]", aether_jar_url=wrong_url, aether_config=config
    )


def test_a_cluster_forms_and_gets_an_application(lab):
    lab.play("site", *VERBOSE)
    lab.deploy_shop(*VERBOSE, aether_check_headers={"X-Ticket": odd("header")})
    assert lab.serves()


def test_a_wrong_key_and_a_wrong_secret(lab):
    check_failure(lab, "status", "refuses the key", aether_api_key=odd("wrong"))
    check_failure(lab, "status", "secret", aether_cluster_secret=odd("wrong"))


def test_a_password_is_changed(lab):
    lab.variables["aether_java_options"] = java_options("Sesame-new")
    check_failure(lab, "status", "/etc/aether/secrets.options is not as the inventory says")
    lab.play("rolling_restart", *VERBOSE, "--limit", "n2")
    journal = lab.shell("n2", "journalctl --unit=aether")
    assert "trustStorePassword = Sesame-new" in journal  # Java has got it


def test_a_member_that_does_not_start_gets_its_previous_files(lab):
    agent = [f"-javaagent:/none.jar=token={odd('agent')}", f"-XX:Password={odd('option')}"]
    with lab.watched():
        result = lab.play(
            "rolling_restart", *VERBOSE, "--limit", "n3", ok=False, aether_java_options=agent
        )
    assert "[exited]" in result.text, result.tail()
    assert lab.serves()


def test_a_support_bundle(lab):
    assert "The support bundle is" in lab.play("support_bundle", *VERBOSE).text
    bundled = bundled_text(lab)
    assert "trustStorePassword" in bundled and "ls: cannot access" in bundled


def test_a_user_of_a_host_reads_no_secret(cluster):
    as_nobody = ("runuser", "-u", "nobody", "--", "sh", "-s")
    script = PUBLIC % cluster.key
    public = cluster.pool.exec("n2", *as_nobody, input=script).stdout
    assert "@/etc/aether/secrets.options" in public
    journal = cluster.shell("n2", "journalctl --unit=aether-keeper")
    assert secrets_in(cluster, public + journal) == []
