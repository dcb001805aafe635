# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends requests to the members: keys, retries and sizes. Only this module imports httpx.

A host that lacks httpx sends them with ``standard_http.py``, and so does every keeper.

A request is a read, a probe (a POST that changes nothing) or a write. Reads are
repeated after network errors, from overloaded nodes, and while the answer is "not yet". A write
that ends with an error may have been applied (docs/product.md 7), so it is repeated only after
a read has shown that it had no effect.

Answers are untrusted. Each has a deadline and a maximum size. Its document is exact, and what a
message quotes of it is cleaned (``deadlines.py``, ``untrusted.py``).
"""

from __future__ import annotations

import contextlib
import contextvars
import functools
import json
import logging
import re
import socket
import ssl
import sys
import time
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Any, Callable
from weakref import WeakSet

from ..basics.errors import AetherError
from ..basics.option_names import named
from .access import Access, Accesses
from .admin_key import admin_key
from .deadlines import Deadline, within
from .endpoints import Endpoint, EndpointTrouble, at_port
from .exchange import Connections, Incoming, NoResponse, Outgoing
from .not_yet import PAUSE, Patience, says_not_yet
from .request_log import Request, log_request
from .routing import OUT_OF_REACH, Way, current_way, proxy_of
from .standard_http import StandardConnections
from .tls import tls_context, tls_trouble
from .untrusted import Cleaner, parse_answer

OLDEST_HTTPX, TOO_NEW_HTTPX = [0, 23], [1, 0]  # httpx 1 has no HTTPTransport
# httpx does without its command line, whose libraries take longer to load than httpx itself.
sys.modules.setdefault("httpx._main", None)  # type: ignore[arg-type]
HTTPX_ERROR: ImportError | None = None
try:
    # Otherwise httpx imports it with its first client, again in every worker that Ansible forks.
    import httpcore
    import httpx

    _version = re.findall(r"\d+", getattr(httpx, "__version__", ""))[:2]
    if not OLDEST_HTTPX <= list(map(int, _version)) < TOO_NEW_HTTPX:
        raise ImportError("httpx has a version that the client cannot use")
    try:
        from httpcore._backends.sync import SyncStream
    except ImportError:  # an older httpcore, as on Debian 12
        from httpcore.backends.sync import SyncStream  # type: ignore[no-redef]
except ImportError as error:
    httpx = None  # type: ignore[assignment]
    HTTPX_ERROR = error

# Else each request would be a line in Ansible's log file.
logging.getLogger("httpx").setLevel(logging.WARNING)

MAX_ANSWER = 2 * 2**20  # bytes; the largest measured answer has 40 KB
MAX_REFUSAL = 64 * 2**10  # bytes that are read of an error
LONGEST_SENTENCE = 500  # characters of a member's message
SLOWEST = 2**20  # bytes per second; a slower transfer of an artifact times out
RETRY_STATUS = (429, 502, 503, 504)  # of an overloaded node
READ_RETRIES = 2
FIRST_BACK_OFF = 0.15
WRITE_TRIES = 3
VANISHED = (
    "%s has stopped answering during the upload, so that is not repeated. If its journal shows an"
    " OutOfMemoryError, raise aether_heap first."
)

Write = tuple[str, str, object]  # method, path and body of a request that changes something


def missing_httpx() -> str:
    """What to install, for the user. Empty if it is there."""
    text = (
        "The Python library httpx is missing on %s (%s), too old or too new. Install it with:"
        " %s -m pip install 'httpx<1' --upgrade"
    )
    python = sys.executable
    return text % (socket.gethostname(), python, python) if HTTPX_ERROR else ""


@dataclass(frozen=True)
class Answer:
    """``status`` and the JSON document, None where the answer is not JSON.

    ``text``: the start of such an answer. ``data``: as it came.
    ``cleaner``: for the parts of the document that people get to read.
    """

    status: int
    document: Any
    text: str = ""
    data: bytes = b""
    cleaner: Cleaner = field(default_factory=Cleaner, compare=False, repr=False)

    def get(self, name: str) -> Any:
        """A field of the document, for a message. None if the document has no such field."""
        value = self.document.get(name) if isinstance(self.document, dict) else None
        return self.cleaner.document(value)

    @property
    def error(self) -> str:
        """The node's error message, or an empty string."""
        text = self.get("error") or self.status >= 400 and self.get("detail")
        if text:
            return str(text)[:LONGEST_SENTENCE]
        if self.status < 400:
            return ""
        document = self.cleaner.document(self.document)
        return (json.dumps(document) if document else self.text.strip())[:LONGEST_SENTENCE]


