# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the fields of an answer, and checks their types.

A wrong type raises EndpointTrouble, so a member with wrong answers counts as unreadable. Unknown
fields are ignored. Missing ones have a default, because the product omits empty values
(docs/product.md 7).

Read a string with ``exact`` if it is saved or sent back, with ``text`` if it is a keyword or a
label, and with ``sentence`` if a message quotes it.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Callable, NamedTuple
from urllib.parse import quote

from ..basics.errors import Data
from ..basics.limits import MEMBERS, SETTINGS, SLICES
from ..basics.names import LONGEST, is_artifact, is_node_id
from .client import LONGEST_SENTENCE, Answer, Client, refusal
from .endpoints import Endpoint, EndpointTrouble
from .untrusted import Cleaner, printable

Entries = list[Data]
MOST = SLICES.most  # slices, or instances of one
MOST_NODES = MEMBERS.most  # members and workers
MOST_NAMES = 5 * SETTINGS.most  # a member shows its file and its environment with the overrides
LARGEST = 2**53  # every JSON reader can represent the integers up to this one


class Form(NamedTuple):
    """What a value must be: ``words`` for messages, its types, and a test of the value."""

    words: str
    types: type | tuple[type, ...]
    fits: Callable[[Any], bool] = lambda value: True


TEXT = Form("a text", str)
FLAG = Form("true or false", bool)
NUMBER = Form("a number", (int, float))
WHOLE = Form("a whole number from 0 on", int, lambda value: 0 <= value <= LARGEST)
COUNT = Form("a whole number from 0 to %d" % MOST, int, lambda value: 0 <= value <= MOST)
NODE = Form("a node id", str, is_node_id)
ARTIFACT = Form("group:artifact:version", str, is_artifact)
LIST = Form("a list", list)
OBJECT = Form("a JSON object", dict)


class Fields:
    """One object of an answer. ``plain``: as it came.

    ``source``: the endpoint with the path, ``field``: the place in its answer, for messages.
    """

    def __init__(self, document: Any, source: str, field: str = "", cleaner: Cleaner | None = None):
        self.source, self.field = source, field
        self.cleaner = cleaner or Cleaner()
        self.plain: Data = self._check(document, OBJECT)

    def unfit(self, wanted: str, name: str = "") -> EndpointTrouble:
        """``name``: of a field that is inside."""
        field = self.cleaner.text(self._path_of(name))[:LONGEST] or "the answer"
        text = "%s with wrong data: %s is not %s." % (self.source, field, wanted)
        return EndpointTrouble("not_aether", text)

    def _path_of(self, name: str) -> str:
        return ".".join(filter(None, (self.field, name)))

    def shown(self) -> Data:
        """Return the whole object for a result."""
        return dict(self.cleaner.document(self.plain))

    def _check(self, value: Any, form: Form, name: str = "") -> Any:
        """The value. Raises EndpointTrouble if it has another form."""
        is_other_flag = isinstance(value, bool) and form.types is not bool  # a bool is an int
        if is_other_flag or not isinstance(value, form.types) or not form.fits(value):
            raise self.unfit(form.words, name)
        return value

    def get(self, name: str, form: Form) -> Any:
        """The value. None if it is missing."""
        value = self.plain.get(name)
        return None if value is None else self._check(value, form, name)

    def need(self, name: str, form: Form) -> Any:
        """A value that must be there."""
        return self._check(self.plain.get(name), form, name)

    def pick(self, form: Form, **names: str) -> Data:
        """Some fields with other names, for a result. None for those that are missing."""
        return {name: self.cleaner.document(self.get(field, form)) for name, field in names.items()}

    def exact(self, name: str) -> str:
        """Return a string as the member has it. Empty if it is missing."""
        return self.get(name, TEXT) or ""

    def text(self, name: str, default: str | None = "") -> Any:
        value = self.get(name, TEXT)
        return default if value is None else printable(value)

    def sentence(self, name: str) -> str:
        """A text for people, or the name of a state."""
        return self.cleaner.text(self.exact(name))[:LONGEST_SENTENCE]

    def number(self, name: str) -> float | None:
        return self.get(name, NUMBER)

    def whole(self, name: str) -> int | None:
        return self.get(name, WHOLE)

    def count(self, name: str) -> int:
        return self.get(name, COUNT) or 0

    def node(self, name: str) -> str:
        return self.need(name, NODE)

    def artifact(self, name: str) -> str:
        return self.need(name, ARTIFACT)

    def entries(self, name: str, form: Form | None = None, most: int = MOST) -> list[Any]:
        """The entries of a list. ``form``: of each entry."""
        found = self.get(name, LIST) or []
        if len(found) > most:
            raise self.unfit("a list of at most %d" % most, name)
        return [self._check(entry, form, name) for entry in found] if form else found

    def inner(self, name: str) -> Fields:
        return self._inside(self.get(name, OBJECT) or {}, name)

    def _inside(self, value: Any, name: str) -> Fields:
        return Fields(value, self.source, self._path_of(name), self.cleaner)

    def objects(self, name: str, most: int = MOST) -> list[Fields]:
        entries = enumerate(self.entries(name, most=most))
        return [self._inside(entry, "%s[%d]" % (name, number)) for number, entry in entries]

    def names(self) -> list[str]:
        """The keys of the object, as the member has them."""
        if len(self.plain) > MOST_NAMES or "" in self.plain:
            raise self.unfit("a map of names")
        return list(self.plain)


def fields(answer: Answer, endpoint: Endpoint, path: str) -> Fields:
    """The answer as one object. Raises EndpointTrouble if it is not an object."""
    return Fields(answer.document, f"{endpoint.url} answers {path}", cleaner=answer.cleaner)


def read(client: Client, endpoint: Endpoint, path: str, **options: Any) -> Fields:
    """``options``: of ``Client.read``."""
    return fields(client.read(endpoint, path, **options), endpoint, path)


def read_list(client: Client, endpoint: Endpoint, path: str, most: int = MOST) -> list[Fields]:
    """The objects of an answer that is a list."""
    answer = client.read(endpoint, path)
    wrapped = replace(answer, document={"list": answer.document})
    return fields(wrapped, endpoint, path).objects("list", most)


def known(client: Client, endpoint: Endpoint, path: str, absent: str) -> Fields | None:
    """None if the member has no such thing. ``absent``: a part of its error then."""
    answer = client.read(endpoint, path, accept=(200, 404, 500))
    if answer.status == 200:
        return fields(answer, endpoint, path)
    if absent in answer.error:
        return None
    raise refusal(endpoint, path, answer)


def below(path: str, name: str) -> str:
    """The path of something that has a name."""
    return "%s/%s" % (path, quote(name, safe=":"))
