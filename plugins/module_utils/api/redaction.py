# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Removes secrets from messages, results and support bundles.

A secret is found by its value, by the name before it, or by its place in a URL. In doubt a value is
hidden: the user can still look at the host.
"""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Callable
from urllib.parse import quote, quote_plus, unquote, unquote_plus

from .untrusted import HIDDEN, Cleaner, printable, without_controls

SHORTEST = 8  # a shorter value may be part of a name
SHORTEST_NAMED = 4  # for a value whose name says that it is a secret
NAMED = re.compile(r"secret|passw|passphrase|pass$|pwd|token|credential|keys?$", re.I)
# In a journal many things are called a key.
_WORDS = r"secret|passw|passphrase|pwd|token|credential|(?:api|access|private)[-_.]?key"
# Repetitions have a limit, so that no line of a journal takes long.
_PORT = r"[0-9]{1,5}(?:[/?#\s,;\"']|$)"
# The patterns below are slow where they fail, so they only begin if an @ is within their reach.
# That reach must cover their longest match: a user of 100, a colon, and a password of 300.
_AFTER_SCHEME = r"()(?<=://)(?=[^@]{0,401}@)"
_IN_A_URL = re.compile(
    # A URL's user and password, also a password with / or ? in it. http://host:8080/a@b has none.
    _AFTER_SCHEME + r"([^\s\"/?#]{1,300}|[^\s\"/?#:@\[]{0,100}:(?!%s)[^\s\"]{1,300})(?=@)" % _PORT
)
# A password that was not encoded reaches to the last @. It may have a quote, and its user an @.
# If it begins like a port, the "host" before it has no dot, and the real one has a path or a port.
_UNENCODED = re.compile(
    _AFTER_SCHEME
    + r"((?:[^\s\"/?#:\[]{0,100}:(?!%s)|[\w%%-]{1,100}:(?=\d+[/?#]\S{0,300}@[\w.-]+[:/]))"
    r"(?:[^\s\"]|\"(?![,:}\]])){1,300})(?=@)" % _PORT
)
# The whole value is a URL, so its password may have blanks.
_WHOLE_URL = re.compile(
    r"(^\s*[\w+.:-]{1,50}://[^\s/?#:@\[]{0,100}:)(?!%s)(\S.{0,300})(?=@)" % _PORT
)
_CREDENTIALS = (
    _WHOLE_URL,
    _IN_A_URL,
    re.compile(r"(\bjdbc:oracle:\w{1,9}:)([^\s\"@]{1,300})(?=@)"),
    # Signed URLs
    re.compile(r"([?&;](?:[\w-]{0,30}signature|sig|auth)=)([^\s&;\"']{1,2000})", re.I),
    re.compile(
        r"((?:%s)[\w.-]{0,50}[\"']?\s{0,9}[=:]\s{0,9})"
        r"(\"[^\"]{0,500}\"|'[^']{0,500}'|(?:[^\s,;&\"'})\]]|(?<![\s=:])[\"'](?=\w))+)" % _WORDS,
        re.I,
    ),
    re.compile(r"(\b(?:Bearer|Basic) )(\S+)"),
)
# What follows the path of a request: its query, its parameters, or a fragment.
_AFTER_PATH = re.compile(r"[?;#].*", re.S)
_PATH_WITH_QUERY = re.compile(r"(?<!\S)(/[^\s\"?]{0,500})\?[^\s\"]+")
_PRIVATE_KEY = re.compile(
    r"-----BEGIN [A-Z ]*PRIVATE KEY-----(?:(?!-----BEGIN).)*?-----END [A-Z ]*PRIVATE KEY-----", re.S
)
# Arguments of the node that are never secret, and harmless values.
_OWN = ("--config", "--node-id", "--port", "--management-port", "--peers")
_HARMLESS = re.compile(r"[0-9]{1,6}[kmg%]?|true|false|https?://[^@\s]+", re.I)
_WITH_WORDS = re.compile(r"^(Environment|Exec\w+|SetCredential\w*)=(.*)", re.M)
# The rule of is_secret_setting. It reads a name as words: trustStorePassword, db.pass, API_KEY.
_WORD_OF_NAME = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
_SECRET_NAME = re.compile(
    r"passw|passphrase|secret(?!s)|\bpwd\b"
    r"|(token|credentials?|secrets|(\b|api|access|private|licen[cs]e)key"
    r"|(\b|store|key|db)pass|\b(pw|pin|auth|authorization))$"
)
_ABOUT_A_SECRET = re.compile(
    r"\b(file|path|dir|location|ur[il]|name|id|type|provider|algorithm|length|size|ttl|timeout)$"
)
_SWITCH_OR_FILE = re.compile(r"true|false|(file:)?/[\w./-]*\.\w+|", re.I)
_INNER_SETTING = re.compile(r"([\w.-]{1,100})=(?=([^,;&]{0,500}))")
# In a text, such as a unit or a journal: with quotes around it, or up to the next blank.
_JAVA_OPTION = re.compile(
    r'(?<=")-(?:D|XX:|javaagent:|agent)(?:\\.|[^"\\\n]){1,4000}(?=")'
    r"|(?<![^\s=])-(?:D|XX:|javaagent:|agent)\S{1,4000}"
)


def is_secret_setting(name: str, value: str) -> bool:
    """Whether the name or the form of the value says that it is a secret.

    This decides where a value is written, and a change of that takes a restart. So unlike the
    other rules here, it leaves out what only tells about a secret: ``keyStore``, ``password.file``.
    """
    settings = [(name, value), *_INNER_SETTING.findall(value)]
    return any(_is_named_secret(*one) for one in settings) or bool(_in_patterns(value))


def _is_named_secret(name: str, value: str) -> bool:
    words = " ".join(_WORD_OF_NAME.findall(name)).lower()
    is_harmless = _ABOUT_A_SECRET.search(words) or _SWITCH_OR_FILE.fullmatch(value)
    return bool(_SECRET_NAME.search(words)) and not is_harmless


def is_secret_option(option: str) -> bool:
    """Whether an argument of Java has a secret after its first ``=``."""
    name, _equals, value = option.partition("=")
    return name.startswith("-") and is_secret_setting(name.removeprefix("-D"), value)


def _without_secret_option(found: re.Match[str]) -> str:
    option = found[0]
    return f"{option.partition('=')[0]}={HIDDEN}" if is_secret_option(option) else option


def without_credentials(text: str) -> str:
    """The text without passwords and tokens in URLs and settings, for messages about a value.

    ``postgresql://shop:pw@db/shop`` -> ``postgresql://********@db/shop``
    """
    text = _JAVA_OPTION.sub(_without_secret_option, text)
    for pattern in (_WHOLE_URL, _UNENCODED, *_CREDENTIALS):
        text = pattern.sub(r"\1" + HIDDEN, text)
    return text


def credentials(text: str) -> list[str]:
    """What :func:`without_credentials` hides. Empty if the text may be shown as it is."""
    options = filter(is_secret_option, _JAVA_OPTION.findall(text))
    values = [option.partition("=")[2] for option in options]
    values += [match[2] for match in _UNENCODED.finditer(text)]
    return list(dict.fromkeys([*_in_patterns(text), *(v for v in values if v != HIDDEN)]))


def _in_patterns(text: str) -> list[str]:
    found = (match[2].strip("\"'") for p in _CREDENTIALS for match in p.finditer(text))
    return [secret for secret in found if secret != HIDDEN]


def without_query(path: str) -> str:
    """Return the part of a request's path that may be shown. The rest may have a token."""
    return _AFTER_PATH.sub("", path)


