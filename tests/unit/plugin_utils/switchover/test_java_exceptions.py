# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exceptions in a node's journal."""

from ansible_collections.pragmatica.aether.plugins.plugin_utils.switchover.journals import (
    root_causes,
)

JOURNAL = """\
07:44:50.100 [p-1] ERROR o.e.Loader.logError() - cart: java.lang.reflect.InvocationTargetException
\tat java.base/java.lang.reflect.Method.invoke(Method.java:565)
Caused by: java.lang.IllegalStateException: no database
        at org.example.Cart.start(Cart.java:33) ~[cart.jar:?]
        at org.example.CartError.main(CartError.java:3)
07:44:51.920 [loop-5] ERROR o.e.Handler.exceptionCaught() - a client has gone
java.net.SocketException: Connection reset
        at sun.nio.ch.SocketChannelImpl.read(SocketChannelImpl.java:489) ~[?:?]
io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 474554
Exception in thread "main" java.lang.OutOfMemoryError: Java heap space
"""


def test_each_root_cause_is_found_once_without_the_harmless_ones():
    assert root_causes((JOURNAL * 2).splitlines()) == [
        "java.lang.IllegalStateException: no database (at org.example.Cart.start(Cart.java:33))",
        "java.lang.OutOfMemoryError: Java heap space",
    ]