class NoConnection(EndpointTrouble):
    """The request was not sent: nothing listens there, or a firewall is between."""


class ReceiverVanished(EndpointTrouble):
    """A member has stopped answering during an upload, which could end the next one, too."""


class Client:
    """Asks several endpoints at once over kept-alive connections.

    ``connect_timeout``: seconds until a connection fails. ``read_timeout``: seconds without a byte
    until an endpoint counts as hanging. One request with its retries never takes longer than the
    sum of both, unless the answer is "not yet". ``allow_writes``: False in check mode. The client
    then refuses writes. ``tls``: the options of ``tls_context``. ``former_ports``: ``HOST:PORT`` of
    an endpoint -> the port on which its node listens until it restarts. ``plain_members``,
    ``previous_cluster_secret``: what nodes may run with until then, see ``access.py``.
    """

    def __init__(
        self,
        endpoints: Sequence[Endpoint],
        api_key: str = "",
        connect_timeout: float = 2.0,
        read_timeout: float = 5.0,
        use_proxy: bool = False,
        allow_writes: bool = True,
        transport: Any = None,
        former_ports: Mapping[str, int] | None = None,
        plain_members: Collection[str] = (),
        previous_cluster_secret: str = "",
        **tls: Any,
    ):
        if use_proxy and HTTPX_ERROR:
            raise AetherError("no_httpx", f"{named('use_proxy')} needs httpx. {missing_httpx()}")
        self.endpoints = tuple(endpoints)
        self.names = {endpoint.name for endpoint in endpoints}  # of all known members
        self.allow_writes = allow_writes
        self._former_ports = former_ports or {}
        self._timeouts = connect_timeout, read_timeout
        self._use_proxy, self._transport, self._sleep = use_proxy, transport, time.sleep
        self.way = None if use_proxy else current_way()
        secret = tls.get("cluster_secret") or ""
        has_only_authority = bool(tls.get("ca_path")) and not tls.get("client_cert")
        can_verify = bool(secret) or has_only_authority
        self._tls = tls
        self._verify: ssl.SSLContext | None = None
        self.own_files: tuple[str, ...] = ()  # files with our own certificates
        if any(endpoint.url.startswith("https:") for endpoint in self.endpoints):
            self._verify = tls_context(**tls)
            self.own_files = tuple(filter(None, (tls.get("ca_path"), tls.get("client_cert"))))
        self._previous: Client | None = None
        if previous_cluster_secret not in ("", secret):
            self._previous = Client(
                endpoints,
                api_key,
                connect_timeout,
                read_timeout,
                use_proxy,
                cluster_secret=previous_cluster_secret,
            )
        self._accesses = Accesses(plain_members, can_verify, self._previous is not None)
        self.sends_admin_key = bool(secret) and not api_key
        secrets = {"api_key": api_key, "previous_cluster_secret": previous_cluster_secret}
        self.cleaner = Cleaner.of_connection({**secrets, **tls})
        self._headers = {"Accept": "application/json", "Accept-Encoding": "identity"}
        if api_key:
            if not (api_key.isascii() and api_key.isprintable()):
                text = "%s has a character that a header cannot have. Give only the key."
                raise AetherError("bad_input", text % named("api_key"))
            self._headers["X-API-Key"] = api_key
        elif secret:
            self._headers["X-API-Key"] = admin_key(secret)
        self._connections: dict[str, Connections] = {}
        self._down: set[str] = set()  # URLs whose last request got no connection
        self._patience = Patience()
        self._sockets: dict[str, WeakSet[socket.socket]] = defaultdict(WeakSet)

    def close(self) -> None:
        for connection in self._connections.values():
            connection.close()
        if self._previous:
            self._previous.close()

    def within(self, requests: float = 1.0) -> contextlib.AbstractContextManager[Deadline]:
        """All requests of this thread together take no longer than ``requests`` single ones."""
        return within(requests * sum(self._timeouts))

    def ask_all(
        self, question: Callable[[Any], Any], endpoints: Sequence[Any] | None = None
    ) -> list[Any]:
        """Call ``question`` for every endpoint at the same time.

        The answers are in the order of the endpoints.
        """
        targets = self.endpoints if endpoints is None else endpoints
        with ThreadPoolExecutor(max_workers=len(targets) or 1) as pool:
            # The deadline around this call counts in each thread.
            asked = [pool.submit(contextvars.copy_context().run, question, e) for e in targets]
            return [answer.result() for answer in asked]

    def read(
        self,
        endpoint: Endpoint,
        path: str,
        accept: Collection[int] = (200,),
        retries: int = READ_RETRIES,
        most: int = MAX_ANSWER,
    ) -> Answer:
        """GET; raises EndpointTrouble unless the status is in ``accept``.

        It is repeated after connection errors and answers such as 503. A read that timed out is
        not: the member hangs, and the caller asks again anyway. A member that was down gets one
        try only, because each try at a dead host takes seconds. ``most``: bytes of the answer.

        An answer that only says "not yet" is waited out, as long as ``not_yet.py`` allows. With
        ``retries=0`` it is not, and a status in ``accept`` is always final.
        """
        while True:
            try:
                answer = self._read_with_retries(endpoint, path, accept, retries, most)
            except EndpointTrouble as error:
                if not (retries and says_not_yet(error) and self._patience.may_wait(path)):
                    raise
                self._sleep(PAUSE)
            else:
                self._patience.renew(path)
                return answer

    def _read_with_retries(
        self, endpoint: Endpoint, path: str, accept: Collection[int], retries: int, most: int
    ) -> Answer:
        attempt, retries = 0, 0 if endpoint.url in self._down else retries
        with self.within() as deadline:
            while True:
                try:
                    answer = self.probe(endpoint, "GET", path, most=most)
                    if answer.status in accept:
                        return answer
                    raise refusal(endpoint, path, answer)
                except EndpointTrouble as error:
                    pause = FIRST_BACK_OFF * 2**attempt
                    if not error.may_pass or attempt == retries or pause > deadline.left():
                        raise
                self._sleep(pause)
                attempt += 1

    def write(
        self,
        endpoint: Endpoint,
        method: str,
        path: str,
        body: Any,
        took_effect: Callable[[], bool],
    ) -> Answer:
        """Send a write. After an error, send it again only if it had no effect.

        Raises EndpointTrouble with the last error if there is no effect after all tries, and
        ReceiverVanished at once.
        """
        if not self.allow_writes:
            text = "The write %s %s was refused in check mode. Nothing was sent."
            raise AetherError("write_in_check_mode", text % (method, path))
        for attempt in range(WRITE_TRIES):
            try:
                answer = self.probe(endpoint, method, path, body)
                if answer.status < 400:
                    return answer
                trouble = refusal(endpoint, path, answer)
                if answer.status < 500:
                    break
            except EndpointTrouble as error:
                trouble = error
            self._sleep(FIRST_BACK_OFF * 2**attempt)
            if isinstance(body, bytes) and not self._is_alive(endpoint):
                raise ReceiverVanished("down", VANISHED % (endpoint.name or endpoint.url))
            if took_effect():
                return Answer(200, {}, "applied, although the answer was an error")
        raise trouble

    def _is_alive(self, endpoint: Endpoint) -> bool:
        try:
            self.probe(endpoint, "GET", "/health/live")
        except EndpointTrouble:
            return False
        return True

    def probe(
        self,
        endpoint: Endpoint,
        method: str,
        path: str,
        body: Any = None,
        headers: Mapping[str, str] | None = None,
        most: int = MAX_ANSWER,
    ) -> Answer:
        """Send one request that changes nothing. Returns the answer with any status.

        ``headers``: beside the usual ones. Raises EndpointTrouble if there is no answer.
        """

        def send(access: Access) -> Answer:
            client = self._previous if self._previous and access.has_previous_secret else self
            place = access.endpoint(endpoint)
            if former_port := self._former_ports.get(place.url.partition("://")[2]):
                # First, because another program may have the new port. Without a connection nothing
                # was sent, so a write may go to the other port, too.
                with contextlib.suppress(NoConnection):
                    former = at_port(place, former_port)
                    return client._send(former, method, path, body, headers, most)
            return client._send(place, method, path, body, headers, most)

        return self._accesses.send(endpoint, send)

    def _send(
        self,
        endpoint: Endpoint,
        method: str,
        path: str,
        body: Any,
        headers: Mapping[str, str] | None,
        most: int,
    ) -> Answer:
        url, begun = endpoint.url, time.monotonic()
        self._down.discard(url)
        content, all_headers = _encoded(body, {**self._headers, **(headers or {})})
        with self.within() as deadline:
            deadline.ends += len(content or b"") / SLOWEST
            connect, read = (min(timeout, deadline.left()) for timeout in self._timeouts)
            request = Outgoing(method, url + path, all_headers, content, connect, read)
            try:
                with (
                    deadline.cuts(self._sockets[url]),
                    self._connections_to(url).send(request) as response,
                ):
                    data = _body(response, deadline, most)
            except (NoResponse, TimeoutError) as error:
                seconds = time.monotonic() - begun
                unanswered = self._trouble(endpoint, path, error, deadline.left() <= 0, seconds)
                self._log(endpoint, method, path, unanswered.trouble.kind, begun)
                raise unanswered from None
        self._log(endpoint, method, path, str(response.status), begun)
        if data is None:
            text = f"answers {path} with more than {most} bytes. The answer is refused."
            raise EndpointTrouble("not_aether", text, url=url)
        document, text = None, ""
        try:
            document = parse_answer(data) if data else None
        except ValueError:
            text = self.cleaner.text(data[:MAX_REFUSAL].decode("utf-8", "replace"))
        text = text[:LONGEST_SENTENCE]
        return Answer(response.status, document, text, data, self.cleaner)

    def _log(self, endpoint: Endpoint, method: str, path: str, outcome: str, begun: float) -> None:
        """Log a request without its query, which may have an application's token."""
        shown_path = self.cleaner.text(path.partition("?")[0])
        request = Request(endpoint.name or endpoint.url, method, shown_path, outcome)
        log_request(request, time.monotonic() - begun)

    def _connections_to(self, url: str) -> Connections:
        """httpx searches all connections of a client for each request, so each URL has its own."""
        if url not in self._connections:
            sockets = self._sockets[url]
            new: Connections
            if HTTPX_ERROR:
                new = StandardConnections(self._context_for(url), sockets)
            else:
                new = _HttpxConnections(self._httpx_client(self._context_for(url)), sockets)
            self._connections.setdefault(url, new)  # another thread may have been faster
        return self._connections[url]

    def _context_for(self, url: str) -> ssl.SSLContext:
        """Creating one is slow, and plain endpoints need it only once their port has turned."""
        if self._verify is None and url.startswith("https:"):
            self._verify = tls_context(**self._tls)
        return self._verify or ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)

    def _httpx_client(self, verify: ssl.SSLContext) -> httpx.Client:
        transport = self._transport
        if self.way and transport is None:
            transport = httpx.HTTPTransport(verify=verify, trust_env=False)
            backend: Any = _Backend(self.way)
            transport._pool._network_backend = backend  # httpx has no option for it
        try:
            return httpx.Client(verify=verify, trust_env=self._use_proxy, transport=transport)
        except (httpx.InvalidURL, ValueError):  # its text quotes parts of the proxy's password
            message = (
                "A proxy variable of the environment, such as HTTP_PROXY, has no valid URL. In a"
                " password, write /, # and ? as %2F, %23 and %3F."
            )
            raise AetherError("bad_input", message) from None
        except ImportError:
            message = (
                "A proxy variable of the environment, such as ALL_PROXY, names a SOCKS proxy. For"
                " that, run: pip install 'httpx[socks]'"
            )
            raise AetherError("bad_input", message) from None

    def _trouble(
        self, endpoint: Endpoint, path: str, error: Exception, is_late: bool, seconds: float
    ) -> EndpointTrouble:
        url, (connect, read) = endpoint.url, self._timeouts
        if not isinstance(error, NoResponse):  # the deadline has passed
            error = NoResponse(error, is_connected=True, is_timeout=True, is_cut=False)
        if error.is_connected and (is_late or error.is_timeout):
            text = "accepts connections, but does not answer %s within %g s. Look at its journal."
            return EndpointTrouble("hanging", text % (path, max(read, round(seconds))), url=url)
        # Parts of the answer may be in it.
        said = self.cleaner.text(str(error))[:200]
        if trouble := tls_trouble(endpoint, said, connect, error.is_cut, self.way):
            return trouble
        if error.is_connected:
            text = f"closed the connection during {path} ({said})."
            return EndpointTrouble("down", text, may_pass=True, url=url)
        if self._use_proxy and (proxy := proxy_of(url)):
            return NoConnection(OUT_OF_REACH, f"no connection to the proxy {proxy} ({said})")
        self._down.add(url)
        may_pass = "refused" not in said.lower()  # where the port is closed, no other try helps
        return NoConnection("down", f"({said}).", may_pass, url=url, lead="no connection to")


