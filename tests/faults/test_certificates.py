# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Certificate files over their whole life, judged by what each port serves and whom it lets in."""

from __future__ import annotations

import json
import re
import socket
import ssl
import urllib.request

import pytest
from lab import Lab
from pki import Issued, private_file
from support.files.vaulted import VAULT_WORDS, vaulted

THREE = ["n1", "n2", "n3"]
A = Issued("Authority A")
B = Issued("Authority B")
TLS = "pragmatica.aether.aether_tls"
ROLES = ["pragmatica.aether.aether_install", TLS, "pragmatica.aether.aether_roll"]


class TlsLab(Lab):
    """The user's files are in its folder, and the inventory names them by relative paths."""

    def trust(self, *authorities):
        private_file(self.folder / "ca.pem", b"".join(one.pem for one in authorities))

    def issue(self, authority):
        """Write a certificate, its intermediate authority and its key into one file, with CRLF."""
        middle = Issued("Middle", authority, signs=True)
        issued = {name: Issued(name, middle, self.ips.get(name)) for name in [*THREE, "client"]}
        for name, one in issued.items():
            content = b"Issued today\n" + one.pem + middle.pem + one.key_file()
            private_file(self.folder / f"{name}.pem", content.replace(b"\n", b"\r\n"))
        return {host: issued[host].der for host in THREE}

    def client_of(self, authority):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(cadata=(A.pem + B.pem).decode())
        own = Issued("witness", authority)
        context.load_cert_chain(private_file(self.folder / "witness.pem", own.pem + own.key_file()))
        return context

    def served(self):
        certificates = {}
        for host, address in self.ips.items():
            plain = socket.create_connection((address, self.port), 5)
            with self.context.wrap_socket(plain, server_hostname=address) as connection:
                certificates[host] = connection.getpeercert(binary_form=True)
        return certificates

    def accepts(self, host, authority):
        try:
            urllib.request.urlopen(
                self.url(host) + "/health", None, 5, context=self.client_of(authority)
            ).close()
        except OSError:
            return False
        return True

    def state(self):
        files = ("sh", "-c", "sha256sum /etc/aether/*")
        return [(self.started(h), self.pool.exec(h, *files, check=False).stdout) for h in THREE]

    def refuses(self, words, name="rolling_restart", *arguments, **variables):
        before = self.state()
        result = self.play(name, THREE, *arguments, ok=False, **variables)
        assert words in result.text and result.changed == 0, result.tail()
        assert self.state() == before

    def expire(self, authority):
        """Let the nodes run with expired certificates, which the controller has, too."""
        self.trust(authority)
        self.context.check_hostname = False
        self.context.verify_mode = ssl.CERT_NONE
        for name in [*THREE, "client"]:
            old = Issued(name, authority, self.ips.get(name), days=(-9, -1))
            private_file(self.folder / f"{name}.pem", old.pem + old.key_file())
            if name not in THREE:
                continue
            files = {"ca.pem": authority.pem, "node.pem": old.pem, "node.key": old.key_file()}
            for file, content in files.items():
                self.pool.exec(name, "tee", f"/etc/aether/{file}", input=content.decode())
            self.pool.exec(name, "systemctl", "restart", "aether")
            self.wait(lambda: all(map(self.listens, THREE)), f"{name} to listen")
            if authority is A:  # another one does not let this test in
                self.wait(lambda: all(self.at_one(h, THREE) for h in THREE), f"{name} to be back")

    def listens(self, host):
        return f":{self.port} " in self.pool.exec(host, "ss", "-lntH").stdout

    def restart_one(self):
        """Press Ctrl-C when the first member is done."""
        assert self.play_until("rolling_restart", THREE, "Step 1 of 3", self.interrupt).code != 0

    def own(self, **keywords):
        play = {"hosts": "aether_nodes", "become": True, "gather_facts": False, **keywords}
        (self.folder / "own.yml").write_text(json.dumps([play]))
        return str(self.folder / "own")


@pytest.fixture(scope="module")
def made(tmp_path_factory):
    folder = tmp_path_factory.mktemp("certificates")
    with TlsLab("t-certs", THREE, folder, time_factor=0.2, api="runbook") as lab:
        lab.tls = True
        lab.variables = {
            "aether_tls": True,
            "aether_tls_ca": "ca.pem",
            "aether_tls_cert": "{{ inventory_hostname }}.pem",
            "aether_tls_key": "{{ inventory_hostname }}.pem",
            "aether_ca_path": "ca.pem",
            "aether_client_cert": "client.pem",
        }
        yield lab


