# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The certificate files that the inventory has for a node with the runbook's API.

Each function raises BadCredential for a file that cannot be read.
"""

from __future__ import annotations

import ipaddress
import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.loader import lookup_loader

from ...module_utils.api.minting import AUTHORITY_KEY, CLOCKS, LIFE, validity
from ..ansible_compat.variables import loader_of
from ..inventory.variables import Variables, value_of
from ..run_state import HostResults
from .formats import (
    PEM,
    BadCredential,
    certificates_in,
    certificates_text,
    is_key_of,
    key_in,
    key_text,
)
from .trust import Party, has_expired, signs

with suppress(ImportError):  # ansible-core needs it, but ansible-test imports plugins without it
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec

CA = "aether_tls_ca"
CERT = "aether_tls_cert"
KEY = "aether_tls_key"
OWN_CA = "aether_tls_own_ca"
ANY_BYTES = "latin-1"  # this encoding has a character for each byte
FILE_NAME = re.compile(r".*\.\w{1,8}")  # any other value may be a key in an unknown form


@dataclass(frozen=True)
class Identity(Party):
    files: dict[str, str]  # by name, what is written into aether_config_dir


def has_tls_files(variables: Variables) -> bool:
    """Whether TLS is on, and the variables name all that a node needs for it."""
    if not value_of("aether_tls", variables):
        return False
    if value_of(OWN_CA, variables):
        return Path(_of_own_ca(variables, AUTHORITY_KEY)).is_file()
    return all(value_of(name, variables) for name in (CA, CERT, KEY))


def require_tls_files(variables: Variables) -> None:
    """Raise BadCredential if TLS is on, and the variables do not name all that a node needs."""
    if has_tls_files(variables) or not value_of("aether_tls", variables):
        return
    if value_of(OWN_CA, variables):
        raise BadCredential(f"The controller has no {AUTHORITY_KEY} in {OWN_CA}.")
    raise BadCredential(f"Not all of {CA}, {CERT} and {KEY} are set.")


def tls_texts(variables: Variables) -> dict[str, str]:
    """By name, the files in aether_config_dir.

    With a private authority, the key is on the host, and role aether_tls signs the certificate.
    """
    if not value_of(OWN_CA, variables):
        return _given_identity(variables).files
    content = _authorities_file(variables)
    texts = {"ca.pem": certificates_text(certificates_in(content, CA), content)}
    if signed := HostResults(variables).signed_certificate:
        texts["node.pem"] = signed
    return texts


def identity_of(variables: Variables, address: str) -> Identity:
    """Return what the node will start with. A private authority signs a sample for that."""
    if not value_of(OWN_CA, variables):
        return _given_identity(variables)
    authority = _own_authority(variables)
    key = ec.generate_private_key(ec.SECP256R1())
    now = datetime.now(timezone.utc)
    sample = x509.CertificateBuilder(
        issuer_name=authority.subject,
        subject_name=x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "sample")]),
        public_key=key.public_key(),
        serial_number=x509.random_serial_number(),
        not_valid_before=now - CLOCKS,
        not_valid_after=now + LIFE,
    ).add_extension(x509.SubjectAlternativeName([_name_for(address)]), critical=False)
    for extension in authority.extensions:  # two private authorities may have one name
        if isinstance(extension.value, x509.SubjectKeyIdentifier):
            issuer = x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(extension.value)
            sample = sample.add_extension(issuer, critical=False)
    signed = sample.sign(_own_authority_key(variables, authority), hashes.SHA256())
    chain_text = certificates_text([signed])
    files = {**tls_texts(variables), "node.pem": chain_text, "node.key": key_text(key, chain_text)}
    return Identity(certificates_in(_authorities_file(variables), CA), [signed], files)


def is_due(variables: Variables, running: Party | None) -> bool:
    """Whether the private authority would replace the certificate of a running node."""
    if not (running and has_tls_files(variables) and value_of(OWN_CA, variables)):
        return False
    _begin, end = validity(running.chain[0])
    margin = timedelta(days=value_of("aether_tls_renew_days", variables))
    ends_soon = end - margin < datetime.now(timezone.utc)
    return ends_soon or not signs(_own_authority(variables), running.chain[0])


def has_expired_for(running: Party, address: str) -> bool:
    """Whether a running node's certificate names its address, and is past its date."""
    names = [
        name
        for extension in running.chain[0].extensions
        if isinstance(extension.value, x509.SubjectAlternativeName)
        for name in extension.value
    ]
    return any(map(has_expired, running.chain)) and _name_for(address) in names