@dataclass(frozen=True)
class _HttpxConnections:
    """Implements ``Connections``. Adds each socket to ``sockets``, for deadlines to cut it."""

    client: httpx.Client
    sockets: WeakSet[socket.socket]

    @contextlib.contextmanager
    def send(self, request: Outgoing) -> Iterator[Incoming]:
        try:
            with self.client.stream(
                request.method,
                request.url,
                headers=request.headers,
                content=request.content,
                timeout=httpx.Timeout(request.read_timeout, connect=request.connect_timeout),
                extensions={"trace": functools.partial(_remember, self.sockets)},
            ) as response:
                chunks: Any = response.stream
                yield Incoming(response.status_code, chunks)
        except httpx.TransportError as error:
            raise NoResponse(
                error,
                is_connected=not isinstance(error, (httpx.ConnectError, httpx.ConnectTimeout)),
                is_timeout=isinstance(error, httpx.TimeoutException),
                is_cut=isinstance(error, (httpx.RemoteProtocolError, httpx.ReadError)),
            ) from None

    def close(self) -> None:
        self.client.close()


@dataclass(frozen=True)
class _Backend:
    """Makes the connections of httpcore, which speaks TLS and HTTP on them."""

    way: Way

    def connect_tcp(self, host: str, port: int, timeout: float, **unused: object) -> Any:
        try:
            return SyncStream(self.way.connect(host, port, timeout))
        except OSError as error:
            raise httpcore.ConnectError(str(error)) from None


