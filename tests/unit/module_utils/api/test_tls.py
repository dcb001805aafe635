# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""TLS from nothing but a secret, and what is said when it does not come about: against servers of Python's own TLS, with certificates of cryptography."""

from __future__ import annotations

import base64
import datetime
import ssl
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.api import minting
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status.attention import of_certificates
from ansible_collections.pragmatica.aether.plugins.module_utils.api.client import Client, Endpoint, EndpointTrouble
from ansible_collections.pragmatica.aether.plugins.module_utils.api.tls import tls_trouble
from ansible_collections.pragmatica.aether.plugins.module_utils.basics.errors import AetherError
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.status import info
from ansible_collections.pragmatica.aether.plugins.module_utils.operations.members import quorum_check
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from support.clusters.fakes import run
from simrc4.testing import Cluster
from simrc4.tls import Certificate
from support.clusters.tls_servers import node_context, served

SECRET, ANOTHER = "correct horse battery staple", "wrong horse"


@pytest.fixture(params=["httpx", "standard_library"])
def library(request, monkeypatch):
    if request.param != "httpx":
        monkeypatch.setattr(Client.__module__ + ".HTTPX_ERROR", ImportError())


@pytest.fixture
def node(library):
    server = served(node_context(SECRET, "127.0.0.1"))
    yield server.server_address[1]
    server.shutdown()


@pytest.fixture
def plain():
    server = served()
    yield server.server_address[1]
    server.shutdown()


def ask(url, **options):
    client = Client([Endpoint(url, "n1")], **options)
    try:
        return client.read(client.endpoints[0], "/api/status").status
    finally:
        client.close()


def trouble(url, **options):
    with pytest.raises(EndpointTrouble) as caught:
        ask(url, **options)
    return caught.value.trouble


def client_pem(secret):
    """A client certificate for an hour with its key, from the authority of this secret."""
    authority = x509.load_pem_x509_certificate(base64.b64decode(minting.for_a_host(secret)))
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.datetime.now(datetime.timezone.utc)
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "client")])
    hour = datetime.timedelta(hours=1)
    builder = x509.CertificateBuilder(authority.subject, name, key.public_key(), 1, now - hour, now + hour)
    pem = serialization.Encoding.PEM
    own = builder.sign(minting.authority_key(secret), hashes.SHA256()).public_bytes(pem)
    return own + key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())


def test_the_secret_is_all_that_is_needed(node):
    assert ask("https://127.0.0.1:%d" % node, cluster_secret=SECRET) == 200


def test_the_key_of_the_authority_is_that_of_the_product():
    """The numbers of docs/product.md 7, once more and by hand: HKDF is one HMAC to extract and one to expand."""
    import hashlib
    import hmac

    extracted = hmac.new(b"aether-ca-seed", SECRET.encode(), hashlib.sha256).digest()
    expanded = hmac.new(extracted, b"aether-ca-key-v1\x01", hashlib.sha256).digest()
    scalar = int.from_bytes(expanded, "big") % (minting.ORDER - 1) + 1
    assert minting.authority_key(SECRET).private_numbers().private_value == scalar
    assert x509.load_pem_x509_certificate(base64.b64decode(minting.for_a_host(SECRET))).subject.rfc4514_string() == "CN=Aether Cluster CA"


def test_the_authority_says_what_it_is_for():
    authority = x509.load_pem_x509_certificate(base64.b64decode(minting.for_a_host(SECRET)))
    usage = authority.extensions.get_extension_for_class(x509.KeyUsage)
    assert usage.critical and usage.value.key_cert_sign and not usage.value.digital_signature


def test_files_serve_a_proxy_that_demands_a_client_certificate(library, tmp_path):
    certificate = Certificate(SECRET, "n1", "127.0.0.1")
    certificate.context.verify_mode = ssl.CERT_REQUIRED
    certificate.context.load_verify_locations(cadata=certificate.root.decode())
    server = served(certificate.context)
    url = "https://127.0.0.1:%d" % server.server_address[1]
    (tmp_path / "ca.pem").write_bytes(certificate.root)
    (tmp_path / "cert.pem").write_bytes(client_pem(SECRET))
    files = dict(ca_path=str(tmp_path / "ca.pem"), client_cert=str(tmp_path / "cert.pem"))
    assert ask(url, **files) == 200
    (tmp_path / "cert.pem").write_bytes(client_pem(ANOTHER))
    assert "it refuses the client certificate" in trouble(url, **files).text
    del files["client_cert"]
    found = trouble(url, **files)
    assert found.kind == "tls" and "needs a client certificate" in found.text
    with pytest.raises(AetherError, match="not both"):
        ask(url, cluster_secret=SECRET, **files)
    server.shutdown()


def test_another_secret_is_another_authority(node):
    found = trouble("https://127.0.0.1:%d" % node, cluster_secret=ANOTHER)
    assert found.kind == "tls" and "comes from an unknown authority" in found.text
    found = trouble("https://127.0.0.1:%d" % node)
    assert found.kind == "tls" and "comes from an unknown authority" in found.text


def test_a_name_that_is_not_in_the_certificate(library):
    server = served(node_context(SECRET, "elsewhere.example"))
    for host in ("127.0.0.1", "localhost"):
        found = trouble("https://%s:%d" % (host, server.server_address[1]), cluster_secret=SECRET)
        assert found.kind == "tls" and "is for another host name" in found.text
    server.shutdown()


def test_a_certificate_that_has_expired(library):
    server = served(node_context(SECRET, "127.0.0.1", days=-1))
    found = trouble("https://127.0.0.1:%d" % server.server_address[1], cluster_secret=SECRET)
    assert found.kind == "tls" and "has expired or is not valid yet" in found.text
    server.shutdown()