def _given_identity(variables: Variables) -> Identity:
    given = {name: _read(variables, name) for name in (CA, CERT, KEY)}
    authorities = certificates_in(given[CA], CA)
    certificates = certificates_in(given[CERT], CERT)
    key = key_in(given[KEY], KEY)
    chain = sorted(certificates, key=lambda certificate: not is_key_of(key, certificate))
    if not is_key_of(key, chain[0]):
        raise BadCredential(f"{KEY} is not the key of {CERT}. Use the two files of one request.")
    chain_text = certificates_text(chain, given[CERT])
    files = {
        "ca.pem": certificates_text(authorities, given[CA]),
        "node.pem": chain_text,
        "node.key": key_text(key, chain_text, given[KEY]),
    }
    return Identity(authorities, chain, files)


def _name_for(address: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(address))
    except ValueError:
        return x509.DNSName(address)


def _of_own_ca(variables: Variables, name: str) -> str:
    return str(Path(value_of(OWN_CA, variables), name).expanduser())


def _authorities_file(variables: Variables) -> bytes:
    if value_of(CA, variables):
        return _read(variables, CA)
    return _read_file(variables, OWN_CA, _of_own_ca(variables, "ca.pem"))


def _own_authority(variables: Variables) -> x509.Certificate:
    content = _read_file(variables, OWN_CA, _of_own_ca(variables, "ca.pem"))
    return certificates_in(content, f"ca.pem in {OWN_CA}")[0]


def _own_authority_key(variables: Variables, authority: x509.Certificate) -> Any:
    content = _read_file(variables, OWN_CA, _of_own_ca(variables, AUTHORITY_KEY))
    passphrase = value_of("aether_tls_ca_passphrase", variables).encode()
    try:
        key = serialization.load_pem_private_key(content, passphrase or None)
    except (TypeError, ValueError):
        raise BadCredential(
            f"aether_tls_ca_passphrase does not open ca.key in {OWN_CA}. Set it as it was for the"
            " playbook authority."
        ) from None
    if not is_key_of(key, authority):
        raise BadCredential(f"ca.key in {OWN_CA} is not the key of ca.pem. Restore the folder.")
    return key


def _read(variables: Variables, name: str) -> bytes:
    """Return the PEM text in a variable, or the file that it names."""
    value: str = value_of(name, variables)
    return value.encode() if PEM in value.encode() else _read_file(variables, name, value)


def _read_file(variables: Variables, name: str, path: str) -> bytes:
    """A file of ansible-vault is decrypted in memory."""
    file = Path(path).expanduser().absolute()
    try:
        content = file.read_bytes()
        if not content.startswith(b"$ANSIBLE_VAULT"):
            return content
        loader = loader_of(getattr(variables, "data", variables).get("hostvars"))
        if hasattr(loader, "get_text_file_contents"):  # since ansible-core 2.19
            return bytes(loader.get_text_file_contents(str(file), ANY_BYTES), ANY_BYTES)
        lookup = lookup_loader.get("ansible.builtin.file", loader=loader)
        text: str = lookup.run([str(file)], {}, rstrip=False)[0]
        return text.encode(errors="surrogateescape")
    except OSError as error:
        shown = path if FILE_NAME.fullmatch(path) else "a file"
        raise BadCredential(
            f"{name} names {shown}, which the controller cannot read: {error.strerror}."
        ) from None
    except AnsibleError:
        message = f"{name} is encrypted. Give the right password of the vault."
        raise BadCredential(message) from None
