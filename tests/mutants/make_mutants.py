# Copyright: Contributors to the pragmatica.aether project
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prints the mutants of the functions in some files, as JSON. It runs where cosmic-ray is."""

from __future__ import annotations

import ast
import difflib
import itertools
import json
import sys
import textwrap
from collections.abc import Iterator
from pathlib import Path

from cosmic_ray.mutating import mutate_code
from cosmic_ray.operators.operator import Example, Operator
from cosmic_ray.plugins import get_operator

# Mistakes that people make. Most other operators, such as << for +, only raise a TypeError, and
# would flatter the tests.
COMPARISONS = (
    "Eq_NotEq",
    "NotEq_Eq",
    "Lt_LtE",
    "LtE_Lt",
    "Gt_GtE",
    "GtE_Gt",
    "Is_IsNot",
    "IsNot_Is",
)
CALCULATIONS = ("Add_Sub", "Sub_Add", "Mul_Add", "BitOr_BitAnd", "BitAnd_BitOr", "BitXor_Sub")
OPERATORS = (
    "AddNot",
    "NumberReplacer",
    "ReplaceAndWithOr",
    "ReplaceOrWithAnd",
    "ReplaceTrueWithFalse",
    "ReplaceFalseWithTrue",
    "ReplaceContinueWithBreak",
    "ReplaceUnaryOperator_Delete_Not",
    *(f"ReplaceComparisonOperator_{pair}" for pair in COMPARISONS),
    *(f"ReplaceBinaryOperator_{pair}" for pair in CALCULATIONS),
)


class DropOperand(Operator):
    """Forgets one part of a condition. cosmic-ray has no operator for that."""

    def mutation_positions(self, node):
        if node.type in ("and_test", "or_test"):
            yield from ((operand.start_pos, operand.end_pos) for operand in node.children[::2])

    def mutate(self, node, index):
        prefix = node.get_first_leaf().prefix
        start = max(0, 2 * index - 1)
        del node.children[start : start + 2]
        node.get_first_leaf().prefix = prefix
        return node

    @classmethod
    def examples(cls):
        return (Example("x and y", "y"), Example("x and y", "x", occurrence=1))


def functions(parent: ast.Module | ast.ClassDef, prefix: str = "") -> Iterator[tuple]:
    """Yield each function and method with its qualified name."""
    for node in parent.body:
        if isinstance(node, ast.ClassDef):
            yield from functions(node, f"{prefix}{node.name}.")
        elif isinstance(node, ast.FunctionDef):
            yield prefix + node.name, node


def variants(body: str) -> Iterator[str]:
    for operator in (DropOperand, *(get_operator(f"core/{name}") for name in OPERATORS)):
        mutated = (mutate_code(body, operator(), number) for number in itertools.count())
        yield from filter(is_python, itertools.takewhile(bool, mutated))


def is_python(body: str) -> bool:
    try:
        ast.parse(body)
    except SyntaxError:  # such as "not" before an assignment
        return False
    return True


def mutants_of(path: str) -> Iterator[dict]:
    """Yield the fields of each Mutant of try_mutants.py."""
    source = Path(path).read_text(encoding="utf-8")
    for name, function in functions(ast.parse(source)):
        first = function.body[0]
        lines = source.splitlines(keepends=True)[first.lineno - 1 : function.end_lineno]
        for variant in variants(textwrap.dedent("".join(lines))):
            body = textwrap.indent(variant, " " * first.col_offset)
            changes = list(difflib.unified_diff(lines, body.splitlines(keepends=True), n=0))[3:]
            yield {
                "path": path,
                "function": name,
                "first_line": first.lineno,
                "last_line": function.end_lineno,
                "body": body,
                "diff": "".join(changes),
            }


if __name__ == "__main__":
    json.dump([mutant for path in sys.argv[1:] for mutant in mutants_of(path)], sys.stdout)