def test_the_wrong_scheme_either_way(node, plain):
    found = trouble("https://127.0.0.1:%d" % plain, cluster_secret=SECRET)
    assert found.kind == "tls" and "it uses plain HTTP" in found.text
    found = trouble("http://127.0.0.1:%d" % node)
    assert found.kind == "tls" and "it uses HTTPS" in found.text




def test_without_the_library_it_takes_certificates_from_the_controller(node, monkeypatch):
    minted, second = minting.for_a_host(SECRET), base64.b64encode(client_pem(SECRET)).decode()
    monkeypatch.setattr(minting, "x509", None)
    url = "https://127.0.0.1:%d" % node
    assert ask(url, cluster_secret=SECRET, minted_certificates=minted) == 200
    of_0_15 = f"{minted} {second}"
    assert ask(url, cluster_secret=SECRET, minted_certificates=of_0_15) == 200
    with pytest.raises(AetherError, match="needs the Python library cryptography"):
        ask(url, cluster_secret=SECRET)


def test_nothing_of_it_is_left_anywhere(node, tmp_path, monkeypatch):
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    assert ask("https://127.0.0.1:%d" % node, cluster_secret=SECRET) == 200
    assert list(tmp_path.iterdir()) == []


# --- a whole cluster ---


WITH_TLS = {"toml": "[cluster]\ntls = true\n", "environ": {"AETHER_CLUSTER_SECRET": SECRET}}


@pytest.fixture(scope="module")
def cluster():
    with Cluster() as made:
        made.form(3, **WITH_TLS)
        yield made


def test_a_cluster_with_tls_is_gated_with_the_secret_alone(cluster):
    result = run(quorum_check, cluster, cluster_secret=SECRET, require="complete", timeout=10.0)
    assert result["quorum"]["have"] == 3 and result["cluster"]["leader"] == "n1"


@pytest.mark.lengthy
def test_every_member_is_named_with_what_is_wrong(cluster):
    for options, part in (({"cluster_secret": ANOTHER}, "comes from an unknown authority"), ({"cluster_secret": None}, "comes from an unknown authority")):
        with pytest.raises(AetherError) as caught:
            run(quorum_check, cluster, **options)
        reasons = [r for r in caught.value.data["result"]["quorum"]["reasons"] if r["code"] == "tls"]
        assert [r["node"] for r in reasons] == ["n1", "n2", "n3"] and all(part in r["sentence"] for r in reasons)






def test_a_renewal_that_does_not_come_is_marked():
    with Cluster() as cluster:
        cluster.form(3, certificate_days=2.5, **WITH_TLS)
        result = run(info, cluster, cluster_secret=SECRET, gather=["certificate"])
        told = [(c["node"], c["renewal"], round(c["seconds_left"] / 86400, 1)) for c in result["document"]["certificate"]]
        assert told == [(node, "HEALTHY", 2.5) for node in ("n1", "n2", "n3")]
        assert "TLS certificates of n1, n2, n3 are valid for 2.5 days." in result["table"]
        late = [f["sentence"].split()[3] for f in result["attention"] if f["sentence"].startswith("The certificate of")]
        assert late == ["n1", "n2", "n3"]


def test_a_certificate_that_has_ended_is_said_to_have():
    with Cluster() as cluster:
        cluster.form(3, certificate_days=-1, **WITH_TLS)
        assert "its certificate has expired or is not valid yet" in trouble(cluster.url("n1"), cluster_secret=SECRET).text


def test_the_end_of_a_certificate_in_a_file(tmp_path):
    now = time.time()
    near, far = minting.by_hand((now - 70 * 86400, now + 29 * 86400)), minting.by_hand((now - 70 * 86400, now + 31 * 86400))
    assert (near["renewal"], far["renewal"]) == ("DUE", "BY_HAND") and abs(near["seconds_left"] - 29 * 86400) < 5
    assert minting.by_hand((now - 1, now + 86400))["renewal"] == "BY_HAND" and minting.by_hand((now - 86400, now + 3600))["renewal"] == "DUE"
    assert minting.by_hand(None)["seconds_left"] is None
    (tmp_path / "own.pem").write_bytes(base64.b64decode(minting.for_a_host(SECRET)) + client_pem(SECRET))
    assert 3500 < minting.by_hand(minting.times_of(str(tmp_path / "own.pem")))["seconds_left"] <= 3600
    assert minting.times_of(str(tmp_path / "none.pem")) is None


def test_a_certificate_in_a_file_that_is_near_its_end_is_marked():
    due, fine = {"seconds_left": 100000, "renewal": "DUE", "expires_at": "2027-01-01T00:00:00Z"}, {"seconds_left": 100000, "renewal": "BY_HAND", "expires_at": "2027-01-01T00:00:00Z"}
    assert of_certificates([dict(fine, node="n2")]) == []
    of_node, own = of_certificates([dict(due, node="n2"), dict(due, file="own.pem")])
    assert "of n2 ends in 1.2 days" in of_node.sentence and of_node.code == "node_certificate"
    assert "of own.pem ends in" in own.sentence and own.code == "own_certificate"


def test_the_certificate_of_a_node_is_shown(cluster):
    result = run(info, cluster, cluster_secret=SECRET, gather=["certificate"])
    assert "TLS certificates of n1, n2, n3 are valid for 7.0 days." in result["table"]
    found = result["document"]["certificate"]
    assert result["document"]["own_certificates"] == []
    assert [c["node"] for c in found] == ["n1", "n2", "n3"] and all(600000 < c["seconds_left"] <= 604800 and c["renewal"] == "HEALTHY" for c in found)
