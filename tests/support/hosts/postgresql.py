# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Small servers that answer a sign-in as PostgreSQL does."""

from __future__ import annotations

import contextlib
import socket
import struct
import threading

from ansible_collections.pragmatica.aether.plugins.module_utils.host.config.sections import Database

PASSWORD = "wörd pw"


def message(kind, body):
    return kind + struct.pack("!i", len(body) + 4) + body


def asks(step, more=b""):
    return message(b"R", struct.pack("!i", step) + more)


READY = asks(0) + message(b"S", b"server_version\x0015\0") + message(b"Z", b"I")
ROW = message(b"T", b"\0\1...") + message(b"D", b"\0\1\0\0\0\x0297") + message(b"Z", b"I")


def failure(text):
    return message(b"E", b"SFATAL\0C28P01\0M" + text.encode() + b"\0\0")


class Connection:
    def __init__(self, connection):
        self.connection = connection
        self.send = connection.sendall
        (size,) = struct.unpack("!i", connection.recv(4))
        self.start = connection.recv(size - 4)

    def password(self):
        return self.connection.recv(5000)[5:]


@contextlib.contextmanager
def server(behave):
    with socket.create_server(("127.0.0.1", 0)) as listening:

        def serve():
            with contextlib.suppress(OSError):
                connection, _address = listening.accept()
                with connection:
                    behave(Connection(connection))

        thread = threading.Thread(target=serve, daemon=True)
        thread.start()
        yield listening.getsockname()[1]
    thread.join(5)


def database(port, connections=20):
    url = "postgresql://127.0.0.1:%d/shop" % port
    return Database("database", url, "joe", PASSWORD, connections)


def finish(client, right, before=b""):
    client.send(before + READY if right else failure("wrong"))
    client.password()  # the query
    client.send(ROW)