@pytest.fixture
def empty(made):
    made.empty()
    made.trust(A)
    made.issue(A)
    made.context = made.client_of(A)
    return made


@pytest.fixture
def lab(empty):
    empty.form_again(THREE)
    return empty


def test_wrong_files_reach_no_new_host(empty):
    lab = empty
    lab.refuses("Aether ignores such files", lab.own(roles=[TLS]), aether_api="auto")
    n3 = Issued("n3", A, lab.ips["n3"])
    private_file(lab.folder / "n3.pem", n3.pem + n3.key_file(passphrase=b"words"))
    for name in ("preflight", "site", lab.own(roles=[TLS])):
        lab.refuses("aether_tls_key has a passphrase", name)
    private_file(lab.folder / "n3.pem", (lab.folder / "n2.pem").read_bytes())
    for name in ("preflight", "site"):
        lab.refuses("is not valid for the node's address", name)


def test_the_role_alone_writes_to_a_new_host(empty):
    lab = empty
    n3 = Issued("n3", A, lab.ips["n3"])
    private_file(lab.folder / "n3.pem", vaulted(n3.pem + n3.key_file()))
    vault = ["--vault-password-file", private_file(lab.folder / "words", VAULT_WORDS.encode())]
    assert lab.play(lab.own(roles=[TLS]), aether_tls=False).changed == 0
    before = lab.state()
    assert lab.play(lab.own(roles=[TLS]), THREE, *vault, "--check").changed == 3
    assert lab.state() == before
    included = lab.own(serial=1, tasks=[{"include_role": {"name": TLS}}])
    assert lab.play(included, THREE, *vault).changed == 3
    assert lab.play(lab.own(tasks=[{"import_role": {"name": TLS}}]), THREE, *vault).changed == 0
    assert lab.pool.exec("n3", "cat", "/etc/aether/node.pem").stdout == n3.pem.decode()


def test_a_renewal_is_drift_and_survives_an_interruption(lab):
    renewed = lab.issue(A)
    status = lab.play("status")
    assert "node.pem" in status.text and "rolling_restart" in status.text, status.tail()
    with lab.witness() as witness:
        lab.restart_one()
        assert len(lab.served().items() & renewed.items()) == 1
        lab.play("rolling_restart")
    lab.judge(witness)
    assert lab.served() == renewed
    site = lab.play("site")
    assert site.changed == 0 and "not_applied" not in site.text, site.tail()


def test_the_printed_advice_renews_certificates_that_have_all_expired(lab):
    lab.expire(A)
    with lab.witness() as witness:
        status = lab.play("status")
        assert "Replace any certificate files" in " ".join(status.text.split()), status.tail()
        assert "No playbook fixes this" not in status.text
        playbook, option = re.search(r"\.aether\.(\w+) -e (\w+=\w+)", status.text).groups()
        lab.refuses("Renew it", playbook, "-e", option)
        renewed = lab.issue(A)
        lab.refuses(f"run {playbook} with -e {option}", "site")
        lab.play(playbook, THREE, "-e", option)
    lab.judge(witness)
    assert lab.served() == renewed and lab.active("n1") == 5
    assert "Needs attention" not in lab.play("status").text


def test_the_printed_advice_replaces_an_authority_that_has_expired(lab):
    """The nodes let no witness in, so the surviving slices are the evidence."""
    lab.expire(Issued("Expired authority", days=(-9, -1)))
    lab.trust(A)
    renewed = lab.issue(A)
    lab.refuses("a play that has only the role aether_tls", aether_validate_certs=False)
    lab.play(lab.own(roles=[TLS]))
    for host in THREE:
        lab.pool.exec(host, "systemctl", "restart", "aether")
        lab.wait(lambda host=host: lab.at_one(host, THREE), f"{host} to be back")
    assert lab.served() == renewed
    lab.wait(lambda: lab.active("n1") == 5, "the instances of the last member to run again")


def test_what_is_not_compared_or_not_written_is_said(lab):
    before = lab.state()
    lab.issue(A)
    skipped = lab.own(roles=[TLS, {"role": ROLES[-1], "when": False}])
    assert "run aether_tls in a play without it" in lab.play(skipped).text
    assert lab.state() == before and lab.play(lab.own(roles=[TLS])).changed == 3
    private_file(lab.folder / "n1.pem", vaulted((lab.folder / "n1.pem").read_bytes()))
    (lab.folder / "n2.pem").unlink()
    status = lab.play("status")
    assert "n2: the certificates were not compared" in status.text, status.tail()
    assert "aether_tls_cert is encrypted" in status.text, status.tail()
    lab.refuses("those of another host are refused", lab.own(roles=[TLS], ignore_errors=True))