def _remember(sockets: WeakSet[socket.socket], event: str, info: Mapping[str, Any]) -> None:
    """httpx tells each step of a request. These two return a connection."""
    if event.endswith(("connect_tcp.complete", "start_tls.complete")):
        sockets.add(info["return_value"].get_extra_info("socket"))


def _encoded(body: Any, headers: dict[str, str]) -> tuple[bytes | None, dict[str, str]]:
    """Return the bytes of a body, and the headers for it. All but bytes and text goes as JSON."""
    if body is None or isinstance(body, bytes):
        return body, headers
    if isinstance(body, str):
        return body.encode(), headers
    if "content-type" not in map(str.lower, headers):
        headers = {**headers, "Content-Type": "application/json"}
    text = json.dumps(body, ensure_ascii=False, separators=(",", ":"), allow_nan=False)
    return text.encode(), headers


def _body(response: Incoming, deadline: Deadline, most: int) -> bytes | None:
    """As it came, because a few compressed bytes could become gigabytes. Of an error the beginning.

    None if it has more than ``most`` bytes.
    """
    data = bytearray()
    for chunk in response.chunks:
        data += chunk
        deadline.ends += len(chunk) / SLOWEST
        if response.status >= 400 and len(data) > MAX_REFUSAL:
            break
        if len(data) > most:
            return None
    return bytes(data)


def refusal(endpoint: Endpoint, path: str, answer: Answer) -> EndpointTrouble:
    """For an answer with an unexpected status."""
    url, status, error = endpoint.url, answer.status, answer.error or "no reason given"
    if status in (401, 403):
        # After 1.0.0-rc4, a wrong key gets 401, too.
        lacks_key = status == 401 and "Invalid API key" not in error
        what = "needs an API key" if lacks_key else "refuses the API key"
        advice = f"Set {named('aether_api_key')} or AETHER_API_KEY."
        return EndpointTrouble("unauthorized", f"{what} ({status}: {error}). {advice}", url=url)
    if 300 <= status < 400 or status == 404:
        text = "answers %s with %d: it is not an Aether management port, or has another version."
        return EndpointTrouble("not_aether", text % (path, status), url=url)
    text = f"answers {path} with {status}: {error}"
    return EndpointTrouble("error", text, status in RETRY_STATUS, status, error, url=url)
