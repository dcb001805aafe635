# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""JMESPath over a document."""

from __future__ import annotations

from typing import Any

from .errors import AetherError

try:
    import jmespath
except ImportError:
    jmespath = None

# The library's own errors are ValueErrors. Others are Python's: 'a' > `1`, merge(@, `null`).
ERRORS = (ArithmeticError, RecursionError, TypeError, ValueError)


class Query:
    """One expression of the option ``where``, checked when it is made.

    Raises AetherError: ``bad_input``. ``by_value``: with another document, it may be right.
    """

    def __init__(self, expression: str, where: str):
        self.expression, self.where = expression, where
        if jmespath is None:
            text = "It needs the Python library jmespath where the task runs (requirements.txt)."
            raise self.error(text)
        try:
            self._compiled = jmespath.compile(expression)
        except ERRORS as error:
            at = getattr(error, "lex_position", 0)
            raise self.error(str(error), at) from error

    def ask(self, document: Any) -> Any:
        try:
            return self._compiled.search(document)
        except ERRORS as error:
            is_unknown = isinstance(error, jmespath.exceptions.UnknownFunctionError)
            raise self.error(str(error), by_value=not is_unknown) from error

    def holds(self, document: Any, partly: bool) -> bool:
        """Whether the condition is true.

        ``partly``: some values are null because they could not be read now. Then null and errors
        mean "not true yet".
        """
        try:
            value = self.ask(document)
        except AetherError as error:
            if not (partly and error.data["by_value"]):
                raise
            value = None
        if not isinstance(value, bool) and not (value is None and partly):
            raise self.error("It must be true or false. Compare it, as in length(…) > `0`.")
        return bool(value)

    def error(self, text: str, position: int = 0, by_value: bool = False) -> AetherError:
        return AetherError(
            "bad_input",
            "Option '%s', %s: %s" % (self.where, self.expression, text),
            expression=self.expression,
            position=position,
            by_value=by_value,
        )
