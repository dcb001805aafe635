# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Certificate files in each form, each wrong one, and each order of a change of authority."""

from __future__ import annotations

from itertools import product

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.utils.display import Display
from ansible_collections.pragmatica.aether.plugins.plugin_utils.credentials import node_tls
from ansible_collections.pragmatica.aether.plugins.plugin_utils.credentials.trust import Party
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7, pkcs12
from pki import Issued, encryption, private_file
from simrc4.tls import from_files
from support.files.certificates import (
    ADDRESS,
    CLIENT,
    GOOD,
    NODE,
    A,
    client,
    inventory_with,
    node,
    problem,
    proof_of,
)

B = Issued("B")
MIDDLE = Issued("Middle", A, signs=True)
OLD_MIDDLE = Issued("Old middle", A, signs=True, days=(-9, -1))
BELOW = Issued("n1", MIDDLE, ADDRESS)
OF_B = Issued("n1", B, ADDRESS)
RSA = Issued("n1", A, ADDRESS, key=rsa.generate_private_key(65537, 2048))


def one_file(content):
    return {"tls_cert": content, "tls_key": content}


def as_pkcs12(password=b""):
    chain = [MIDDLE.certificate]
    return pkcs12.serialize_key_and_certificates(
        b"n1", BELOW.key, BELOW.certificate, chain, encryption(password)
    )


FORMS = {
    "plain": {},
    "PEM text": {"tls_cert": NODE.pem.decode(), "tls_key": NODE.key_file().decode()},
    "intermediate": node(BELOW, MIDDLE.pem),
    "full chain": node(BELOW, MIDDLE.pem + A.pem),
    "root first": {**node(BELOW), "tls_cert": A.pem + MIDDLE.pem + BELOW.pem},
    "intermediate in the bundle": {**node(BELOW), "tls_ca": MIDDLE.pem + A.pem},
    "bundle with an expired stranger": {"tls_ca": B.pem + Issued("C", days=(-9, -1)).pem + A.pem},
    "renewed root": {"tls_ca": Issued("A", key=A.key, days=(-9, -1)).pem + A.pem},
    "key first": one_file(NODE.key_file() + NODE.pem),
    "key last": one_file(NODE.pem + NODE.key_file()),
    "authority with its key": {"tls_ca": A.key_file() + A.pem},
    "client in one file": {"client_cert": CLIENT.key_file() + CLIENT.pem, "client_key": ""},
    "CRLF": {name: text.replace(b"\n", b"\r\n") for name, text in GOOD.items()},
    "text above": {name: "Bag Attributes\n  é\n".encode() + text for name, text in GOOD.items()},
    "Latin-1 above": {name: b"\xe9\n" + text for name, text in GOOD.items()},
    "byte order mark": {name: b"\xef\xbb\xbf" + text for name, text in GOOD.items()},
    "joined without a line break": {"tls_ca": B.pem.strip() + A.pem},
    "key joined without a line break": one_file(NODE.pem.strip() + NODE.key_file()),
    "RSA": {**node(RSA), "tls_key": RSA.key_file(form="TraditionalOpenSSL")},
    "EC": {"tls_key": NODE.key_file(form="TraditionalOpenSSL")},
    "DER": {"tls_ca": A.der, "tls_cert": NODE.der, "tls_key": NODE.key_file("DER")},
    "PKCS#7": {"tls_ca": pkcs7.serialize_certificates([A.certificate], Encoding.PEM)},
    "PKCS#12": one_file(as_pkcs12()),
    "names are not checked": {**node(Issued("n1", A)), "validate_certs": False},
}
WRONG = [
    ("aether_tls_key has a passphrase", {"tls_key": NODE.key_file(passphrase=b"x")}),
    ("has a passphrase", {"tls_key": NODE.key_file("DER", passphrase=b"x")}),
    ("has a passphrase", {"tls_key": NODE.key_file("PEM", "TraditionalOpenSSL", b"x")}),
    ("'client_key' has a passphrase", {"client_key": CLIENT.key_file(passphrase=b"x")}),
    ("openssl pkcs12", one_file(as_pkcs12(b"x"))),
    ("is not the key of aether_tls_cert", {"tls_key": RSA.key_file()}),
    ("aether_tls_key has no private key", {"tls_key": NODE.pem}),
    ("aether_tls_cert has no certificate", {"tls_cert": NODE.key_file()}),
    ("aether_tls_cert has no certificate", {"tls_cert": b""}),
    ("aether_tls_ca has no certificate", {"tls_ca": A.pem + B.pem[:200]}),
    ("Check that it is the right file", {"tls_key": NODE.der}),
    ("Check that it is the right file", {"tls_cert": b"<html>Not found</html>"}),
    ("line breaks are lost", {"tls_key": NODE.key_file().decode().replace("\n", "\\n")}),
    ("names missing.pem", {"tls_ca": "missing.pem"}),
    (
        "aether_tls_key names a file",
        {"tls_key": "".join(NODE.key_file().decode().split("\n")[1:-2])},
    ),
    ("'CN=Middle', which leads to no root", node(BELOW)),
    ("leads to no root", {**node(BELOW), "tls_ca": MIDDLE.pem}),
    ("leads to no root", {"tls_ca": Issued("A").pem}),
    ("leads to no root", node(OF_B, B.pem)),
    ("'CN=n1' expired", node(Issued("n1", A, ADDRESS, (-9, -1)))),
    ("is not valid before", node(Issued("n1", A, ADDRESS, (1, 9)))),
    ("'CN=Old middle' expired", node(Issued("n1", OLD_MIDDLE, ADDRESS), OLD_MIDDLE.pem)),
    ("not valid for the node's address", node(Issued("n1", A, "127.0.0.9"))),
    ("not valid for the node's address", node(Issued(ADDRESS, A))),
    ("OpenSSL refuses aether_tls_cert", node(Issued("n1", A, ADDRESS, usage="CLIENT_AUTH"))),
    ("OpenSSL refuses aether_tls_cert", node(Issued("n1", CLIENT, ADDRESS), CLIENT.pem)),
    ("too small", node(Issued("n1", A, ADDRESS, key=rsa.generate_private_key(65537, 1024)))),
    ("aether_ca_path lacks the authority", {"ca_path": B.pem}),
    ("openssl x509 -inform DER", {"ca_path": A.der}),
    ("openssl pkcs12", {"client_cert": as_pkcs12()}),
    ("'ca_path' cannot be read", {"ca_path": "missing.pem"}),
    ("'client_key' is not the key", {"client_key": NODE.key_file()}),
    ("'client_key' is not the key", {"client_key": RSA.key_file()}),
    ("Set aether_client_cert", {"client_cert": "", "client_key": ""}),
    ("would lock out the playbooks", client(OF_B)),
    ("aether_client_cert: certificate has expired", client(Issued("c", A, days=(-9, -1)))),
    ("OpenSSL refuses aether_client_cert", client(Issued("c", A, usage="SERVER_AUTH"))),
]