def without_queries(text: str) -> str:
    """Return the text without the queries of the paths in it."""
    return _PATH_WITH_QUERY.sub(r"\1", text)


def query_secrets(path: str) -> Iterator[str]:
    """List what may be secret in a request's path: its query, and each value in it.

    An application or a proxy may repeat them as they were sent, or decoded.
    """
    query = path.removeprefix(without_query(path))[1:]
    for decode in (str, unquote, unquote_plus):
        if len(query) >= SHORTEST_NAMED:
            yield decode(query)
        for parameter in re.split(r"[&;?#]", query):
            name, equals, value = parameter.partition("=")
            secret = decode(value if equals else name)
            if len(secret) >= SHORTEST or _is_secret(name, secret):
                yield secret


def quoted_forms(secrets: Iterable[Any]) -> list[str]:
    """Each secret as it is, and as programs quote it: in JSON, a URL or a shell, as text or bytes.

    The longest comes first, because one may contain another.
    """
    forms = set()
    for secret in filter(None, map(str, secrets)):
        for text in (secret, secret.strip()):
            data = text.encode("utf-8", "backslashreplace")
            forms |= {text, json.dumps(text)[1:-1], repr(text)[1:-1], repr(data)[2:-1]}
            forms |= {quote(data, safe=""), quote(data), quote_plus(data)}
            forms |= {json.dumps(text, ensure_ascii=False)[1:-1], text.replace("'", "'\"'\"'")}
    return sorted(forms - {""}, key=len, reverse=True)


def scrubbed(value: Any, secrets: Iterable[Any]) -> Any:
    """The value with all secrets replaced, in texts and keys.

    Ansible's own function is deprecated since core 2.22. That release ignores what a module adds
    to ``no_log_values``, and registered results keep the secrets.
    """
    known = quoted_forms(secrets)

    def hide(found: Any) -> Any:
        if isinstance(found, str) or str(found) in known:
            for secret in known:
                found = str(found).replace(secret, HIDDEN)
        return found

    return replaced(value, hide)


