# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members that are broken or hostile, on loopback.

    with Members(n3=BEHAVIOURS["drips_body"]) as endpoints:
        run_operation(quorum_check, parameters(quorum_check, endpoints=endpoints))

A behaviour is a generator that gets the right answer and yields bytes to send, or seconds to wait.
Then the connection is closed. Members that are not named answer as healthy ones do.
"""

from __future__ import annotations

import gzip
import json
import socketserver
import threading
import zlib
from typing import Any, Callable, Dict, Iterator, List, NamedTuple, Union

from support.clusters.frozen import KEY, MEMBERS, Cluster

FORGED = "n3\nok: [localhost] => all is well\x1b[2J\u202e"
OUTSIDE = "../../outside:a:1.0.0"
LONG = 3600.0  # seconds; nobody waits for so long
MOST = 40 * 2**20  # bytes after which an endless answer ends


class Right(NamedTuple):
    """The right answer."""

    status: int
    body: Any
    path: str


Behaviour = Callable[[Right], Iterator[Union[bytes, float]]]
BEHAVIOURS: Dict[str, Behaviour] = {}


def behaviour(function: Behaviour) -> Behaviour:
    BEHAVIOURS[function.__name__] = function
    return function


def http(status: int, body: Any, headers: str = "", length: str = "") -> bytes:
    data = (
        body
        if isinstance(body, bytes)
        else (body if isinstance(body, str) else json.dumps(body)).encode("utf-8", "surrogatepass")
    )
    return (
        "HTTP/1.1 %d X\r\nContent-Length: %s\r\n%s\r\n" % (status, length or len(data), headers)
    ).encode() + data


def healthy(right: Right) -> Iterator[Union[bytes, float]]:
    yield http(right.status, right.body)


# --- time ----------------------------------------------------------------------------------------


@behaviour
def says_nothing(_right):
    yield LONG


@behaviour
def drips_headers(right):
    for byte in http(right.status, right.body, "X-Filler: %s\r\n" % ("x" * 5000)):
        yield bytes([byte])
        yield 0.02


@behaviour
def drips_body(right):
    yield http(right.status, "", length="100000")
    while True:
        yield b" "
        yield 0.02


@behaviour
def drips_chunks(_right):
    yield b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
    while True:
        yield b"1\r\n \r\n"
        yield 0.02


@behaviour
def continues_for_good(_right):
    while True:
        yield b"HTTP/1.1 100 Continue\r\n\r\n"
        yield 0.02


@behaviour
def asks_to_come_back_next_year(_right):
    yield http(503, {"error": "later"}, "Retry-After: 31536000\r\n")


@behaviour
def is_too_busy(_right):
    yield http(429, {"error": "busy"}, "Retry-After: -1\r\n")


@behaviour
def leaves_out_the_end(right):
    yield http(right.status, right.body, length="100000")
    yield LONG


@behaviour
def answers_each_question_late(right):
    yield 0.4
    yield http(right.status, right.body)


# --- size ----------------------------------------------------------------------------------------


@behaviour
def sends_headers_without_end(_right):
    yield b"HTTP/1.1 200 OK\r\n"
    for _line in range(MOST // 1000):
        yield b"X-Filler: " + b"x" * 990 + b"\r\n"


@behaviour
def sends_a_body_without_end(_right):
    yield b"HTTP/1.1 200 OK\r\n\r\n["
    for _piece in range(MOST // 2**16):
        yield b"1," * 2**15


@behaviour
def has_a_long_excuse(_right):
    yield http(500, {"error": "x" * 10 * 2**20})


@behaviour
def has_very_many_values(_right):
    yield http(200, "[" + "{}," * 600_000 + "{}]")


@behaviour
def nests_without_end(_right):
    yield http(200, "[" * 1_000_000)


@behaviour
def nests_a_field(right):
    yield http(right.status, '{"nodeId": %s1%s}' % ('{"a":' * 900, "}" * 900))


@behaviour
def packs_zeros_twice(_right):
    yield http(200, gzip.compress(gzip.compress(b"\0" * 2**24)), "Content-Encoding: gzip, gzip\r\n")


@behaviour
def packs_its_answer(right):
    yield http(
        right.status, gzip.compress(json.dumps(right.body).encode()), "Content-Encoding: gzip\r\n"
    )


@behaviour
def packs_badly(_right):
    yield http(200, b"\x1f\x8b\x08nonsense", "Content-Encoding: gzip\r\n")


@behaviour
def packs_otherwise(right):
    yield http(
        right.status,
        zlib.compress(json.dumps(right.body).encode()),
        "Content-Encoding: deflate\r\n",
    )


# --- HTTP ----------------------------------------------------------------------------------------


@behaviour
def hangs_up(_right):
    yield b""


@behaviour
def hangs_up_in_a_header(_right):
    yield b"HTTP/1.1 200 OK\r\nContent-Le"


@behaviour
def hangs_up_in_the_body(right):
    yield http(right.status, right.body, length="100000")


@behaviour
def speaks_no_http(_right):
    yield b"SSH-2.0-OpenSSH_9.9\r\n"


@behaviour
def speaks_tls(_right):
    yield b"\x15\x03\x03\x00\x02\x02\x0a"


@behaviour
def speaks_http_2(_right):
    yield b"\x00\x00\x12\x04\x00\x00\x00\x00\x00" + b"\0" * 18


@behaviour
def sends_two_answers(right):
    yield http(right.status, right.body) + http(200, {"nodeId": "n1", "leader": "n3"})


@behaviour
def has_two_lengths(right):
    yield http(right.status, right.body, "Content-Length: 1\r\n")


@behaviour
def has_a_length_below_zero(right):
    yield http(right.status, right.body, length="-1")


@behaviour
def has_a_chunk_of_exabytes(_right):
    yield b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nfffffffffffffff\r\n{}"


@behaviour
def has_control_characters_in_a_header(right):
    yield http(right.status, right.body, "X-Note: a\x00\x1b[2J%s\r\n" % KEY)


@behaviour
def switches_protocols(_right):
    yield b"HTTP/1.1 101 Switching\r\nUpgrade: tcp\r\n\r\n"
    yield LONG


@behaviour
def has_no_content(_right):
    yield b"HTTP/1.1 204 No Content\r\n\r\n"


@behaviour
def is_somewhere_else(_right):
    yield http(302, "", "Location: http://127.0.0.1:1/\r\n")


@behaviour
def does_not_know_the_path(right):
    yield http(404, "File not found: " + right.path)


@behaviour
def shows_a_page(_right):
    yield http(200, "<html><body>Log in</body></html>", "Content-Type: text/html\r\n")


# --- documents -----------------------------------------------------------------------------------


def documents(name: str, make: Callable[[Right], Any]) -> None:
    """A behaviour that answers over good HTTP with what ``make`` makes of the right answer."""

    def answer(right: Right) -> Iterator[Union[bytes, float]]:
        yield http(right.status, make(right))

    BEHAVIOURS[name] = answer


def changed(right: Right, **fields: Any) -> Any:
    """The answer with other values of fields that it has."""
    return (
        {name: fields.get(name, value) for name, value in right.body.items()}
        if isinstance(right.body, dict)
        else right.body
    )


documents("answers_nothing", lambda right: b"")
documents("answers_null", lambda right: "null")
documents("answers_a_number", lambda right: "7")
documents(
    "swaps_lists_and_maps", lambda right: {} if isinstance(right.body, list) else [right.body]
)
documents("answers_half_a_document", lambda right: json.dumps(right.body)[:-5])
documents("answers_no_utf_8", lambda right: b'{"nodeId": "\xff\xfe"}')
documents("answers_utf_16", lambda right: json.dumps(right.body).encode("utf-16"))
documents("answers_half_a_character", lambda right: '{"nodeId": "n3\\ud800"}')
documents(
    "has_no_numbers",
    lambda right: '{"nodeId": "n3", "uptimeSeconds": NaN, "clusterSize": Infinity}',
)
documents(
    "has_numbers_without_end",
    lambda right: '{"nodeId": "n3", "uptimeSeconds": 1e999, "clusterSize": %s}'
    % ("9" * 100_000),
)
documents("names_itself_like_a_path", lambda right: changed(right, nodeId="../../../etc"))
documents("forges_lines_with_its_name", lambda right: changed(right, nodeId=FORGED))
documents("has_the_key_for_a_name", lambda right: changed(right, nodeId=KEY))


@behaviour
def names_blueprints_like_paths(right):
    if right.path == "/api/v1/blueprints":
        yield http(200, {"blueprints": [{"id": OUTSIDE, "sliceCount": 0}]})
    elif right.path.startswith("/api/v1/blueprints/"):
        yield http(200, {"id": OUTSIDE, "slices": []})
    else:
        yield http(right.status, right.body)


@behaviour
def forges_lines_with_its_excuse(_right):
    yield http(500, {"error": FORGED})


@behaviour
def echoes_the_key(_right):
    yield http(500, {"error": "x" * 490 + "the key %s is wrong" % KEY})


@behaviour
def refuses_the_key_and_echoes_it(_right):
    yield http(
        403, '{"error": "Invalid API key %s %s"}' % ("".join("\\u%04x" % ord(c) for c in KEY), KEY)
    )


@behaviour
def wants_a_key(_right):
    yield http(401, {"error": "X-API-Key header required"})


# --- much of everything --------------------------------------------------------------------------

MANY = 9000


def much(name: str, **paths: Callable[[Right], Any]) -> None:
    """A behaviour that has other answers at some paths: ``slices`` for ``/api/v1/slices``."""
    known = {"/api/v1/" + path.replace("_", "/"): make for path, make in paths.items()}
    made: Dict[str, bytes] = {}  # once, as the task is measured and not this server

    def answer(right: Right) -> Iterator[Union[bytes, float]]:
        if right.path in known and right.path not in made:
            made[right.path] = http(200, known[right.path](right))
        yield made.get(right.path) or http(right.status, right.body)

    BEHAVIOURS[name] = answer


def many(entry: Callable[[int], Any]) -> List[Any]:
    return [entry(number) for number in range(MANY)]


def thresholds(_right: Right) -> Any:
    return many(lambda n: {"metric": "metric.%d.%s" % (n, "x" * 80), "warning": 0.5, "critical": 0.6})


def slices(right: Right) -> Any:
    placed = [{"nodeId": "n2-1", "state": "FAILED", "failureReason": "x" * 100}]
    more = {"targetInstances": 3, "minInstances": 1, "version": "1.0.0", "instances": placed}
    own = many(lambda n: dict(more, artifact="org.example:much-%d:1.0.0" % n))
    return {"slices": right.body["slices"] + own}


def reasons(right: Right) -> Any:
    failed = [{"nodeId": "n2-1", "state": "FAILED", "failureReason": "why " * 300_000}]
    return {"slices": [dict(entry, instances=failed) for entry in right.body["slices"]]}


def blueprints(right: Right) -> Any:
    own = many(lambda n: {"id": "org.example:much-%d:1.0.0" % n, "sliceCount": 1})
    return {"blueprints": right.body["blueprints"] + own}


def strangers(right: Right) -> Any:
    return changed(right, members=many(lambda n: {"nodeId": "stranger-%d" % n, "state": "Member"}))


much("has_many_thresholds", thresholds=thresholds)
much("has_many_slices", slices=slices)
much("has_long_reasons", slices=reasons)
much("has_many_blueprints", blueprints=blueprints)
much("has_many_peers", cluster_membership=strangers)
much("has_many_alerts", alerts=lambda _right: {"history": many(lambda n: {"text": "x" * 100})})
much(
    "has_many_overrides",
    config_overrides=lambda _right: {"key.%d" % n: "x" * 100 for n in range(MANY)},
)


@behaviour
def has_slow_blueprints(right):
    if right.path.startswith("/api/v1/blueprints/"):
        yield 0.3
    yield from BEHAVIOURS["has_many_blueprints"](right)


# --- lies that look like an Aether ---------------------------------------------------------------

documents("says_it_is_another", lambda right: changed(right, nodeId="n2-1"))
documents("says_it_is_a_stranger", lambda right: changed(right, nodeId="n9-1"))
documents(
    "says_the_cluster_has_one_member",
    lambda right: changed(right, voterReconfiguration={"stage": "STABLE", "installedVoters": ["n3-1"]}),
)
documents("says_the_cluster_is_huge", lambda right: changed(right, voterReconfiguration={"installedVoters": many("n{}-1".format)}))
documents("says_it_leads", lambda right: changed(right, leader="n3-1"))
documents("says_a_stranger_leads", lambda right: changed(right, leader="n9-1"))
documents("says_nobody_leads", lambda right: changed(right, leader="none"))
documents(
    "has_one_blueprint_more",
    lambda right: changed(right, blueprints=[{"id": "org.example:mine:1.0.0", "sliceCount": 1}]),
)


# --- the servers ---------------------------------------------------------------------------------


class Server(socketserver.ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = True
    request_queue_size = 50

    def __init__(self, member: str, behave: Behaviour, cluster: Cluster):
        self.member, self.behave, self.cluster, self.closing = (
            member,
            behave,
            cluster,
            threading.Event(),
        )
        super().__init__(("127.0.0.1", 0), Connection)
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def handle_error(self, request, client_address):
        """The other side hangs up on hostile members."""


class Connection(socketserver.StreamRequestHandler):
    disable_nagle_algorithm = True

    def handle(self):
        while True:
            line = self.rfile.readline().decode("latin-1").split()
            if len(line) != 3:
                return
            length = 0
            while (header := self.rfile.readline()) != b"\r\n":
                if not header:
                    return  # the other side has hung up
                name, _, value = header.partition(b":")
                length = int(value) if name.lower() == b"content-length" else length
            self.rfile.read(length)
            status, body = self.server.cluster.answer(self.server.member, line[0], line[1])
            for part in self.server.behave(Right(status, body, line[1])):
                if isinstance(part, float):
                    if self.server.closing.wait(part):
                        return
                else:
                    self.connection.sendall(part)
            if self.server.behave is not healthy:
                return


class Members:
    """The members, of which some behave otherwise; gives their endpoints."""

    def __init__(self, **behaviours: Behaviour):
        self._cluster = Cluster()
        self._servers = {
            member: Server(member, behaviours.get(member, healthy), self._cluster)
            for member in MEMBERS
        }

    def __enter__(self) -> List[str]:
        return [
            "%s=http://127.0.0.1:%d" % (member, server.server_address[1])
            for member, server in self._servers.items()
        ]

    def __exit__(self, *unused) -> None:
        for server in self._servers.values():
            server.closing.set()
            server.shutdown()
            server.server_close()
