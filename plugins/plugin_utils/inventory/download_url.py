# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A URL with credentials, as people write it: a password may have /, #, ? or @ without encoding.

A library would take parts of such a password for the port or the path, and quote them in errors.
"""

from __future__ import annotations

import re
from urllib.parse import quote, unquote

from ...module_utils.api.redaction import without_credentials
from ...module_utils.api.untrusted import HIDDEN

HOST = r"(?:[\w.-]+|\[[\w:.%]+\])(?::\d{0,5})?"
# After the scheme. An @ may be in the path, but makes no sense in a fragment.
STANDARD = re.compile(rf"(?:([^/?#]*)@)?({HOST}(?:[/?][^#]*)?)(?:#[^@]*)?")
BEFORE_HOST = re.compile(rf"@(?={HOST}/)")
ENCODE = " If the password has / or @, write %2F and %40."


def download_options(url: str) -> dict[str, str]:
    """Return the ``url``, ``username`` and ``password`` for get_url."""
    scheme, slashes, rest = url.strip().partition("://")
    credentials, location = _split(rest)
    username, _colon, password = map(unquote, credentials.partition(":"))
    if credentials and (scheme == "ftp" or not username):  # get_url ignores its options then
        location = f"{quote(username, safe='')}:{quote(password, safe='')}@{location}"
    return {"url": scheme + slashes + location, "username": username, "password": password}


def _split(rest: str) -> tuple[str, str]:
    """Separate the credentials. In doubt there are none, so that no other host gets them."""
    if rest.startswith("/"):  # a file
        return "", rest
    standard = STANDARD.fullmatch(rest)
    if standard:
        return standard[1] or "", standard[2]
    parts = BEFORE_HOST.split(rest)
    return (parts[0], parts[1]) if len(parts) == 2 else ("", rest)


def shown(url: str) -> str:
    """Hide all that may be secret, however the URL is read: up to the last @, and the query."""
    scheme, rest = re.findall(r"(?s)^(\w+://)?(.*)", url.strip())[0]
    credentials, at, location = rest.rpartition("@")
    if re.search(r"\?.*=", credentials):  # the @ may be in a token
        return f"{scheme}{HIDDEN}"
    location = re.sub(r"(?s)(?<=[?#]).+", HIDDEN, location)
    return without_credentials(f"{scheme}{HIDDEN if at else ''}{at}{location}")


def download_problem(url: str, error: str) -> str:
    """Say why the download has failed, without any word of what ``shown`` hides."""
    visible = shown(url)
    hidden_words = set(re.findall(r"\w+", f"{url} {unquote(url)}"))
    hidden_words -= set(re.findall(r"\w+", visible))
    why = re.sub(r"\w+", lambda word: HIDDEN if word[0] in hidden_words else word[0], error)
    is_ambiguous = "@" in _split(url.strip().partition("://")[2])[1]
    return (
        f"The JAR cannot be downloaded from {visible}: {without_credentials(why).rstrip('.')}."
        f" Correct aether_jar_url or aether_jar_sha256.{ENCODE if is_ambiguous else ''}"
    )
