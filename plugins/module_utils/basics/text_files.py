# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Text as editors save it: with a byte-order mark, in UTF-16, or with the line ends of Windows."""

from __future__ import annotations

import codecs

from .errors import AetherError, Data
from .limits import BLUEPRINT_SIZE

try:
    import tomllib  # since Python 3.11
except ImportError:
    try:
        import tomli as tomllib  # a keeper has the controller's tomllib under this name
    except (ImportError, SyntaxError):
        tomllib = None
toml = tomllib  # None without either

MARK = "\ufeff"  # of the byte order
TOO_LARGE = "a whole number has more than 64 bits"


def read_text(path: str) -> str:
    """The text of a blueprint's file. Raises AetherError (``bad_input``)."""
    try:
        with open(path, "rb") as file:
            data = file.read(BLUEPRINT_SIZE.most + 1)
        if len(data) > BLUEPRINT_SIZE.most:
            raise AetherError("bad_input", f"The file {path} {BLUEPRINT_SIZE.exceeded}.")
        is_wide = data[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
        return plain(data.decode("utf-16" if is_wide else "utf-8"))
    except (OSError, UnicodeDecodeError) as error:
        reason = getattr(error, "strerror", None) or "it is no text in UTF-8"
        text = "The file %s cannot be read where the task runs (%s)."
        raise AetherError("bad_input", text % (path, reason)) from error


def plain(text: str) -> str:
    """Without a byte-order mark, and with a newline at the end of each line."""
    return text.lstrip(MARK).replace("\r\n", "\n").replace("\r", "\n")


def parse_toml(text: str) -> Data:
    """Parse a user's TOML. Raises ValueError with the reason, whatever is wrong with it."""
    try:
        document: Data = toml.loads(text)
        is_too_large = _has_huge_number(document)
    except toml.TOMLDecodeError:
        raise
    except RecursionError:
        raise ValueError("its values are nested too deeply") from None
    except ValueError:  # Python converts only so many digits
        is_too_large = True
    if is_too_large:
        raise ValueError(TOO_LARGE)
    return document


def _has_huge_number(value: object) -> bool:
    """Tell whether a number exceeds the range of TOML. Python reads it, and may not print it."""
    if isinstance(value, dict):
        return any(map(_has_huge_number, value.values()))
    if isinstance(value, list):
        return any(map(_has_huge_number, value))
    return isinstance(value, int) and not -(2**63) <= value < 2**63