def test_a_new_authority_survives_an_interruption_in_each_step(lab):
    with lab.witness() as witness:
        lab.trust(B)
        lab.issue(B)
        lab.refuses("Do step 1 first")
        lab.trust(A, B)
        lab.issue(A)
        lab.restart_one()
        (done,) = [host for host in THREE if lab.accepts(host, B)]
        of_a = {path: path.read_bytes() for path in lab.folder.glob("*.pem")}
        lab.issue(B)
        private_file(lab.folder / "client.pem", of_a[lab.folder / "client.pem"])
        lab.refuses("Do step 1 first", "rolling_restart", "--limit", done)
        lab.refuses("Do step 1 first", lab.own(serial=1, roles=[TLS]))
        for path, content in of_a.items():
            private_file(path, content)
        lab.play("rolling_restart")
    lab.judge(witness)
    lab.context = lab.client_of(B)
    with lab.witness() as witness:
        of_b = lab.issue(B)
        lab.restart_one()
        lab.refuses("Do step 2 first", aether_tls_ca=B.pem.decode())
        lab.play("rolling_restart")
        assert lab.served() == of_b
        lab.trust(B)
        lab.restart_one()
        assert sum(lab.accepts(host, A) for host in THREE) == 2
        lab.play("rolling_restart")
    lab.judge(witness)
    assert lab.served() == of_b and not any(lab.accepts(host, A) for host in THREE)


def test_a_member_that_refuses_the_playbooks_gets_the_files_of_its_last_start(lab):
    """The role has written the new files earlier, and the host spoils them at the start."""
    before = lab.served()
    lab.trust(A, Issued("Authority C"))
    lab.issue(A)
    assert lab.play(lab.own(roles=[TLS])).changed == 3 and lab.served() == before
    lab.pool.exec("n2", "tee", "/run/other.pem", input=B.pem.decode())
    folder = "/etc/systemd/system/aether.service.d"
    drop_in = "[Service]\nExecStartPre=-+/bin/mv /run/other.pem /etc/aether/ca.pem\n"
    script = f"mkdir -p {folder}; cat > {folder}/spoil.conf; systemctl daemon-reload"
    lab.pool.exec("n2", "sh", "-c", script, input=drop_in)
    starts = lab.starts("n2")
    with lab.witness() as witness:
        result = lab.play("rolling_restart", THREE, "--limit", "n2", ok=False)
    lab.judge(witness)
    assert "n2 has its previous configuration" in result.text, result.tail()
    assert lab.served() == before and lab.accepts("n2", A) and lab.starts("n2") == starts + 2


def test_a_private_authority_takes_over(lab):
    folder = lab.folder / "authority"
    own = {"aether_tls_own_ca": str(folder), "aether_tls_cert": "", "aether_tls_key": ""}
    lab.play("authority", **own)
    private_file(lab.folder / "ca.pem", A.pem + (folder / "ca.pem").read_bytes())
    lab.context.load_verify_locations(folder / "ca.pem")
    lab.refuses("Do step 1 first", **own)
    lab.play("rolling_restart")
    assert "node.pem is not as the inventory says" in lab.play("status", **own).text
    with lab.witness() as witness:
        lab.play("rolling_restart", **own)
    lab.judge(witness)
    assert all(b"Aether private authority" in served for served in lab.served().values())
    assert "node.pem" not in lab.play("status", **own).text
    assert lab.play(lab.own(roles=[TLS]), **own).changed == 0


def test_the_roles_apply_a_renewal(lab):
    roles = lab.own(serial=1, roles=ROLES)
    lab.issue(A)
    private_file(lab.folder / "n3.pem", (lab.folder / "n2.pem").read_bytes())
    lab.refuses("is not valid for the node's address", roles)
    renewed = lab.issue(A)
    with lab.witness() as witness:
        lab.play(roles)
    lab.judge(witness)
    assert lab.served() == renewed and lab.play(roles).changed == 0


def test_the_support_bundle_finds_nothing_wrong_with_the_start(lab):
    tasks = [
        {"pragmatica.aether._aether_support_info": {"node_id": "n1"}, "register": "host"},
        {"assert": {"that": "host.findings == []", "fail_msg": "{{ host.findings }}"}},
    ]
    assert "without API keys and TLS" not in lab.play(lab.play_of(tasks, "n1")).text
