# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the commands that the messages advise for a file in another format."""

import re
import shutil
import subprocess

import pytest
from support.files.certificates import NODE, A, problem

pytestmark = pytest.mark.processes

NODE_FILES = ("tls_cert", "tls_key")
CLIENT_FILES = ("client_cert", "client_key")
EXPORT = "openssl pkcs12 -export -in both.pem -passout pass:changeit"
STORE = "-srcstorepass changeit -deststorepass changeit"
KEYSTORE = f"{EXPORT} -out p12 && keytool -importkeystore -srckeystore p12 {STORE} -destkeystore"
PKCS7 = "openssl crl2pkcs7 -nocrl -certfile ca.pem -out FILE"
# What people would type at the prompts.
PASSWORDS = {
    "openssl pkcs12": "-passin pass:changeit",
    "openssl pkey": "-passin pass:changeit",
    "keytool": STORE,
    "ansible-vault": "--vault-password-file words",
}
FILES = {
    "passphrase": ("openssl pkey -in both.pem -aes256 -passout pass:changeit >FILE", ["tls_key"]),
    "PKCS#12": (f"{EXPORT} -out FILE", NODE_FILES),
    "PKCS#12 as of mkcert": (f"{EXPORT} -legacy -out FILE", NODE_FILES + CLIENT_FILES),
    "PKCS#12 of a client": (f"{EXPORT} -legacy -out FILE", CLIENT_FILES),
    "JKS": (f"{KEYSTORE} FILE -deststoretype JKS", NODE_FILES),
    "JCEKS": (f"{KEYSTORE} FILE -deststoretype JCEKS", CLIENT_FILES),
    "truststore": (
        "keytool -importcert -noprompt -file ca.pem -keystore FILE -storetype JKS"
        " -storepass changeit",
        ["tls_ca"],
    ),
    "UTF-16": ("iconv -t UTF-16 both.pem >FILE", NODE_FILES),
    "UTF-16 of a client": ("iconv -t UTF-16 ca.pem >FILE", ["ca_path"]),
    "DER": ("openssl x509 -in ca.pem -outform DER -out FILE", ["ca_path"]),
    "DER key": ("openssl pkey -in both.pem -outform DER -out FILE", ["client_key"]),
    "DER key with a passphrase": (
        "openssl pkcs8 -topk8 -in both.pem -outform DER -passout pass:changeit -out FILE",
        ["client_key"],
    ),
    "PKCS#7": (PKCS7, ["ca_path"]),
    "PKCS#7 in DER": (f"{PKCS7} -outform DER", ["ca_path"]),
    "vault": (
        "ansible-vault encrypt both.pem --output FILE --vault-password-file words",
        ["client_key"],
    ),
}


@pytest.mark.parametrize("form", FILES)
def test_the_advised_commands_convert_the_file(tmp_path, form):
    making, names = FILES[form]
    if "keytool" in making and not shutil.which("keytool"):
        pytest.skip("needs Java's keytool")

    def run(command):
        subprocess.run(command, shell=True, cwd=tmp_path, check=True, stdin=subprocess.DEVNULL)

    def problem_with(file):
        given = dict.fromkeys(names, (tmp_path / file).read_bytes())
        return problem(tmp_path, {"client_cert": NODE.pem, "client_key": NODE.key_file(), **given})

    (tmp_path / "both.pem").write_bytes(NODE.pem + NODE.key_file())
    (tmp_path / "ca.pem").write_bytes(A.pem)
    (tmp_path / "words").write_text("changeit")
    run(making)
    for command in re.findall(r"(?:with|and) '([^']*)'", problem_with("FILE")):
        typed = [words for program, words in PASSWORDS.items() if command.startswith(program)]
        run(" ".join([command, *typed]))
    assert problem_with("NEW") == ""