def replaced(value: Any, replace: Callable[[Any], Any]) -> Any:
    """Plain data, with what ``replace`` returns for each name and value in it."""
    if isinstance(value, Mapping):
        return {replaced(name, replace): replaced(entry, replace) for name, entry in value.items()}
    if isinstance(value, (list, tuple, set, frozenset)):
        return [replaced(entry, replace) for entry in value]
    return replace(value)


def to_show(value: Any, cleaner: Cleaner | None = None) -> Any:
    """Return a task's output without terminal controls, URL passwords and the cleaner's secrets.

    Sentences about a setting stay, which may look like one: "api_key: give it".
    """
    hide = (cleaner or Cleaner()).without_secrets

    def shown(text: Any) -> Any:
        if not isinstance(text, str):
            return text
        return without_controls(_without_url_passwords(hide(text)))

    return replaced(value, shown)


def _without_url_passwords(text: str) -> str:
    return _IN_A_URL.sub(HIDDEN, _UNENCODED.sub(HIDDEN, text))


class Redactor:
    """Removes these ``secrets``, values whose names say that they are secret, and control
    characters.
    """

    def __init__(self, secrets: Iterable[str] = ()):
        known = "|".join(map(re.escape, quoted_forms(secrets)))
        self._known = re.compile(known or r"(?!)")

    def text(self, text: str) -> str:
        text = _PRIVATE_KEY.sub(HIDDEN, self._known.sub(HIDDEN, text))
        lines = without_queries(text).splitlines()
        return "\n".join(printable(without_credentials(line).expandtabs(4)) for line in lines)

    def document(self, value: Any) -> Any:
        """Plain data, with every text in it redacted."""
        if isinstance(value, Mapping):
            return {
                self.text(str(name)): HIDDEN if _is_secret(str(name), v) else self.document(v)
                for name, v in value.items()
            }
        if isinstance(value, (list, tuple, set, frozenset)):
            return [self.document(entry) for entry in value]
        return self.text(value) if isinstance(value, str) else value


def _is_secret(name: str, value: Any) -> bool:
    return isinstance(value, str) and len(value) >= SHORTEST_NAMED and bool(NAMED.search(name))


def secret_values(name: str, value: Any, everything: bool = False) -> Iterator[str]:
    """The secrets in a variable, which may be a list or a map.

    ``everything``: also values whose names do not say that they are secret.
    """
    if isinstance(value, (Mapping, list, tuple)):
        entries = value.items() if isinstance(value, Mapping) else ((name, v) for v in value)
        for key, entry in entries:
            yield from secret_values(str(key), entry, everything)
        return
    text, found = str(value), []
    if name.lower() == "aether_state_copy":  # a command that fails may quote its arguments
        yield from secret_values("", _words(text)[1:], everything=True)
    if name.lower() == "aether_check_path":
        yield from query_secrets(text)
    if _is_secret(name, text) or everything and len(text) >= SHORTEST:
        # A key in a journal has one line in each entry.
        found += [*text.splitlines(), *secret_arguments(text.split())]
        if not re.search(r"\s", text):  # each program has its own way to escape a quote
            found += re.split(r"['\"]", text)
    for secret in credentials(text):
        found += [
            form for part in (secret, secret.partition(":")[2]) for form in (part, unquote(part))
        ]
        # A library that misreads the URL quotes a part of the password as its port or host.
        found += re.split(r"[/?#@:]", secret.partition(":")[2])
    yield from (s for s in found if len(s) >= SHORTEST_NAMED and not s.startswith("-----"))


def _words(line: str) -> list[str]:
    try:
        return shlex.split(line)
    except ValueError:  # a quote without an end
        return line.split()


def split_argument(argument: str) -> tuple[str, str]:
    """(the argument as it may be shown, the value that is hidden)."""
    name, equals, value = argument.partition("=")
    is_named = NAMED.search(name) or is_secret_option(argument)
    if not value or name in _OWN or (_HARMLESS.fullmatch(value) and not is_named):
        return argument, ""
    return name + equals + HIDDEN, value


def secret_arguments(arguments: Iterable[str]) -> Iterator[str]:
    """Values in a command line that may be secret."""
    for argument in arguments:
        name, value = argument.partition("=")[0], split_argument(argument)[1]
        yield from secret_values(name, value, everything=True)


def split_unit(unit: str) -> tuple[str, set[str]]:
    """(a unit of systemd without the values of variables and arguments, these values)."""
    secrets: set[str] = set()

    def shown(found: re.Match[str]) -> str:
        name, line = found.groups()
        if name.startswith("Set"):
            return "%s=%s" % (name, HIDDEN)
        words = [word.replace("%%", "%").replace("$$", "$") for word in _words(line)]
        secrets.update(secret_arguments(words))
        return "%s=%s" % (name, " ".join(split_argument(word)[0] for word in words))

    return _WITH_WORDS.sub(shown, unit.replace("\\\n", " ")), secrets
