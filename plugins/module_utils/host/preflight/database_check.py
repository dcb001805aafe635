# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Signs in to the databases of a node from its host, and says which ones the node could not use.

The product does not: with a wrong password, slices are active and only their requests fail
(docs/product.md 9). The hosts have no client of PostgreSQL, so this speaks version 3 of its
protocol. It uses no TLS, like the product.
"""

from __future__ import annotations

import hashlib
import hmac
import os
import re
import socket
import struct
from base64 import b64decode, b64encode
from collections.abc import Sequence
from typing import Any, NamedTuple

from ..config.sections import Database, settings_in
from ..system.machine import read_text
from ..system.systemd import read_environment
from ..system.threads import ask_at_once

CLEARTEXT, MD5, SASL, SASL_CONTINUE = 3, 5, 10, 11
DONE = (0, 12)  # steps that want no answer
LONGEST_MESSAGE = 1 << 16
FEWER = "Lower pool_config.max_connections in aether_config, or raise %s"
START = "Start the database, let this host in, or correct the section %s of aether_config"

# No limit but max_connections counts for a superuser. PostgreSQL 16 has added reserved_connections.
LIMITS = b"""SELECT CASE WHEN rolsuper THEN current_setting('max_connections') ELSE concat_ws(' ',
  current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
    - coalesce(current_setting('reserved_connections', true)::int, 0),
  rolconnlimit, datconnlimit) END
FROM pg_roles, pg_database WHERE rolname = session_user AND datname = current_database()"""
UNLIMITED = -1


class Limits(NamedTuple):
    """How many connections the user may open: to the server, at all, and to this database."""

    server: int
    user: int = UNLIMITED
    database: int = UNLIMITED


NONE_LEFT = Limits(0)


class Refused(Exception):
    """What the server said."""


def check(databases: Sequence[Database], seconds: float) -> tuple[dict[Database, str], list[str]]:
    """What is wrong, in sentences: (of each database that this host cannot use, of the servers).

    ``seconds``: for the answers of all.
    """
    answers = ask_at_once(lambda database: sign_in(database, seconds), databases, seconds)
    refused, short = {}, dict[str, None]()
    for database, answer in zip(databases, answers):
        server, user = "%s:%d" % database.server, database.username or "nobody"
        cannot = "This host cannot use the database %s at %s as %s" % (database.name, server, user)
        if not isinstance(answer, Limits):
            why = answer or "no answer within %.0f s" % seconds
            refused[database] = f"{cannot}: {why}. {START % database.section}."
        elif answer == NONE_LEFT:
            fewer = FEWER % "the limit of the server, the user or the database"
            refused[database] = "%s: all its connections are in use. %s." % (cannot, fewer)
        else:
            short.update(dict.fromkeys(_exceeded(database, answer)))
    return refused, list(short)


def _exceeded(database: Database, limits: Limits) -> list[str]:
    """A sentence for each limit that the members may exceed."""
    server, own = "the database server %s:%d" % database.server, "its CONNECTION LIMIT"
    places = (
        (database.connections, "to " + server, "max_connections of the server"),
        (database.user_connections, "as the user %s of %s" % (database.username, server), own),
        (database.database_connections, "to %s on %s" % (database.name, server), own),
    )
    text = "The members may open %d connections %s, which allows %d. %s."
    return [
        text % (wanted, where, limit, FEWER % setting)
        for (wanted, where, setting), limit in zip(places, limits)
        if UNLIMITED < limit < wanted
    ]


def is_known(database: Database, config_dir: str) -> bool:
    """Whether the node has the database already, with the same user and password."""
    settings = settings_in(read_text(config_dir + "/aether.toml"))
    environment = read_environment(read_text(config_dir + "/aether.env"))
    values = filter(None, (database.async_url, database.username))
    is_same = all(value in settings.values() for value in values)
    for key in ("host", "port", "database"):
        name = "%s.%s" % (database.section, key)
        had = environment.get(
            "AETHER_" + name.replace(".", "_").upper(), str(settings.get(name, ""))
        )
        is_same = is_same and str(getattr(database, key) or "") == ("" if had == "0" else had)
    return is_same and database.password in ["", *environment.values()]


def sign_in(database: Database, seconds: float) -> Limits | str:
    """How many connections the server allows, or why it cannot be used, without the password.

    NONE_LEFT if all are in use. Empty if it does not answer. ``seconds``: without a byte.
    """
    try:
        with socket.create_connection(database.server, seconds) as link:
            return _talk(link.makefile("rwb"), database)
    except Refused as error:
        return str(error)
    except socket.timeout:
        return ""
    except OSError as error:
        return error.strerror or str(error)
    except (ValueError, KeyError, TypeError, struct.error):
        return "what answers there is no PostgreSQL server"


def _talk(server: Any, database: Database) -> Limits:
    words = ("user", database.username, "database", database.name, "application_name", "aether")
    _send(server, b"", struct.pack("!i", 196608) + "\0".join(words).encode() + b"\0\0")
    mine = b"n=,r=" + b64encode(os.urandom(18))
    while True:
        kind, size = struct.unpack("!ci", server.read(5))
        if not 4 <= size <= LONGEST_MESSAGE:
            raise ValueError(size)
        body = server.read(size - 4)
        if kind == b"E" and b"\0C53300\0" in body:  # too_many_connections
            return NONE_LEFT
        if kind == b"E":
            reason = re.findall(rb"\0M([^\0]{,300})", body)
            raise Refused(b"".join(reason[:1]).decode("utf-8", "replace").rstrip("."))
        if kind == b"R":
            (step,) = struct.unpack("!i", body[:4])
            if step not in DONE:
                _send(server, b"p", _proof(step, body[4:], database, mine))
        elif kind == b"Z":  # signed in
            _send(server, b"Q", LIMITS + b"\0")
        elif kind == b"D":
            return Limits(*map(int, body[6:].split()))


def _send(server: Any, kind: bytes, body: bytes) -> None:
    server.write(kind + struct.pack("!i", len(body) + 4) + body)
    server.flush()


def _proof(step: int, challenge: bytes, database: Database, mine: bytes) -> bytes:
    """That this client knows the password, in the way that the server wants.

    ``mine``: the client's first message of SCRAM-SHA-256 (RFC 5802, RFC 7677).
    """
    password, user = database.password.encode(), database.username.encode()
    if step == CLEARTEXT:
        return password + b"\0"
    if step == MD5:
        inner = hashlib.md5(password + user).hexdigest().encode()
        return b"md5" + hashlib.md5(inner + challenge).hexdigest().encode() + b"\0"
    if step == SASL and b"SCRAM-SHA-256\0" in challenge:
        return b"SCRAM-SHA-256\0" + struct.pack("!i", len(mine) + 3) + b"n,," + mine
    if step != SASL_CONTINUE:
        raise Refused("it wants a way to sign in that is not known here (%d)" % step)
    parts = dict(part.split(b"=", 1) for part in challenge.split(b","))
    salt, rounds = b64decode(parts[b"s"]), int(parts[b"i"])
    salted = hashlib.pbkdf2_hmac("sha256", password, salt, rounds)
    key = hmac.digest(salted, b"Client Key", "sha256")
    last = b"c=biws,r=" + parts[b"r"]
    signed = b",".join((mine, challenge, last))
    signature = hmac.digest(hashlib.sha256(key).digest(), signed, "sha256")
    return last + b",p=" + b64encode(bytes(a ^ b for a, b in zip(key, signature)))
