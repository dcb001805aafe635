# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Signing in to a database, against small servers that answer as PostgreSQL does, or badly."""

from __future__ import annotations

import base64
import hashlib
import hmac
import socket
import time

import pytest
from ansible_collections.pragmatica.aether.plugins.module_utils.host.preflight.database_check import (  # noqa: E501
    sign_in,
)
from support.hosts.postgresql import PASSWORD, asks, database, failure, finish, message, server


def signed_in(behave, timeout=2.0):
    with server(behave) as port:
        return sign_in(database(port), timeout)


def trusting(client):
    finish(client, client.start[4:].startswith(b"user\0joe\0database\0shop\0"))


def in_the_clear(client):
    client.send(asks(3))
    finish(client, client.password() == PASSWORD.encode() + b"\0")


def with_scram(client):
    client.send(asks(10, b"SCRAM-SHA-256\0\0"))
    bare = client.password().split(b"n,,", 1)[1]
    nonce = bare.split(b"r=")[1] + b"more"
    salt = b"salt"
    challenge = b"r=%s,s=%s,i=4096" % (nonce, base64.b64encode(salt))
    client.send(asks(11, challenge))
    final, proof = client.password().split(b",p=")
    salted = hashlib.pbkdf2_hmac("sha256", PASSWORD.encode(), salt, 4096)
    stored = hashlib.sha256(hmac.digest(salted, b"Client Key", "sha256")).digest()
    signature = hmac.digest(stored, b",".join((bare, challenge, final)), "sha256")
    key = bytes(a ^ b for a, b in zip(signature, base64.b64decode(proof)))
    finish(client, hashlib.sha256(key).digest() == stored, asks(12, b"v=..."))


@pytest.mark.parametrize("behave", [trusting, in_the_clear, with_scram])
def test_it_signs_in_and_learns_the_limit(behave):
    assert signed_in(behave).server == 97


def refusing(client):
    client.send(failure('database "shop" does not exist'))


def speaking_http(client):
    client.send(b"HTTP/1.1 400 Bad Request\r\n\r\n")


def closing(client):
    pass


def with_a_gssapi_only(client):
    client.send(asks(7))


def talking_for_ever(client):
    for _number in range(300):
        client.send(message(b"N", b"SNOTICE\0\0"))


@pytest.mark.parametrize(
    "behave, reason",
    [
        (refusing, 'database "shop" does not exist'),
        (speaking_http, "no PostgreSQL server"),
        (closing, "no PostgreSQL server"),
        (with_a_gssapi_only, "a way to sign in"),
        (talking_for_ever, "no PostgreSQL server"),
    ],
)
def test_the_reason_is_told(behave, reason):
    assert reason in signed_in(behave)


def test_a_server_that_trickles_does_not_hold_it_up():
    def trickle(client):
        for _number in range(50):
            client.send(b"R")
            time.sleep(0.05)

    start = time.monotonic()
    assert isinstance(signed_in(trickle, timeout=0.3), str)
    assert time.monotonic() - start < 2


def test_a_port_that_nobody_listens_on():
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    assert "refused" in sign_in(database(port), 1)
