# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An authority is recognized by its signature, with every version of cryptography."""

import subprocess

import pytest
from ansible_collections.pragmatica.aether.plugins.plugin_utils.credentials.trust import signs
from cryptography import x509

KEYS = [
    "rsa:2048",
    "rsa:2048 -sha384 -sigopt rsa_padding_mode:pss",
    "ec -pkeyopt ec_paramgen_curve:P-256",
    "ec -pkeyopt ec_paramgen_curve:P-384 -sha384",
    "ed25519",
    "ed448",
]


class Before40:
    """A certificate without what cryptography has added since version 40."""

    def __init__(self, pem):
        self.certificate = x509.load_pem_x509_certificate(pem)

    def __getattr__(self, name):
        if name in ("verify_directly_issued_by", "signature_algorithm_parameters"):
            raise AttributeError(name)
        return getattr(self.certificate, name)


@pytest.mark.processes
def test_authorities_of_one_name_sign_only_their_own_certificate(tmp_path):
    command = "openssl req -x509 -nodes -subj /CN=Same -keyout key -newkey"
    roots = [
        Before40(subprocess.check_output(f"{command} {key}".split(), cwd=tmp_path)) for key in KEYS
    ]
    for root in roots:
        assert [issuer for issuer in roots if signs(issuer, root)] == [root]