@pytest.mark.parametrize("form", FORMS)
def test_a_node_can_load_what_is_made_of_each_form(tmp_path, form):
    assert problem(tmp_path, FORMS[form]) == ""
    texts = node_tls.tls_texts(inventory_with(tmp_path, FORMS[form]).nodes[0])
    context = from_files(*(private_file(tmp_path / n, text.encode()) for n, text in texts.items()))
    assert A.der in context.get_ca_certs(binary_form=True)
    assert "PRIVATE" not in texts["ca.pem"] + texts["node.pem"]
    assert "\r" not in "".join(texts.values())


def test_files_that_a_node_can_load_stay_as_they_are(tmp_path):
    given = FORMS["text above"]
    texts = node_tls.tls_texts(inventory_with(tmp_path, given).nodes[0])
    assert [*texts.values()] == [given[f"tls_{name}"].decode() for name in ("ca", "cert", "key")]


@pytest.mark.parametrize("words, changes", WRONG)
def test_a_wrong_credential_is_named(tmp_path, words, changes):
    said = problem(tmp_path, changes)
    assert words in said and NODE.key_file().decode().splitlines()[1] not in said


DAMAGE = {
    "folded by YAML": lambda text: text.strip().replace("\n", " ") + "\n",
    "one line": lambda text: text.replace("\n", ""),
    "indented": lambda text: text.replace("\n", "\n  "),
    "empty lines": lambda text: text.replace("\n", "\n\n"),
    "CR alone": lambda text: text.replace("\n", "\r"),
    "escaped line breaks": lambda text: text.replace("\n", "\\n"),
    "a quote at the end": lambda text: text.strip() + '"',
    "only the last block": lambda text: B.pem.decode() + text.replace("\n", " "),
}


@pytest.mark.parametrize("name", ["tls_ca", "tls_cert", "tls_key"])
@pytest.mark.parametrize("damage", DAMAGE)
def test_damaged_text_is_repaired_or_refused(tmp_path, name, damage):
    """Which of the two depends on the version of cryptography."""
    changes = {name: DAMAGE[damage](GOOD[name].decode())}
    if said := problem(tmp_path, changes):
        assert said.startswith(f"aether_{name} has no ")
        return
    texts = node_tls.tls_texts(inventory_with(tmp_path, changes).nodes[0])
    context = from_files(*(private_file(tmp_path / n, text.encode()) for n, text in texts.items()))
    assert A.der in context.get_ca_certs(binary_form=True)


def test_the_proof_reads_the_bytes_that_are_written(tmp_path, monkeypatch):
    monkeypatch.setattr(node_tls, "key_text", lambda *_: NODE.key_file().decode().replace("\n", ""))
    assert "OpenSSL refuses" in problem(tmp_path, {})


def test_a_binary_file_in_a_vault_needs_nothing_deprecated(tmp_path, monkeypatch):
    secrets = [("default", VaultSecret(b"words"))]
    loader = DataLoader()
    monkeypatch.setattr(node_tls, "loader_of", lambda _hostvars: loader)
    monkeypatch.setattr(Display, "deprecated", lambda *_, **given: pytest.fail(str(given)))
    changes = one_file(VaultLib(secrets).encrypt(as_pkcs12()))
    assert "Give the right password" in problem(tmp_path, changes)
    loader.set_vault_secrets(secrets)
    assert problem(tmp_path, changes) == ""


def test_the_renewal_of_an_expired_certificate_still_needs_the_address(tmp_path):
    expired = {**GOOD, **node(Issued("n1", A, ADDRESS, (-9, -1)))}
    assert problem(tmp_path, {"validate_certs": False}, n1=expired, n2=expired) == ""
    nameless = FORMS["names are not checked"]
    assert "not valid for the node's address" in problem(tmp_path, nameless, n1=expired)
    assert problem(tmp_path, nameless, n1=GOOD) == ""


def test_an_expired_authority_is_replaced_in_one_step(tmp_path):
    old = Issued("Old", days=(-9, -1))
    running = {"tls_ca": old.pem, **node(Issued("n1", old, ADDRESS))}
    assert problem(tmp_path, {}, n1=running, n2=running) == ""
    inventory = inventory_with(tmp_path, {})
    proof = proof_of(inventory, n1=running, n2={**running, "tls_ca": old.pem + A.pem})
    first, second = map(proof.lockout, inventory.nodes)
    assert "only the role aether_tls" in first and second == ""


BOTH = {**GOOD, "tls_ca": A.pem + B.pem, "ca_path": A.pem + B.pem}
CHANGED = {**BOTH, **node(OF_B), **client(OF_B)}
PHASES = [GOOD, BOTH, CHANGED, {**CHANGED, "tls_ca": B.pem, "ca_path": B.pem}]
SKIPPED = {(0, 2): 1, (0, 3): 1, (1, 3): 2, (3, 1): 1, (3, 0): 1, (2, 0): 2}


@pytest.mark.parametrize("running, wanted", [*product(range(4), repeat=2)])
def test_an_authority_changes_one_step_at_a_time_in_either_direction(tmp_path, running, wanted):
    said = problem(tmp_path, PHASES[wanted], n2=PHASES[running])
    if abs(running - wanted) <= 1:
        assert said == ""
    else:
        assert f"Do step {SKIPPED[running, wanted]} first" in said


def test_only_a_change_of_authority_needs_every_host(tmp_path):
    assert problem(tmp_path, node(RSA), n1=GOOD, silent=["n2"]) == ""
    assert "of n2 cannot be read" in problem(tmp_path, CHANGED, n1=BOTH, silent=["n2"])


def test_new_members_must_trust_each_other(tmp_path):
    inventory = inventory_with(tmp_path, BOTH)
    inventory.hostvars["n2"].update({f"aether_{n}": text.decode() for n, text in PHASES[3].items()})
    proof = proof_of(inventory)
    first, second = (proof.problem(variables, connects=False) for variables in inventory.nodes)
    assert first == "" and "n1 would refuse each other" in second


def test_a_private_authority(tmp_path):
    private_file(tmp_path / "ca.pem", B.pem)
    private_file(tmp_path / "ca.key", B.key_file(passphrase=b"word"))
    own = {**BOTH, **one_file(""), "tls_own_ca": str(tmp_path), "tls_ca_passphrase": "word"}
    assert problem(tmp_path, own, n2=BOTH) == ""
    assert "Do step 1" in problem(tmp_path, own, n2=GOOD)
    assert "Do step 2" in problem(tmp_path, {**own, "tls_ca": ""}, n2=BOTH)
    assert "does not open" in problem(tmp_path, {**own, "tls_ca_passphrase": "wrong"})
    variables = inventory_with(tmp_path, own).nodes[0]
    served = [OF_B, NODE, Issued("n1", B, ADDRESS, (-1, 20))]
    due = [node_tls.is_due(variables, Party([], [one.certificate])) for one in served]
    assert due == [False, True, True]
